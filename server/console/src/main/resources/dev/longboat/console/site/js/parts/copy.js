import { html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Dialog } from './basics.js';
import { Command } from './command.js';
import { CheckField, Footer } from './form.js';
import { Gaps } from './gaps.js';
import { LeftOut } from './horizons.js';
import { Item } from './item.js';
import { tell } from './receipt.js';

/** @typedef {{ prefix: string, refuses_writes: boolean, writes_back: boolean }} Copy */
/** @typedef {{ copies?: Copy[] }} Moment */

/**
 * The live copy of an etcd that has some of the keys with a prefix.
 * @param {Moment | undefined} moment
 */
export const copyOf = (moment, prefix = '') =>
  moment?.copies?.find((copy) => prefix.startsWith(copy.prefix) || copy.prefix.startsWith(prefix));

/**
 * Says what a write does to keys that are a live copy.
 * @param {{ moment?: Moment, prefix?: string }} props
 */
export function CopyNotice({ moment, prefix }) {
  const copy = copyOf(moment, prefix);
  return copy && html`
    <p class="notice live-copy">${text.etcd.copy(brief(copy.prefix))} ${copy.refuses_writes ? text.etcd.refused : text.etcd.ends}</p>`;
}

/** The options of lbclient for a moment of the address, which is a revision or a time. */
export const momentWords = (/** @type {string} */ at) => (at[0] === 'r' ? ['--at-rev', at.slice(1)] : ['--as-of', at]);

const names = (/** @type {{ key: string }[]} */ keys) => keys.slice(0, 10).map(({ key }) => brief(key, 60)).join(', ');

const leftAlone = (/** @type {{ left: number, left_keys: { key: string }[] }} */ { left, left_keys: keys }) =>
  (left > 0 ? text.etcd.left(left, names(keys)) : '');

/**
 * Shows what an undo or a revert would write to etcd, and writes exactly that.
 * @param {{ question: { prefix?: string, key?: string, skip_conflicts?: boolean }, line: string, moment?: Moment, onClose: () => void, onDone: () => void }} props
 */
export function EtcdPlan({ question, line, moment, onClose, onDone }) {
  const [skips, setSkips] = useState(false);
  const preview = useAnswer('/etcd/revert', question);
  const plan = preview.error ? undefined : preview.data;
  const isInDoubt = plan?.conflicts > 0 && !question.skip_conflicts;
  const { run: write, isBusy, error } = useAction(async () => {
    const done = await post('/etcd/revert', { ...question, ...(skips && { skip_conflicts: true }), all: question.prefix === '', plan: plan.plan });
    onDone();
    tell({ message: `${text.etcd.done(done.keys)} ${leftAlone(done)}`, isPartial: done.left > 0 });
  }, preview.invalidate);
  return html`
    <${Dialog} wide isSticky title=${text.etcd.open} onClose=${onClose}>
      <h2>${text.etcd.open}</h2>
      ${plan && html`
        <${Gaps} moment=${moment} prefix=${question.key ?? question.prefix} after=${plan.revision} />
        <${LeftOut} isPlan prefixes=${plan.left_out} />
        ${plan.leases_unknown > 0 && html`<p class="notice">${text.etcd.leases(plan.leases_unknown, names(plan.leases_unknown_keys))}</p>`}
        ${plan.undated && html`<p class="notice">${text.kube.notes.OUTAGES_UNKNOWN.replace('%s', () => plan.undated)}</p>`}
        ${plan.kubernetes && html`<p class="notice">${text.etcd.kubernetes}</p>`}
        <div class="plan-items">
          ${plan.items.map((/** @type {{ key: string }} */ item) => html`<${Item} key=${item.key} item=${item} />`)}
          ${plan.keys === 0 && html`<p class="quiet">${text.revert.nothing}</p>`}
          ${plan.keys > plan.items.length && html`<p class="quiet">${text.revert.more(plan.keys - plan.items.length)}</p>`}
          ${plan.left > 0 && html`<p class="quiet">${leftAlone(plan)}</p>`}
        </div>`}
      ${isInDoubt && html`
        <${CheckField} label=${text.etcd.skip(plan.conflicts)} name="skip-in-etcd" checked=${skips} onCheck=${setSkips} />`}
      <${Command} line=${isInDoubt && skips ? `${line} --skip-conflicts` : line} />
      <${Footer} error=${error ?? preview.error} note=${text.etcd.note} onCancel=${onClose}>
        <${Button} kind="main" disabled=${isBusy || !plan?.keys || (isInDoubt && !skips)} onClick=${write}>
          ${isBusy ? text.revert.busy : text.etcd.act(plan?.keys ?? 0)}
        </>
      </>
    </>`;
}
