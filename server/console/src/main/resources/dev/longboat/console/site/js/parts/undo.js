import { html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import { Button, Dialog } from './basics.js';
import { Command, commandLine } from './command.js';
import { CopyNotice, copyOf, EtcdPlan } from './copy.js';
import { closeDialog, Footer, TextField } from './form.js';
import { LeftOut, skipWords } from './horizons.js';
import { Item } from './item.js';
import { tell } from './receipt.js';

/** @import { Moment } from './copy.js' */
/** @import { Place } from './form.js' */

const names = (/** @type {{ key: string }[]} */ keys) => keys.map(({ key }) => brief(key, 60));

/**
 * Takes back some revisions within a prefix, after showing what that would change.
 * @param {{ address: Place, moment?: Moment }} props
 */
export function Undo({ address, moment }) {
  const [typed, setTyped] = useState('');
  const [prefix, setPrefix] = useState(address.prefix ?? '');
  const [{ isBusy, error }, setState] = useState({});
  const revisions = typed.replace(/\s*([-,])\s*/g, '$1').trim();
  const isComplete = /[^-,r]$/.test(revisions);
  const preview = useAnswer(isComplete && '/undo', { revisions, prefix, skip_forgotten: true });
  const answer = isComplete && preview.isCurrent ? preview : {};
  const plan = answer.error ? undefined : answer.data;
  const [isInEtcd, setInEtcd] = useState(false);
  const writesBack = copyOf(moment, prefix)?.writes_back;
  const words = ['undo', revisions, ...(prefix ? ['--prefix', prefix] : []), ...skipWords(plan)];
  const wish = { revisions, prefix: prefix || undefined, skip_forgotten: Boolean(plan?.left_out) };
  const undo = async () => {
    setState({ isBusy: true });
    try {
      const { revision, left, left_keys: keys } = await post('/undo', wish);
      closeDialog();
      tell({ message: text.revert.undone(revision, left, names(keys)) });
    } catch (failure) {
      setState({ error: failure });
    }
  };
  return html`
    <${Dialog} wide isSticky title=${text.undoing.open} onClose=${closeDialog}>
      <h2>${text.undoing.open}</h2>
      <${CopyNotice} moment=${moment} prefix=${prefix} />
      <div class="fields">
        <${TextField} label=${text.undoing.revisions} name="revisions" value=${typed} onType=${setTyped} />
        <${TextField} label=${text.undoing.prefix} name="prefix" value=${prefix} onType=${setPrefix} />
      </div>
      ${plan && html`
        <${LeftOut} isPlan prefixes=${plan.left_out} />
        <div class="plan-items">
          ${plan.items.map((/** @type {{ key: string }} */ item) => html`<${Item} key=${item.key} item=${item} />`)}
          ${plan.keys === 0 && html`<p class="quiet">${text.revert.nothing}</p>`}
          ${plan.keys > plan.items.length && html`<p class="quiet">${text.revert.more(plan.keys - plan.items.length)}</p>`}
          ${plan.left > 0 && html`<p class="quiet">${text.undoing.left(plan.left, names(plan.left_keys).join(', '))}</p>`}
        </div>
        <${Command} line=${commandLine(...words)} />`}
      <${Footer} error=${answer.error ?? error}>
        <${Button} kind=${writesBack ? undefined : 'main'} disabled=${isBusy || !plan?.keys} onClick=${undo}>
          ${isBusy ? text.revert.busy : text.revert.act(plan?.keys ?? 0)}
        </>
        ${writesBack && html`<${Button} kind="main" disabled=${!plan} onClick=${() => setInEtcd(true)}>${text.etcd.open}</>`}
      </>
    </>
    ${isInEtcd && html`
      <${EtcdPlan} question=${wish} line=${commandLine(...words, '--in-etcd')} moment=${moment}
        onClose=${() => setInEtcd(false)} onDone=${closeDialog} />`}`;
}
