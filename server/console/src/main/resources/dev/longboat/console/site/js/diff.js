import { bytesOf, isText, visible } from './bytes.js';

/** Pure functions that compare and lay out values. */

/** How many lines of a value are shown. One with more is for an editor. */
export const linesMax = 5000;

const depthMax = 100; // of JSON; what is nested more deeply is shown as it is
const pairsMax = 250_000; // of lines that are compared with each other
const editsMax = 2000; // beyond which two lists count as wholly different

/**
 * Two versions side by side, as `compareLines` has them. Of two JSON documents only the content counts: neither the
 * comma behind a member nor the order of members is a change, unless nothing else is.
 */
export function compare(before, after, as) {
  const [left, right] = [before, after].map((version) => readable(version, as));
  if (left.type !== 'json' || right.type !== 'json') {
    const isMixed = left.lines && right.lines && (left.type === 'json' || right.type === 'json');
    return isMixed && ![left.type, right.type].includes('hex') ? compare(before, after, 'text') : compareLines(left.lines, right.lines);
  }
  const withoutComma = (line) => line.replace(/,$/, '');
  const changes = (rows) => rows.filter(({ changed }) => changed).length;
  const asWritten = compareLines(left.lines, right.lines, withoutComma);
  if (changes(asWritten) === 0) return before.value === after.value ? asWritten : compare(before, after, 'text');
  if (asWritten.length > linesMax) return asWritten;
  const byName = compareLines(sortedMembers(left.lines), sortedMembers(right.lines), withoutComma);
  return changes(byName) > 0 && changes(byName) < changes(asWritten) ? byName : asWritten;
}

/** The lines of a JSON value, with the members of each object in the order of their names. */
function sortedMembers(lines) {
  let at = 0;
  const value = () => {
    const first = lines[at++].replace(/,$/, '');
    if (!/[[{]$/.test(first)) return [first];
    const members = [];
    while (!/^\s*[\]}]/.test(lines[at])) members.push(value());
    if (first.endsWith('{')) members.sort(([one], [other]) => (one < other ? -1 : Number(one > other)));
    members.slice(0, -1).forEach((member) => member.push(`${member.pop()},`));
    return [first, ...members.flat(), lines[at++].replace(/,$/, '')];
  };
  return value();
}

/**
 * Lines side by side: [{ left, right, changed, alike }], where a side is { number, text } or missing.
 * Lines that are alike stand in one row, so that the words that differ can be marked.
 */
function compareLines(left = [], right = [], essence = (line) => line) {
  const line = (lines, index, end) => (index < end ? { number: index + 1, text: lines[index] } : undefined);
  const [one, other] = [left.map(essence), right.map(essence)];
  const rows = [];
  let [i, j] = [0, 0];
  for (const [leftEnd, rightEnd] of [...align(one, other), [left.length, right.length]]) {
    for (; i < leftEnd || j < rightEnd; i += 1, j += 1) {
      const changed = i >= leftEnd || j >= rightEnd || one[i] !== other[j];
      rows.push({ changed, left: line(left, i, leftEnd), right: line(right, j, rightEnd) });
    }
    [i, j] = [leftEnd, rightEnd];
    if (i === left.length && j === right.length) break;
    rows.push({
      changed: one[i] !== other[j],
      alike: true,
      left: line(left, i, left.length),
      right: line(right, j, right.length),
    });
    i += 1;
    j += 1;
  }
  return rows;
}

/** Pairs of lines that belong together, in order: the equal ones, and between them the similar ones. */
function align(left, right) {
  let [i, j] = [0, 0];
  return [...equalPairs(left, right), [left.length, right.length]].flatMap((pair) => {
    const similar = alignDifferent(left.slice(i, pair[0]), right.slice(j, pair[1])).map(([a, b]) => [i + a, j + b]);
    [i, j] = [pair[0] + 1, pair[1] + 1];
    return [...similar, pair];
  }).slice(0, -1);
}

/** The places of a longest common subsequence of two lists, by the algorithm of Myers. */
function equalPairs(left, right) {
  const [start, end] = sharedEnds(left, right);
  const [n, m] = [left.length - end, right.length - end];
  const run = (i, j, length) => Array.from({ length }, (_, index) => [i + index, j + index]);
  const paths = new Map([[1, { x: start }]]); // the furthest on each diagonal x - y
  for (let edits = 0; edits <= editsMax; edits += 1) {
    for (let k = -edits; k <= edits; k += 2) {
      const isInsert = k === -edits || (k !== edits && paths.get(k - 1).x < paths.get(k + 1).x);
      const before = paths.get(isInsert ? k + 1 : k - 1);
      const from = isInsert ? before.x : before.x + 1;
      let x = from;
      while (x < n && x - k < m && left[x] === right[x - k]) x += 1;
      paths.set(k, { x, runs: x > from ? { at: [from, from - k, x - from], earlier: before.runs } : before.runs });
      if (x >= n && x - k >= m) {
        const runs = [];
        for (let each = paths.get(k).runs; each; each = each.earlier) runs.unshift(run(...each.at));
        return [...run(0, 0, start), ...runs.flat(), ...run(n, m, end)];
      }
    }
  }
  return [...run(0, 0, start), ...run(n, m, end)];
}

/** Pairs lines in their order. Equal lines count most, and similar ones less. */
function alignDifferent(left, right) {
  if (left.length * right.length > pairsMax) return [];
  const best = Array.from({ length: left.length + 1 }, () => new Float64Array(right.length + 1));
  const worth = (i, j) => (left[i] === right[j] ? 1 : likeness(left[i], right[j]) > 0.5 ? 0.4 : -1);
  for (let i = left.length - 1; i >= 0; i -= 1) {
    for (let j = right.length - 1; j >= 0; j -= 1) {
      best[i][j] = Math.max(best[i + 1][j], best[i][j + 1], best[i + 1][j + 1] + worth(i, j));
    }
  }
  const pairs = [];
  for (let i = 0, j = 0; i < left.length && j < right.length;) {
    if (best[i][j] === best[i + 1][j]) i += 1;
    else if (best[i][j] === best[i][j + 1]) j += 1;
    else pairs.push([i++, j++]);
  }
  return pairs;
}

/** How much of two lines is shared at their ends, from 0 to 1. Lines that give a value to the same name are alike. */
function likeness(one, other) {
  const name = one.match(/^[^:=]+[:=]/)?.[0];
  if (name && other.startsWith(name)) return 1;
  const [start, end] = sharedEnds(one.trim(), other.trim());
  return (start + end) / Math.max(one.trim().length, other.trim().length);
}

/** How much two texts or lists share in front, and behind. */
function sharedEnds(one, other) {
  const shorter = Math.min(one.length, other.length);
  let start = 0;
  while (start < shorter && one[start] === other[start]) start += 1;
  let end = 0;
  while (end < shorter - start && one.at(-1 - end) === other.at(-1 - end)) end += 1;
  return [start, end];
}

/** Cuts each of two lines into parts, of which the first is shared, the second differs, and so on in turn. */
export function compareWords(one, other) {
  const words = [one, other].map((line) => line.match(/[\p{L}\p{N}_]+|\s+|./gsu) ?? []);
  const pairs = equalPairs(...words);
  return words.map((list, side) => {
    const shared = new Set(pairs.map((pair) => pair[side]));
    const parts = [''];
    list.forEach((word, index) => {
      const isShared = shared.has(index) || (word === ',' && index === list.length - 1 && index > 0);
      if (isShared !== (parts.length % 2 === 1)) parts.push('');
      parts[parts.length - 1] += word;
    });
    return parts;
  });
}

/** What a value is, and its lines as they should be shown: up to one more than `linesMax`, or none. */
export function readable(version, as) {
  const value = version?.value;
  if (value === undefined) return { type: 'none' };
  if (as === 'hex' || (as !== 'text' && !isText(value))) return { type: 'hex', lines: hexLines(bytesOf(value)) };
  const json = as !== 'text' && /^\s*[[{]/.test(value) && jsonLines(value);
  if (json) return { type: 'json', lines: json };
  return { type: 'text', lines: value.split('\n', linesMax + 1).map(visibleButTabs) };
}

const visibleButTabs = (line) => line.split('\t').map(visible).join('\t');

/** JSON with one member a line. Only its white space changes: numbers, names and their order stay as they are. */
function jsonLines(value) {
  try {
    JSON.parse(value);
  } catch {
    return undefined; // it only begins like JSON
  }
  const lines = [''];
  let depth = 0;
  let before = '';
  for (const [token] of value.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s"[\]{},:]+/g)) {
    const isEnd = /^[\]}]/.test(token);
    const isFirst = /^[[{]/.test(before);
    if (isEnd) depth -= 1;
    if (isEnd ? !isFirst : isFirst || before === ',') lines.push('  '.repeat(depth));
    lines[lines.length - 1] += token === ':' ? ': ' : visible(token);
    if (/^[[{]/.test(token)) depth += 1;
    if (depth > depthMax) return undefined;
    if (lines.length > linesMax) break;
    before = token;
  }
  return lines;
}

/** Sixteen bytes a line, and beside them those that are letters. */
function hexLines(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length && lines.length <= linesMax; at += 16) {
    const row = [...bytes.subarray(at, at + 16)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const letters = row.map((byte) => (byte > 31 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    lines.push(`${at.toString(16).padStart(6, '0')}  ${hex.padEnd(47)}  ${letters}`);
  }
  return lines;
}
