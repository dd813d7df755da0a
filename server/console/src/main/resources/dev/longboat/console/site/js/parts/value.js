import { classes, html, useMemo } from '../view.js';
import { rawAddress, useAnswer } from '../api.js';
import { brief } from '../bytes.js';
import { compare, compareWords, linesMax, readable } from '../diff.js';
import { nameStart } from '../paths.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Empty } from './basics.js';
import { isObject, useYaml } from './kube.js';

const MiB = 1_048_576;
const shownMax = MiB; // what the server puts into a document
const savedMax = 16 * MiB; // what a browser can have as a file

/** The beginning of a value, or what is there instead, for a line of a list. */
export function preview({ key = '', deleted, value }) {
  if (deleted) return text.value.deleted;
  if (isObject({ key, value })) return text.kube.object;
  return value === undefined ? text.value.omitted : brief(value.replace(/\s+/g, ' '), 120);
}

/** A value by its type, with numbered lines; names in JSON stand out. */
export function Value({ version: stored, at, as }) {
  const [, version, above] = useYaml(undefined, stored, as);
  const { type, lines } = useMemo(() => readable(version, as), [version.value, as]);
  const size = format.bytes(version.value_bytes ?? 0);
  if (version.deleted) return html`<${Empty} title=${text.value.deleted}>${text.value.deletedHint}</>`;
  if (!lines) return html`<${Empty} title=${text.value.large(size)}><${Saved} version=${version} at=${at} /></>`;
  return html`
    ${above}
    <pre class=${classes('value', type)} role="group" tabindex="0" aria-label=${text.value.of(brief(version.key))}>
      ${lines.slice(0, linesMax).map((line) => html`
        <span class="line">${type === 'json' ? coloured(line) : line}${'\n'}</span>`)}
    </pre>
    ${lines.length > linesMax && html`
      <div class="tools"><p class="quiet">${text.value.beginning(linesMax)}</p><${Saved} version=${version} at=${at} /></div>`}`;
}

/** The way to a value that is not on the screen as a whole. */
const Saved = ({ version: { key, value_bytes: size }, at }) => (size > savedMax
  ? html`<p>${text.value.byCommand}</p>`
  : html`
    <a class="button main" href=${rawAddress(key, at)} download=${brief(key.slice(nameStart(key)), 100)}>
      ${text.value.download}
    </a>`);

function coloured(line) {
  const parts = line.match(/^(\s*)("[^"\\]*(?:\\.[^"\\]*)*")(:.*)$/);
  return parts ? html`${parts[1]}<span class="name">${parts[2]}</span>${parts[3]}` : line;
}

/** A version with its value, which lists leave out when it is long; `isAwaited` while it is on its way. */
function useWhole(version) {
  const isLeftOut = Boolean(version?.value_omitted) && version.value_bytes <= shownMax;
  const moment = useAnswer(isLeftOut && '/moment');
  const oldest = moment.data?.oldest;
  const question = isLeftOut ? { key: version.key, at: `r${Math.max(version.revision, oldest)}` } : {};
  const { data, error, isCurrent } = useAnswer(isLeftOut && oldest && '/value', question);
  if (!isLeftOut || error || moment.error) return version;
  return isCurrent && data ? data : { ...version, isAwaited: true };
}

/** Two versions side by side; on a narrow page one below the other. */
export function Diff({ before, after, titles, as }) {
  const [left, right, above] = useYaml(useWhole(before), useWhole(after), as);
  const rows = useMemo(() => compare(left, right, as), [left?.value, right?.value, as]);
  if (left?.isAwaited || right?.isAwaited) return html`<div class="diff" />`;
  if (left?.value_omitted || right?.value_omitted || rows.length > linesMax) {
    return html`<${Empty} title=${text.value.tooLargeToCompare}>${[left, right].map(sizeOf).join(' → ')}</>`;
  }
  return html`
    ${above}
    <div class="diff" style=${{ '--rows': rows.length + 2 }}>${['left', 'right'].map((side, index) => html`
      <div class="side">
        <div class="side-title">${titles[index]}</div>
        <pre role="group" tabindex="0" aria-label=${titles[index]}>
          ${rows.map((row) => html`<${Line} row=${row} side=${side} />`)}
        </pre>
      </div>`)}
    </div>`;
}

const sizeOf = (version) => (version && !version.deleted ? format.bytes(version.value_bytes) : text.value.none);

function Line({ row, side }) {
  const line = row[side];
  if (!line) return html`<span class="line gap">${'\n'}</span>`;
  if (!row.changed) return html`<span class="line" data-number=${line.number}>${line.text}${'\n'}</span>`;
  const [removed, added] = row.alike ? compareWords(row.left.text, row.right.text) : [[line.text], [line.text]];
  const parts = side === 'left' ? removed : added;
  const words = [...parts.map((part, index) => (index % 2 ? html`<mark>${part}</mark>` : part)), '\n'];
  return html`<span class=${`line ${side === 'left' ? 'removed' : 'added'}`} data-number=${line.number}>${words}</span>`;
}
