import { classes, html, useState } from '../view.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Icon, KeyName } from './basics.js';
import { Diff } from './value.js';

export const signs = { created: '+', changed: '~', deleted: '−' };

/** @typedef {{ value_bytes: number }} Version */

/**
 * One key of a plan; opened, what it is now beside what it will be. If it `isDone`, it is one key of a change.
 * @param {{ item: { key: string, kind: keyof typeof signs, now: Version, before: Version, after?: Version }, from?: number,
 *   isDone?: boolean, isAlone?: boolean }} props
 */
export function Item({ item, from, isDone, isAlone = false }) {
  const [isOpen, setOpen] = useState(isAlone);
  const before = isDone ? item.before : item.now;
  return html`
    <div class=${classes('plan-item', item.kind)}>
      <button type="button" aria-expanded=${String(isOpen)} onClick=${() => setOpen(!isOpen)}>
        <b role="img" aria-label=${(isDone ? text.log.kinds : text.revert)[item.kind]}>${signs[item.kind]}</b>
        <${KeyName} name=${item.key} from=${from} />
        <span class="quiet">${format.bytes((item.after ?? before).value_bytes)}</span>
        <${Icon} name="open" />
      </button>
      ${isOpen && html`
        <${Diff} before=${before} after=${item.after} titles=${[isDone ? text.log.before : text.time.now, text.revert.after]} />`}
    </div>`;
}
