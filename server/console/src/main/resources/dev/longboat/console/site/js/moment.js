import { get } from './api.js';
import { text } from './strings.js';
import { dayOf } from './format.js';

const day = 86_400_000;

/** Without what people leave out when they type a word: capitals, accents, points, and spaces of other widths. */
const plain = (words) =>
  words
    .normalize('NFD')
    .replace(/[\u0300-\u036f.]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase();

/**
 * The question for `/moment/parse`. The server reads every moment, as `lbclient` does. The page only puts a date in
 * the place of a name that it gives a day itself, such as "ayer" or "Mon".
 */
export function momentQuestion(typed) {
  const [, name, time = ''] = typed.trim().match(/^(.*?)(?:[\s,]+(\d+:[\d:]+))?$/s);
  const words = plain(name);
  const isYesterday = words === plain(dayOf(new Date().setHours(12) - day));
  const named = isYesterday ? 'yesterday' : /\p{L}/u.test(words) && dayNamed(words);
  return { text: named ? `${named} ${time}`.trim() : typed, zone: Intl.DateTimeFormat().resolvedOptions().timeZone };
}

/** Returns what the address takes for a typed moment: '' for now, and undefined for what is none, or is ambiguous. */
export const parseMoment = async (typed) =>
  (['', plain(text.time.now)].includes(plain(typed)) ? '' : (await get('/moment/parse', momentQuestion(typed))).at);

/** The date of the day that the console gives this name. */
function dayNamed(name) {
  const year = name.match(/\b\d{4}\b/)?.[0]; // only days that are older than a year have one
  const noon = (year ? new Date(year, 11, 31) : new Date()).setHours(12, 0, 0, 0);
  for (let back = 0; back <= 366; back += 1) {
    const date = new Date(noon - back * day);
    if (plain(dayOf(date.getTime())) === name) return new Date(date - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  }
  return undefined;
}
