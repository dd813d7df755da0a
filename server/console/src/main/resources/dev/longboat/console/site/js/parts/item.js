import { classes, html, useState } from '../view.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Icon, KeyName } from './basics.js';
import { Diff } from './value.js';

export const signs = { created: '+', changed: '~', deleted: '−' };

/** @typedef {{ value_bytes: number }} Version */

/**
 * One key of a plan; opened, what it is now beside what it will be.
 * @param {{ item: { key: string, kind: keyof typeof signs, now: Version, after?: Version }, from?: number }} props
 */
export function Item({ item, from }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <div class=${classes('plan-item', item.kind)}>
      <button type="button" aria-expanded=${String(isOpen)} onClick=${() => setOpen(!isOpen)}>
        <b role="img" aria-label=${text.revert[item.kind]}>${signs[item.kind]}</b>
        <${KeyName} name=${item.key} from=${from} />
        <span class="quiet">${format.bytes((item.after ?? item.now).value_bytes)}</span>
        <${Icon} name="open" />
      </button>
      ${isOpen && html`<${Diff} before=${item.now} after=${item.after} titles=${[text.time.now, text.revert.after]} />`}
    </div>`;
}
