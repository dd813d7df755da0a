import { classes, html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go } from '../address.js';
import { text } from '../strings.js';
import { Button, Dialog, Waiting } from './basics.js';
import { Command, commandLine } from './command.js';
import { closeDialog, Footer } from './form.js';
import { translated } from './kube.js';
import { tell } from './receipt.js';

/** @import { Place } from './form.js' */
/** @import { Note } from './kube.js' */

/**
 * Brings back what one deletion in Kubernetes took: first the plan, then exactly that.
 * @param {{ address: Place }} props
 */
export function Restore({ address: { key = '', at } }) {
  const preview = useAnswer('/kube/restore', { key, at });
  const [{ isBusy, error }, setState] = useState({});
  const plan = preview.isCurrent && !preview.error ? preview.data : undefined;
  const restore = async () => {
    setState({ isBusy: true });
    try {
      const { restored, skipped } = await post('/kube/restore', { key, at, plan: plan.plan });
      go({ at: '', dialog: undefined });
      tell({ message: text.kube.done(restored, skipped.join(', ')) });
    } catch (failure) {
      setState({ error: failure });
      preview.invalidate();
    }
  };
  const prefix = `${key.slice(0, key.indexOf('/registry/'))}/registry`;
  const options = [
    ...(plan?.namespace ? ['-n', plan.namespace] : []),
    ...(at ? ['--rev', plan?.revision] : []),
    ...(prefix === '/registry' ? [] : ['--etcd-prefix', prefix]),
  ];
  return html`
    <${Dialog} wide title=${text.kube.open} onClose=${closeDialog}>
      <h2>${text.kube.open}${plan && `: ${plan.kind} ${plan.name}`}</h2>
      ${!plan && !preview.error && html`<${Waiting} />`}
      ${plan && html`
        <div class="plan-items restored" role="group" tabindex="0" aria-label=${text.revert.filter}>
          ${plan.warnings.map((/** @type {Note} */ note) => html`<p class="notice">${translated(note)}</p>`)}
          ${plan.count === 0 && html`<p class="quiet">${text.revert.nothing}</p>`}
          ${plan.items.map(Item)}
          ${plan.unlisted > 0 && html`<p class="quiet">${text.revert.more(plan.unlisted)}</p>`}
        </div>
        <${Command} line=${commandLine('kube', 'restore', plan.kind, plan.name, ...options)} />`}
      <${Footer} error=${error ?? preview.error} note=${text.kube.promise}>
        <${Button} kind="main" disabled=${isBusy || !plan?.count} onClick=${restore}>
          ${isBusy ? text.revert.busy : text.kube.act(plan?.count ?? 0)}
        </>
      </>
    </>`;
}

/** @param {{ object: string, restored: boolean, note?: Note }} item */
const Item = ({ object, restored, note }) => html`
  <div class=${classes('plan-item', 'imported', restored && 'created')}>
    <b role="img" aria-label=${restored ? text.revert.created : text.kube.skipped}>${restored ? '+' : '·'}</b>
    <span>${object}</span>
    <span class="quiet">${note && translated(note)}</span>
  </div>`;
