/**
 * Keys and values are bytes, and nearly always text. In the page each of them is a string, in which a byte that is
 * not part of UTF-8 stands as half a character, U+DC80 to U+DCFF. So all of them can be cut, compared and shown
 * like text, and the exact bytes are found again.
 */

const encoder = new TextEncoder();
const half = 0xdc00;

export const isText = (string) => string.isWellFormed();

export function bytesOf(string) {
  if (isText(string)) return encoder.encode(string);
  const bytes = [];
  for (const character of string) {
    const code = character.codePointAt(0);
    if (code >= half && code <= half + 0xff) bytes.push(code - half);
    else bytes.push(...encoder.encode(character));
  }
  return Uint8Array.from(bytes);
}

function stringOf(bytes) {
  let string = '';
  for (let at = 0; at < bytes.length;) {
    const { code, length } = characterAt(bytes, at);
    string += String.fromCodePoint(code);
    at += length;
  }
  return string;
}

/** The character that begins there, or the byte alone if none does. */
function characterAt(bytes, at) {
  const first = bytes[at];
  const single = { code: first < 0x80 ? first : half + first, length: 1 };
  if (first < 0xc2 || first > 0xf4) return single;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  let code = first & (0x7f >> length);
  for (const byte of bytes.subarray(at + 1, at + length)) {
    if ((byte & 0xc0) !== 0x80) return single;
    code = (code << 6) | (byte & 0x3f);
  }
  const isWhole = at + length <= bytes.length;
  const isShortest = code >= [0x80, 0x800, 0x10000][length - 2];
  const isCharacter = code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  return isWhole && isShortest && isCharacter ? { code, length } : single;
}

export const toBase64 = (string) => btoa(Array.from(bytesOf(string), (byte) => String.fromCharCode(byte)).join(''));
export const fromBase64 = (text) => stringOf(Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)));

const hexadecimal = (string, mark) =>
  Array.from(bytesOf(string), (byte) => mark + byte.toString(16).padStart(2, '0')).join('');

/** As an address has it. Any bytes can stand there, and slashes and colons are left as they are. */
export const toAddress = (string) => string.replace(/[^\w./:~-]/gu, (character) => hexadecimal(character, '%'));

export function fromAddress(text) {
  const byte = (match, digits) => String.fromCharCode(half + parseInt(digits, 16));
  return stringOf(bytesOf(text.replace(/%([0-9a-f]{2})/gi, byte)));
}

/** Invisible characters, and those that could reverse the text around them. Some scripts need U+200C and U+200D. */
const hidden = /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}]|(?![\u200c\u200d])\p{Cf}/gu;
const escapes = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** With escapes such as \xff for what cannot be seen, as lbclient writes them. */
export const visible = (string) =>
  string.replace(hidden, (character) => escapes[character] ?? hexadecimal(character, '\\x'));

/** The beginning of what may be very long, on one line. */
export function brief(string, most = 240) {
  if (string.length <= most) return visible(string);
  return `${visible(string.slice(0, most).replace(/[\ud800-\udbff]$/, ''))}…`;
}

/** Like `brief`, for a key or a folder. Blanks at either end of each of its names are shown as ␣. */
export const briefName = (/** @type {string} */ name) =>
  brief(name).replace(/(?<=^|\/)\p{Zs}+|\p{Zs}+(?=\/|$)/gu, (blanks) => '␣'.repeat(blanks.length));
