import { html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go } from '../address.js';
import { inOwnWords } from '../problems.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Dialog } from './basics.js';
import { Command, commandLine } from './command.js';
import { CopyNotice, copyOf, EtcdPlan } from './copy.js';
import { CheckField, closeDialog, Footer, MessageField, messageWords, TextField } from './form.js';
import { LeftOut, skipWords } from './horizons.js';
import { Item } from './item.js';
import { LeftAlone } from './leftalone.js';
import { tell, undoneReceipt } from './receipt.js';

/** @import { Moment } from './copy.js' */
/** @import { Place } from './form.js' */

/**
 * Takes back the revisions that somebody types, within a prefix.
 * @param {{ address: Place, moment?: Moment }} props
 */
export function Undo({ address, moment }) {
  const [typed, setTyped] = useState('');
  const [prefix, setPrefix] = useState(address.prefix ?? '');
  const revisions = typed.replace(/\s*-\s*/g, '-').trim();
  return html`
    <${Dialog} wide isSticky title=${text.undoing.open} onClose=${closeDialog}>
      <h2>${text.undoing.open}</h2>
      <${CopyNotice} moment=${moment} prefix=${prefix} />
      <div class="fields">
        <${TextField} label=${text.undoing.revisions} name="revisions" value=${typed} onType=${setTyped} />
        <${TextField} label=${text.undoing.prefix} name="prefix" value=${prefix} onType=${setPrefix} />
      </div>
      <${UndoPlan} listsKeys revisions=${/[^-,r]$/.test(revisions) ? revisions : ''} ...${{ prefix, moment }} onClose=${closeDialog} />
    </>`;
}

/**
 * The end of a dialog that undoes: what would return and what would not, and the button. Conflicts are shown first,
 * and are skipped only if somebody says so. If others have written meanwhile, nothing is done and the plan is made anew.
 * @param {{ revisions: string, prefix?: string, moment?: Moment, listsKeys?: boolean, onClose: () => void }} props
 */
export function UndoPlan({ revisions, prefix = '', moment, listsKeys, onClose }) {
  const [message, setMessage] = useState('');
  const [agreed, setAgreed] = useState(); // the conflicts that may be skipped
  const [isInEtcd, setInEtcd] = useState(false);
  const preview = useAnswer(revisions && '/undo', { revisions, prefix, skip_forgotten: true });
  const answer = revisions && preview.isCurrent ? preview : {};
  const plan = answer.error ? undefined : answer.data;
  const conflicts = plan?.conflicts > 0 ? JSON.stringify([revisions, prefix, plan.left_alone]) : undefined;
  const skips = conflicts !== undefined && agreed === conflicts;
  const writesBack = copyOf(moment, prefix)?.writes_back;
  const words = ['undo', revisions.replaceAll(' ', ''), ...(prefix ? ['--prefix', prefix] : []), ...skipWords(plan)];
  const wish = { revisions, prefix: prefix || undefined, skip_forgotten: Boolean(plan?.left_out) };
  const undo = useAction(async () => {
    const done = await post('/undo', { ...wish, skip_conflicts: skips, message });
    onClose();
    go({ at: '' }, { soft: true });
    tell(undoneReceipt(done));
  }, preview.invalidate);
  const failure = undo.error?.reason === 'CONFLICT' ? { status: 409 } : undo.error;
  return html`
    ${plan && html`
      <${LeftOut} isPlan prefixes=${plan.left_out} />
      ${listsKeys && html`
        <div class="plan-items">
          ${plan.items.map((/** @type {{ key: string }} */ item) => html`<${Item} key=${item.key} item=${item} />`)}
          ${plan.keys > plan.items.length && html`<p class="quiet">${text.revert.more(plan.keys - plan.items.length)}</p>`}
        </div>`}
      <${LeftAlone} left=${plan.left_alone} />
      <${IfWritable} of=${{ prefix }}>
        ${conflicts && plan.keys > 0 && html`
          <${CheckField} label=${text.undoing.skip(plan.conflicts)} name="skip_conflicts" checked=${skips}
            onCheck=${(/** @type {boolean} */ checked) => setAgreed(checked ? conflicts : undefined)} />`}
        ${plan.keys > 0 && html`<${MessageField} value=${message} onType=${setMessage} />`}
        <${Command} line=${commandLine(...words, ...(skips ? ['--skip-conflicts'] : []), ...messageWords(message))} />
      </>`}
    <${Footer} error=${inOwnWords(answer.error ?? failure)} note=${plan?.keys === 0 && text.undoing.nothing} onCancel=${onClose}>
      <${IfWritable} of=${{ prefix }}>
        <${Button} kind=${writesBack ? undefined : 'main'} disabled=${undo.isBusy || !plan?.keys || (conflicts && !skips)}
            onClick=${undo.run}>
          ${undo.isBusy ? text.revert.busy : plan?.keys ? text.undoing.act(plan.keys) : text.undo}
        </>
        ${writesBack && html`<${Button} kind="main" disabled=${!plan} onClick=${() => setInEtcd(true)}>${text.etcd.open}</>`}
      </>
    </>
    ${isInEtcd && html`
      <${EtcdPlan} question=${wish} line=${commandLine(...words, '--in-etcd')} moment=${moment}
        onClose=${() => setInEtcd(false)} onDone=${onClose} />`}`;
}
