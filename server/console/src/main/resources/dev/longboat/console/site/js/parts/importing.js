import { classes, html, useEffect, useRef, useState } from '../view.js';
import { post } from '../api.js';
import { brief } from '../bytes.js';
import { inOwnWords, sentenceOf } from '../problems.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { useAction } from './action.js';
import { Button, Dialog, KeyName, Waiting } from './basics.js';
import { CopyNotice } from './copy.js';
import { CheckField, closeDialog, FileField, Footer, MessageField, showWritten, TextField } from './form.js';
import { tell } from './receipt.js';
import { preview } from './value.js';

/** @import { Moment } from './copy.js' */
/** @import { Failure, FieldEvent, Place } from './form.js' */
/** @typedef {'created' | 'changed' | 'unchanged' | 'deleted'} Kind */
/** @typedef {{ key: string, kind: Kind, value: string, now?: { value: string, deleted: boolean } }} Item */
/** @typedef {{ warnings?: string[], warning_details?: Record<string, string>[], left_over?: { key: string }[] }} Remarks */
/** @typedef {Record<Kind, number> & Remarks & { format: string, lines_skipped?: number, at_revision: number, items: Item[] }} Plan */
/** @typedef {{ prefix: string, name?: string, format?: string, columns?: string, body?: Blob }} Wish */

const formats = ['env', 'properties', 'csv', 'yaml', 'toml', 'ini', 'json', 'json-tree', 'ndjson', 'consul', 'etcd'];
const signs = { created: '+', changed: '~', unchanged: '=', deleted: '−' };
const kinds = /** @type {Kind[]} */ (Object.keys(signs));
/** The problems that one of the folded options solves. */
const optional = ['ENCODING', 'KEY_TWICE', 'SEVERAL_DOCUMENTS', 'DUMP_PARTIAL', 'DUMP_WITHOUT_VALUES', 'LEASE_WITHOUT_END'];
const typingPause = 250; // milliseconds without a change before the file is sent again

/** @param {Plan} plan */
const keysOf = (plan) => plan.created + plan.changed + plan.unchanged;

/** @param {Plan} plan */
const unlisted = (plan) => keysOf(plan) + (plan.deleted ?? 0) - plan.items.length;

/**
 * What an import would do, or why it cannot be done. Both are missing while the server is asked, so no plan is ever
 * shown for another wish than its own.
 * @param {Wish} wish
 * @param {number} round asks again when it changes
 * @returns {{ plan?: Plan, refusal?: Failure }}
 */
function usePlan(wish, round) {
  const [answer, setAnswer] = useState({});
  const question = JSON.stringify([wish, round]);
  useEffect(() => {
    if (!wish.body) return undefined;
    let isWanted = true;
    /** @param {object} outcome */
    const show = (outcome) => isWanted && setAnswer({ ...outcome, question, body: wish.body });
    const ask = () => post('/import/preview', wish).then((plan) => show({ plan }), (refusal) => show({ refusal }));
    const timer = setTimeout(ask, typingPause);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [question, wish.body]);
  return answer.question === question && answer.body === wish.body ? answer : {};
}

/**
 * Imports a file into a folder: first what would change, then all of it at one revision. If others have written one of
 * its keys meanwhile, nothing is done and the plan is made anew.
 * @param {{ address: Place, moment?: Moment }} props
 */
export function Import({ address, moment }) {
  const [file, setFile] = useState();
  const [prefix, setPrefix] = useState(address.prefix ?? '');
  const [named, setNamed] = useState('');
  const [columns, setColumns] = useState('');
  const [options, setOptions] = useState({});
  const [replace, setReplace] = useState(false);
  const [confirmed, setConfirmed] = useState(); // the plan whose deletes were agreed to
  const [round, setRound] = useState(0);
  const [message, setMessage] = useState('');
  const wish = { ...file, ...options, prefix, replace, format: named || undefined, columns: columns || undefined };
  const { plan, refusal } = usePlan(wish, round);
  const count = plan ? keysOf(plan) : 0;
  const deleted = plan?.deleted ?? 0;
  const isRisky = deleted > 0 && (count === 0 || !prefix.endsWith('/'));
  const writes = plan && replace ? plan.created + plan.changed + deleted : count;

  const { run: store, isBusy, error, setError } = useAction(async () => {
    const { revision, keys } = await post('/import', {
      ...wish, yes: replace, all: replace && !prefix, unchanged_since: plan?.at_revision, message,
    });
    showWritten({ prefix });
    tell({ message: revision ? text.importing.done(keys, revision) : text.revert.nothing, undo: revision });
  }, () => setRound(round + 1));
  /** @param {unknown} chosen */
  const choose = (chosen) => {
    setFile(chosen);
    setError(undefined);
  };

  return html`
    <${Dialog} wide isSticky title=${text.importing.title} onClose=${closeDialog}>
      <h2>${text.importing.title}</h2>
      <${CopyNotice} moment=${moment} />
      <${FileField} label=${text.importing.file} onChoose=${choose} onFail=${setError} />
      <div class="fields">
        <${TextField} label=${text.importing.prefix} name="prefix" value=${prefix} onType=${setPrefix} />
        <label class="field">${text.importing.format}
          <select value=${named} onChange=${(/** @type {FieldEvent} */ event) => setNamed(event.currentTarget.value)}>
            <option value="">${text.importing.detect}</option>
            ${formats.map((name) => html`<option value=${name}>${name}</option>`)}
          </select>
        </label>
        <${TextField} label=${text.importing.columns} name="columns" placeholder="key,value" value=${columns}
          onType=${setColumns} />
      </div>
      <${ReadOptions} options=${options} isNeeded=${optional.includes(Object(refusal).details?.problem)} onChange=${setOptions} />
      <${CheckField} label=${text.importing.replace} name="replace" checked=${replace} onCheck=${setReplace} />
      ${plan ? html`<${Changes} plan=${plan} />` : file && !refusal && html`<${Waiting} />`}
      ${isRisky && html`
        <${CheckField} label=${text.importing.confirm(deleted, count === 0)} name="yes" checked=${confirmed === plan}
          onCheck=${(/** @type {boolean} */ checked) => setConfirmed(checked ? plan : undefined)} />`}
      ${plan && html`<${MessageField} value=${message} onType=${setMessage} />`}
      <${Footer} error=${inOwnWords(refusal ?? error)} note=${text.revert.promise}>
        <${Button} kind="main" disabled=${isBusy || writes === 0 || (isRisky && confirmed !== plan)} onClick=${store}>
          ${plan ? text.importing.act(count) : text.importing.open}${deleted > 0 && text.importing.andDelete(deleted)}
        </>
      </>
    </>`;
}

/**
 * The settings that few files need, by the names of their parameters.
 * @param {{ options: Record<string, string | boolean>, isNeeded: boolean, onChange: (options: object) => void }} props
 */
function ReadOptions({ options, isNeeded, onChange }) {
  const details = useRef();
  useEffect(() => {
    details.current.open ||= isNeeded;
  }, [isNeeded]);
  const set = (/** @type {string} */ name) => (/** @type {unknown} */ value) => onChange({ ...options, [name]: value });
  /** @type {(name: string, label: string, example: string) => unknown} */
  const field = (name, label, example) => html`
    <${TextField} label=${label} name=${name} placeholder=${example} value=${options[name] ?? ''} onType=${set(name)} />`;
  /** @type {(name: string, label: string) => unknown} */
  const check = (name, label) => html`
    <${CheckField} label=${label} name=${name} checked=${Boolean(options[name])} onCheck=${set(name)} />`;
  return html`
    <details class="read-options" ref=${details}>
      <summary>${text.importing.options}</summary>
      <div class="fields">
        ${field('encoding', text.importing.encoding, 'utf-8')}
        ${field('profile', text.importing.profile, '')}
        ${field('document', text.importing.document, '')}
      </div>
      ${check('lists', text.importing.lists)}
      ${check('last_wins', text.importing.lastWins)}
      ${check('allow_partial', text.importing.allowPartial)}
      ${check('without_ttl', text.importing.withoutTtl)}
    </details>`;
}

/** @param {{ plan: Plan }} props */
const Changes = ({ plan }) => html`
  <div class="plan">${kinds.filter((kind) => kind in plan).map((kind) => html`
    <div class=${classes('figure', kind)}>
      <span class="value">${format.number(plan[kind])}</span>
      <span class="label">${text.importing[kind]}</span>
    </div>`)}
  </div>
  <div class="plan-items" role="group" tabindex="0" aria-label=${text.revert.filter}>
    <p class="quiet">${text.importing.read(plan.format, plan.lines_skipped)}</p>
    ${plan.warnings?.map((warning, index) => html`
      <p class="notice">${sentenceOf(plan.warning_details?.[index], warning)}</p>`)}
    ${plan.left_over && html`<p class="quiet">${text.importing.leftOver(plan.left_over.map(({ key }) => brief(key, 60)).join(', '))}</p>`}
    ${plan.items.map((item) => html`
      <div class=${classes('plan-item', 'imported', item.kind)}>
        <b role="img" aria-label=${text.importing[item.kind]}>${signs[item.kind]}</b>
        <${KeyName} name=${item.key} />
        <span class="key">
          ${item.kind !== 'unchanged' && item.now && html`<del>${preview(item.now)}</del>`}
          ${item.kind === 'changed' && ' → '}
          ${item.kind !== 'deleted' && preview({ ...item, deleted: false })}
        </span>
      </div>`)}
    ${unlisted(plan) > 0 && html`<p class="quiet">${text.revert.more(unlisted(plan))}</p>`}
  </div>`;
