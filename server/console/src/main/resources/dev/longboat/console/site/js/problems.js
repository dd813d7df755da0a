import { language } from './language.js';
import { text } from './strings.js';
import english from './strings/files-en.js';
import spanish from './strings/files-es.js';
import portuguese from './strings/files-pt.js';

/** What is wrong with an import or an export, in the language of the page and with the names of its fields. */

/** @typedef {Record<string, string>} Details `problem`, `line`, and the arguments by their numbers from 1 */

/** @type {Record<string, Record<string, string>>} */
const catalogues = { es: spanish, pt: portuguese };
/** @type {Record<string, string>} */
const sentences = catalogues[language] ?? english;
/** @type {Record<string, unknown>} */
const labels = { ...text.exporting, ...text.importing };

/**
 * @param {Details | undefined} details
 * @param {string} [message] the server's sentence, which serves if the page has none
 */
export function sentenceOf(details, message) {
  const sentence = details && sentences[details.problem];
  if (!sentence) return message;
  let count = 0;
  const filled = sentence.replace(/%s|\{(\w+)\}/g, (_, field) => (field ? `“${labels[field]}”` : details[++count] ?? '…'));
  return details.line ? `${sentences.LINE.replace('%s', details.line)}: ${filled}` : filled;
}

/** @param {{ message?: string, details?: Details }} [failure] */
export const inOwnWords = (failure) => failure && { ...failure, message: sentenceOf(failure.details, failure.message) };
