import { classes, html, useEffect, useState } from '../view.js';
import { post } from '../api.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Button, Dialog, KeyName, Waiting } from './basics.js';
import { closeDialog, FileField, Footer, showWritten, TextField } from './form.js';
import { tell } from './receipt.js';
import { preview } from './value.js';

/** @import { Failure, FieldEvent, Place } from './form.js' */
/** @typedef {'created' | 'changed' | 'unchanged'} Kind */
/** @typedef {{ key: string, kind: Kind, value: string, now?: { value: string, deleted: boolean } }} Item */
/** @typedef {Record<Kind, number> & { format: string, lines_skipped?: number, at_revision: number, items: Item[] }} Plan */
/** @typedef {{ prefix: string, name?: string, format?: string, columns?: string, body?: Blob }} Wish */

const formats = ['env', 'properties', 'csv', 'yaml', 'json', 'json-tree', 'ndjson', 'consul', 'etcd'];
const signs = { created: '+', changed: '~', unchanged: '=' };
const kinds = /** @type {Kind[]} */ (Object.keys(signs));
const typingPause = 250; // milliseconds without a change before the file is sent again

/** @param {Plan} plan */
const keysOf = (plan) => plan.created + plan.changed + plan.unchanged;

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
 * @param {{ address: Place }} props
 */
export function Import({ address }) {
  const [file, setFile] = useState();
  const [prefix, setPrefix] = useState(address.prefix ?? '');
  const [named, setNamed] = useState('');
  const [columns, setColumns] = useState('');
  const [round, setRound] = useState(0);
  const [error, setError] = useState();
  const [isBusy, setBusy] = useState(false);
  const wish = { ...file, prefix, format: named || undefined, columns: columns || undefined };
  const { plan, refusal } = usePlan(wish, round);
  const count = plan ? keysOf(plan) : 0;

  const store = async () => {
    setBusy(true);
    setError(undefined);
    try {
      const { revision, keys } = await post('/import', { ...wish, unchanged_since: plan?.at_revision });
      showWritten({ prefix });
      tell({ message: text.importing.done(keys, revision), undo: revision });
    } catch (failure) {
      setError(failure);
      setRound(round + 1);
    }
    setBusy(false);
  };
  /** @param {unknown} chosen */
  const choose = (chosen) => {
    setFile(chosen);
    setError(undefined);
  };

  return html`
    <${Dialog} wide isSticky title=${text.importing.title} onClose=${closeDialog}>
      <h2>${text.importing.title}</h2>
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
      ${plan ? html`<${Changes} plan=${plan} />` : file && !refusal && html`<${Waiting} />`}
      <${Footer} error=${refusal ?? error} note=${text.revert.promise}>
        <${Button} kind="main" disabled=${isBusy || count === 0} onClick=${store}>
          ${plan ? text.importing.act(count) : text.importing.open}
        </>
      </>
    </>`;
}

/** @param {{ plan: Plan }} props */
const Changes = ({ plan }) => html`
  <div class="plan">${kinds.map((kind) => html`
    <div class=${classes('figure', kind)}>
      <span class="value">${format.number(plan[kind])}</span>
      <span class="label">${text.importing[kind]}</span>
    </div>`)}
  </div>
  <div class="plan-items" role="group" tabindex="0" aria-label=${text.revert.filter}>
    <p class="quiet">${text.importing.read(plan.format, plan.lines_skipped)}</p>
    ${plan.items.map((item) => html`
      <div class=${classes('plan-item', 'imported', item.kind)}>
        <b role="img" aria-label=${text.importing[item.kind]}>${signs[item.kind]}</b>
        <${KeyName} name=${item.key} />
        <span class="key">${item.kind === 'changed' && item.now && html`<del>${preview(item.now)}</del>${' → '}`}${preview({ ...item, deleted: false })}</span>
      </div>`)}
    ${keysOf(plan) > plan.items.length && html`<p class="quiet">${text.revert.more(keysOf(plan) - plan.items.length)}</p>`}
  </div>`;
