import { classes, html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go } from '../address.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Dialog, Waiting } from './basics.js';
import { Command, commandLine } from './command.js';
import { CheckField, closeDialog, Footer } from './form.js';
import { Notes, translated } from './kube.js';
import { tell } from './receipt.js';

/** @import { Place } from './form.js' */
/** @import { Note } from './kube.js' */
/** @typedef {{ object: string, id: string, action: keyof typeof marks, fields: string[], note?: Note }} PlanItem */
/** @typedef {{ kind: string, namespace: string, name: string, revision: number }} Subject */

/** The sign and the colour of each action. */
const marks = { restore: ['+', 'created'], revert: ['~', 'changed'], replace: ['~', 'changed'], skip: ['·', ''] };

/** The reasons to leave an object out that the option to replace lifts. */
const replaceable = ['DIFFERS', 'MAY_DIFFER', 'EDITED_AFTER'];

/**
 * Brings back what one deletion in Kubernetes took.
 * @param {{ address: Place }} props
 */
export function Restore({ address: { key = '', at } }) {
  const prefix = `${key.slice(0, key.indexOf('/registry/'))}/registry`;
  const words = (/** @type {Subject} */ { kind, name, revision }) => ['restore', kind, name, ...(at ? ['--rev', revision] : [])];
  return html`<${Plan} key=${key + at} title=${text.kube.open} path="/kube/restore" question=${{ key, at }} ...${{ prefix, words }} />`;
}

/**
 * Takes a burst of changes back.
 * @param {{ burst: string, namespace?: string, prefix?: string }} props
 */
export const UndoBurst = ({ burst, namespace, prefix }) => html`
  <${Plan} title=${text.kube.undo} path="/kube/undo" question=${{ burst, namespace, etcd_prefix: prefix }} prefix=${prefix}
    words=${() => ['undo', '--burst', burst]} />`;

/**
 * First the plan, then exactly that. If something is still missing afterwards, the dialog stays and says what.
 * @param {{ title: string, path: string, question: object, prefix?: string, words: (plan: Subject) => unknown[] }} props
 */
function Plan({ title, path, question, prefix = '/registry', words }) {
  const [replace, setReplace] = useState(false);
  const [result, setResult] = useState();
  const [secrets, setSecrets] = useState(false);
  const [excluded, setExcluded] = useState([]);
  const exclude = excluded.join(',') || undefined;
  const choices = { ...question, replace, exclude, revert_secrets: secrets || undefined };
  const preview = useAnswer(!result && path, choices);
  const plan = preview.error ? undefined : preview.data;
  const choice = (/** @type {PlanItem} */ { id, object, action }) => (action !== 'skip' || excluded.includes(id)) && html`
    <${CheckField} label=${object} name=${id} checked=${!excluded.includes(id)} onCheck=${(/** @type {boolean} */ isWanted) =>
      setExcluded(isWanted ? excluded.filter((/** @type {string} */ other) => other !== id) : [...excluded, id])} />`;
  const { run: carryOut, isBusy, error } = useAction(async () => {
    const done = await post(path, { ...choices, plan: plan.plan });
    if (done.incomplete.length + done.elsewhere.length > 0) {
      setResult(done);
    } else {
      go({ at: '', dialog: undefined });
      tell({ message: text.kube.done(done.restored) });
    }
  }, preview.invalidate);
  const options = [
    ...(plan?.namespace ? ['-n', plan.namespace] : []),
    ...(replace ? ['--replace'] : []),
    ...(secrets ? ['--revert-secrets'] : []),
    ...(exclude ? ['--exclude', exclude] : []),
    ...(prefix === '/registry' ? [] : ['--etcd-prefix', prefix]),
    ...(plan?.refusal ? ['--into', 'etcd://HOST'] : []),
  ];
  const canReplace = replace || plan?.items.some((/** @type {PlanItem} */ { note }) => replaceable.includes(note?.reason ?? ''));
  const hasSecrets = secrets || plan?.items.some((/** @type {PlanItem} */ { note }) => note?.reason === 'SECRET_EDIT');
  return html`
    <${Dialog} wide title=${title} onClose=${closeDialog}>${result ? html`<${Result} ...${result} />` : html`
      <h2>${title}${plan?.name && `: ${plan.kind} ${plan.name}`}</h2>
      ${!plan && !preview.error && html`<${Waiting} />`}
      ${plan && html`
        <div class="plan-items restored" role="group" tabindex="0" aria-label=${text.revert.filter}>
          <${Notes} notes=${[plan.refusal, ...plan.warnings, ...plan.elsewhere].filter(Boolean)} />
          ${plan.count === 0 && html`<p class="quiet">${text.revert.nothing}</p>`}
          ${plan.items.map((/** @type {PlanItem} */ item) => html`<${Item} key=${item.id} ...${item} choice=${choice(item)} />`)}
          ${plan.unlisted > 0 && html`<p class="quiet">${text.kube.more(plan.unlisted)}</p>`}
        </div>
        <${Command} line=${commandLine('kube', ...words(plan), ...options)} />`}
      ${canReplace && html`<${CheckField} label=${text.kube.replace} name="replace" checked=${replace} onCheck=${setReplace} />`}
      ${hasSecrets && html`<${CheckField} label=${text.kube.secrets} name="secrets" checked=${secrets} onCheck=${setSecrets} />`}
      <${Footer} error=${error ?? preview.error} note=${!replace && text.kube.promise}>
        <${Button} kind="main" disabled=${isBusy || !preview.isCurrent || !plan?.count || Boolean(plan.refusal)} onClick=${carryOut}>
          ${isBusy ? text.revert.busy : text.kube.act(plan?.count ?? 0)}
        </>
      </>`}
    </>`;
}

/** @param {{ restored: number, incomplete: PlanItem[], elsewhere: Note[] }} result */
const Result = ({ restored, incomplete, elsewhere }) => html`
  <h2>${text.kube.done(restored)} ${text.kube.incomplete}</h2>
  <div class="plan-items restored" role="group" tabindex="0" aria-label=${text.kube.incomplete}>
    <${Notes} notes=${elsewhere} />
    ${incomplete.map(Item)}
  </div>
  <footer><p /><${Button} kind="main" onClick=${() => go({ at: '', dialog: undefined })}>${text.kube.close}</></footer>`;

/** @param {PlanItem & { choice?: unknown }} item */
const Item = ({ object, action, fields, note, choice }) => html`
  <div class=${classes('plan-item', 'imported', marks[action][1])}>
    <b role="img" aria-label=${text.kube.actions[action]}>${marks[action][0]}</b>
    <span>${choice || object}</span>
    <span class="quiet">${[fields.join(', '), note && translated(note)].filter(Boolean).join(' · ')}</span>
  </div>`;
