import { classes, html, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Button, Choice, Empty, Icon, Search, When } from '../parts/basics.js';
import { Command, commandLine } from '../parts/command.js';
import { Notes } from '../parts/kube.js';
import { UndoBurst } from '../parts/restore.js';
import { Diff } from '../parts/value.js';

/** @import { Note } from '../parts/kube.js' */
/** @typedef {keyof typeof marks} Type */
/** @typedef {{ key: string, object: string, change: Type, revision: number, previous_revision?: number, manager: string, fields: string[] }} Change */
/** @typedef {{ id: string, stamp_ms: number, counts: { change: Type, objects: number }[], undoable: boolean, unlisted: number, changes: Change[] }} Burst */

const spans = [['15m', '15 min'], ['1h', '1 h'], ['6h', '6 h'], ['24h', '24 h']];

/**
 * The options with which a question is asked again and again.
 * @param {number} seconds
 * @returns {{}}
 */
const every = (seconds) => ({ every: seconds * 1000 });

/** The sign and the colour of each type of change. */
const marks = {
  made: ['+', 'created'],
  restored: ['+', 'created'],
  edited: ['~', 'changed'],
  deleted: ['−', 'deleted'],
  replaced: ['−', 'deleted'],
  terminating: ['−', 'deleted'],
};

/**
 * What has happened in Kubernetes, in bursts that can be taken back.
 * @param {{ address: Record<string, string | undefined> }} props
 */
export function Kubernetes({ address: { since = '1h', namespace, etcd_prefix: prefix, limit, dialog, burst } }) {
  const answer = useAnswer('/kube/changes', { since, namespace, etcd_prefix: prefix, limit }, every(10));
  const options = [...(namespace ? ['-n', namespace] : []), ...(prefix ? ['--etcd-prefix', prefix] : [])];
  return html`
    <div class="title"><h1>${text.screens.kubernetes}</h1><span class="quiet">${text.kube.hint}</span></div>
    <div class="tools">
      <${Choice} label=${text.kube.since} options=${spans} chosen=${since}
        onChoose=${(/** @type {string} */ span) => go({ since: span }, { soft: true })} />
      <${Search} label=${text.kube.namespace} value=${namespace ?? ''}
        onSearch=${(/** @type {string} */ name) => go({ namespace: name || undefined }, { soft: true })} />
    </div>
    <${Answered} of=${answer}>${(/** @type {object} */ changes) => html`<${Bursts} ...${changes} isShort=${!limit} />`}</>
    <${Command} line=${commandLine('kube', 'changes', '--since', since, ...options)} />
    ${dialog === 'burst' && html`<${UndoBurst} key=${burst} ...${{ burst, namespace, prefix }} />`}`;
}

/** A line for the overview, if the store has a Kubernetes. */
export function KubernetesNews() {
  const { data, error } = useAnswer('/kube/changes', { limit: 0 }, every(30));
  return (data?.kubernetes || error?.status === 400) && html`
    <div class=${classes('tools', data?.missing > 0 && 'notice')}>
      <a class="button" href=${linkTo('kubernetes')}>${text.screens.kubernetes}</a>
      ${data && html`<span>${text.kube.news(data.missing, data.edits)} ${data.notes.length > 0 && text.kube.partial}</span>`}
    </div>`;
}

/** @param {{ kubernetes: boolean, bursts: Burst[], unlisted: number, notes: Note[], isShort: boolean }} props */
const Bursts = ({ kubernetes, bursts, unlisted, notes, isShort }) => html`
  <${Notes} notes=${notes} />
  ${bursts.length + notes.length === 0 && html`<${Empty} title=${kubernetes ? text.kube.quiet : text.kube.none} />`}
  ${bursts.map((burst) => html`<${OneBurst} key=${burst.changes[0]?.key + burst.stamp_ms} ...${{ burst, isShort }} />`)}
  ${unlisted > 0 && html`<p class="quiet">${text.kube.more(unlisted)}</p>`}`;

/** @param {{ burst: Burst, isShort: boolean }} props */
const OneBurst = ({ burst: { id, stamp_ms: time, counts, undoable, unlisted, changes }, isShort }) => html`
  <section class="burst restored">
    <div class="tools">
      <h2>${counts.map(({ change, objects }) => `${text.kube.changes[change]}: ${format.number(objects)}`).join(' · ')}</h2>
      <span class="quiet"><${When} time=${time}>${format.moment(time)}</></span>
      ${undoable && html`<${IfWritable}><${Button} onClick=${() => go({ dialog: 'burst', burst: id })}>${text.kube.undo}</></>`}
    </div>
    ${changes.map((change) => html`<${OneChange} key=${change.key + change.revision} change=${change} />`)}
    ${unlisted > 0 && html`
      <${Button} kind="plain" disabled=${!isShort} onClick=${() => go({ limit: 2000 }, { soft: true })}>${text.kube.more(unlisted)}</>`}
  </section>`;

/** @param {{ change: Change }} props */
function OneChange({ change: { key, object, change, revision, previous_revision: previous, manager, fields } }) {
  const [isOpen, setOpen] = useState(false);
  const [sign, tone] = marks[change];
  const version = (/** @type {number | undefined} */ at) => at && { key, revision: at, isObject: true };
  return html`
    <div class=${classes('plan-item', tone)}>
      <button type="button" aria-expanded=${String(isOpen)} onClick=${() => setOpen(!isOpen)}>
        <b aria-hidden="true">${sign}</b>
        <span>${object}</span>
        <span class="quiet">${[text.kube.changes[change], manager, fields.join(', ')].filter(Boolean).join(' · ')}</span>
        <${Icon} name="open" />
      </button>
      ${isOpen && html`
        <${Diff} before=${version(previous)} after=${tone === 'deleted' ? undefined : version(revision)}
          titles=${[text.kube.before, text.revert.after]} />`}
    </div>`;
}
