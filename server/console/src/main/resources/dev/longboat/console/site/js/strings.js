import { language } from './language.js';
import english from './strings/en.js';
import spanish from './strings/es.js';
import portuguese from './strings/pt.js';

/**
 * Every word of the console. Each language is an object of the same shape; what contains a figure or a name is a
 * function, so that each language may order and bend it in its own way.
 */
export const text = { en: english, es: spanish, pt: portuguese }[language] ?? english;
