import { language } from './language.js';
import { conditions, sentences } from './strings/server.js';

const slot = /%[st]/g;
const column = ['en', 'es', 'pt'].indexOf(language);
const patterns = sentences.map((row) => ({
  pattern: new RegExp(`^${row[0].replace(/[.()[\]]/g, '\\$&').replace(slot, '(.+?)')}$`),
  slots: row[0].match(slot) ?? [],
  own: row[column],
}));

/**
 * A sentence of the server in the language of the page; undefined if it is not known.
 * @param {string} sentence
 * @returns {string | undefined}
 */
export function translated(sentence) {
  if (language === 'en') return sentence;
  for (const { pattern, slots, own } of patterns) {
    const parts = pattern.exec(sentence)?.slice(1).map((part, index) => (slots[index] === '%t' ? translated(part) : part));
    if (parts?.every(Boolean)) return own.replace(slot, () => parts.shift() ?? '');
  }
  return undefined;
}

/** The cause and the remedy of a condition; undefined in English, where the server's own words are more exact. */
export const adviceFor = (/** @type {string} */ name) => conditions[language]?.[name];
