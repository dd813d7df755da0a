import { language } from './language.js';

/** Numbers, sizes and times as people read them, in the language of the page. */

const whole = new Intl.NumberFormat(language);
const tenths = new Intl.NumberFormat(language, { maximumFractionDigits: 1 });
const rough = { notation: 'compact', maximumSignificantDigits: 2 };
const roughWords = new Intl.NumberFormat(language, { ...rough, compactDisplay: 'long' });
const roughSigns = new Intl.NumberFormat(language, rough);
const clock = new Intl.DateTimeFormat(language, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
const exactClock = new Intl.DateTimeFormat(language, {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  hourCycle: 'h23',
});
const weekday = new Intl.DateTimeFormat(language, { weekday: 'short' });
const date = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'short' });
const fullDate = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'short', year: 'numeric' });
const relative = new Intl.RelativeTimeFormat(language, { numeric: 'auto' });
const day = 86_400_000;

export const number = (value) => whole.format(value);

/** "1.2 million", for an estimate. */
export const estimate = (value) => roughWords.format(value);

/** "~1.2M", where there is little room. */
export const shortEstimate = (value) => `~${roughSigns.format(value)}`;

/** A figure and its unit apart, so that they can be set in different sizes. */
export function bytesParts(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = value < 1024 ? 0 : Math.min(4, Math.floor(Math.log(value) / Math.log(1024)));
  const scaled = value / 1024 ** power;
  return [power > 0 && scaled < 10 ? tenths.format(scaled) : whole.format(Math.round(scaled)), units[power]];
}

export const bytes = (value) => bytesParts(value).join('\u00a0');

export function millisecondsParts(value) {
  return value < 1000
    ? [value.toLocaleString(language, { maximumSignificantDigits: 2 }), 'ms']
    : [(value / 1000).toLocaleString(language, { maximumSignificantDigits: 3 }), 's'];
}

export const milliseconds = (value) => millisecondsParts(value).join('\u00a0');

/** A faulty site can send a later stamp than any date has. */
const dateOf = (time) => new Date(Math.min(time, 8.64e15));

const daysAgo = (time) => Math.round((new Date().setHours(0, 0, 0, 0) - dateOf(time).setHours(0, 0, 0, 0)) / day);

export const timeOfDay = (time, exact = true) => (exact ? exactClock : clock).format(dateOf(time));

/** "today", "yesterday", a day of the last week, or a date. */
export function dayOf(time) {
  const days = daysAgo(time);
  if (days <= 1) return relative.format(-days, 'day');
  if (days < 7) return weekday.format(time);
  return (days < 365 ? date : fullDate).format(time);
}

/** "yesterday 14:03"; of today the time alone. */
export function moment(time, exact = false) {
  return daysAgo(time) === 0 ? timeOfDay(time, exact) : `${dayOf(time)} ${timeOfDay(time, exact)}`;
}

/** As a sentence begins. */
export const sentence = (words) => words[0].toUpperCase() + words.slice(1);

/** "3 minutes ago", "in 2 days". */
export function since(time) {
  const seconds = (time - Date.now()) / 1000;
  for (const [unit, length] of [
    ['day', 86_400],
    ['hour', 3600],
    ['minute', 60],
  ]) {
    if (Math.abs(seconds) >= length * 0.95) return relative.format(Math.round(seconds / length), unit);
  }
  return relative.format(Math.round(seconds), 'second');
}

export const exactUtc = (time) => dateOf(time).toISOString();
export const utc = (time) => exactUtc(time).replace(/\.\d+Z/, 'Z');
