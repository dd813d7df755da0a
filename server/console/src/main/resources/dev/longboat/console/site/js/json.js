/** How a text begins that is meant as JSON. A section of an INI file and a `{{template}}` do not begin so. */
const beginning = /^\s*(\{\s*"|\[\s*[{["])/;

/**
 * Whether a text is a JSON object or array.
 * @param {string} value
 */
function isDocument(value) {
  try {
    return JSON.parse(value) instanceof Object;
  } catch {
    return false;
  }
}

/**
 * Whether a text is not JSON although it seems meant to be, by its beginning or by the text that it replaces.
 * @param {string} value
 * @param {string} [before]
 */
export const isBrokenJson = (value, before = '') => (beginning.test(value) || isDocument(before)) && !isDocument(value);
