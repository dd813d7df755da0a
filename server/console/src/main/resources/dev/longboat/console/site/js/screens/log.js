import { html, useState } from '../view.js';
import { remove, useAnswer } from '../api.js';
import { go, here, linkTo } from '../address.js';
import { brief } from '../bytes.js';
import { session } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { useAction } from '../parts/action.js';
import { Answered, Button, Dialog, Empty, explained, When } from '../parts/basics.js';
import { CheckField } from '../parts/form.js';
import { Item, signs } from '../parts/item.js';
import { usePages } from '../parts/pages.js';
import { UndoPlan } from '../parts/undo.js';

/** @import { Moment } from '../parts/copy.js' */
/** @import { Place } from '../parts/form.js' */
/**
 * @typedef {{ change: number, stamp_ms: number, by?: string, on_behalf_of?: string, message?: string, undoes?: string,
 *   reverts_to?: number, added: number, changed: number, deleted: number }} Entry
 */

/**
 * The changes of a folder, newest first. Each leads to its diff and its undo.
 * @param {{ address: Place & { change?: string }, moment?: Moment }} props
 */
export function Log({ address: { prefix = '', at, change }, moment }) {
  const paging = { rows: (/** @type {{ changes: Entry[] }} */ page) => page.changes, every: at ? undefined : 2000 };
  const { answer, rows, more } = usePages('/log', { prefix, at }, paging);
  const list = () => (rows.length === 0 ? html`<${Empty} title=${text.log.empty} />` : html`
    <ol class="log" aria-label=${text.log.title}>
      ${rows.map((/** @type {Entry} */ entry) => html`
        <li key=${entry.change}>
          <a href=${linkTo('browse', { prefix, view: 'log', change: entry.change })}><${Summary} entry=${entry} /></a>
        </li>`)}
      ${more && html`<li><${Button} onClick=${more}>${text.log.older}</></li>`}
    </ol>`);
  return html`
    <${Answered} of=${answer}>${list}</>
    ${change && html`<${Change} key=${change} number=${Number(change)} prefix=${prefix} moment=${moment} />`}`;
}

/**
 * Why a change was made, by whom and when, and how many keys it has touched.
 * @param {{ entry: Entry }} props
 */
function Summary({ entry }) {
  const counts = { created: entry.added, changed: entry.changed, deleted: entry.deleted };
  const kinds = /** @type {(keyof typeof counts)[]} */ (Object.keys(counts)).filter((kind) => counts[kind] > 0);
  const purpose = entry.undoes ? text.log.undoes(entry.undoes) : entry.reverts_to && text.log.reverts(entry.reverts_to);
  const facts = [entry.message && purpose, text.log.who(entry.by, entry.on_behalf_of)].filter(Boolean);
  return html`
    <div class="summary">
      <b>${entry.message || purpose || text.log.did(entry)}</b>
      <span class="counts">${kinds.map((kind) => html`
        <span class=${kind} role="img" aria-label=${`${format.number(counts[kind])} ${text.log.kinds[kind]}`}>
          ${signs[kind]}${format.number(counts[kind])}
        </span>`)}
      </span>
      <span class="quiet">
        ${facts.map((fact) => `${fact} · `)}<${When} time=${entry.stamp_ms}>${format.moment(entry.stamp_ms, true)}</>
      </span>
      <span class="quiet number">r${entry.change}</span>
    </div>`;
}

/** A dialog also reports its end when the address has closed it. */
const close = () => Object(here()).change && go({ change: undefined }, { soft: true });

/**
 * One change: its diff, and the button that undoes it. Both are about all of its keys, also outside of the folder,
 * unless somebody says otherwise.
 * @param {{ number: number, prefix: string, moment?: Moment }} props
 */
function Change({ number, prefix: folder, moment }) {
  const [isNarrowed, setNarrowed] = useState(false);
  const prefix = isNarrowed ? folder : '';
  const entry = useAnswer('/log', { prefix: folder, before: number + 1, limit: 1 }).data?.changes
    .find((/** @type {Entry} */ { change }) => change === number);
  const { answer, rows, more } = usePages('/diff', { prefix, change: number }, {
    rows: (/** @type {{ items: object[] }} */ page) => page.items,
  });
  const isInFolder = (/** @type {{ key: string }} */ { key }) => key.startsWith(folder);
  const seesAll = session.use()?.sees_all;
  const mayReachOut = folder !== '' && (more || !rows.every(isInFolder) || !seesAll);
  const items = () => html`
    <div class="plan-items">
      ${rows.map((/** @type {{ key: string }} */ item) => html`
        <${Item} key=${item.key} isDone isAlone=${rows.length === 1} item=${item} />`)}
      ${rows.length === 0 && html`<p class="quiet">${text.log.noDifference}</p>`}
      ${more && html`<p><${Button} onClick=${more}>${text.log.moreKeys}</></p>`}
    </div>`;
  return html`
    <${Dialog} wide title=${text.log.change(number)} onClose=${close}>
      <h2 tabindex="-1" autofocus>${text.log.change(number)}</h2>
      ${entry && html`<${Summary} entry=${entry} />`}
      <${Answered} of=${answer}>${items}</>
      ${(entry?.message || entry?.on_behalf_of) && html`<${Erase} change=${number} />`}
      ${(isNarrowed || mayReachOut) && html`
        <${CheckField} label=${text.log.only(brief(folder, 60))} name="narrowed" checked=${isNarrowed} onCheck=${setNarrowed} />`}
      <${UndoPlan} revisions=${String(number)} prefix=${prefix} moment=${moment} onClose=${close} />
    </>`;
}

/**
 * Lets an administrator erase the message of a change. That cannot be undone, so it takes a second press.
 * @param {{ change: number }} props
 */
function Erase({ change }) {
  const [isAsked, setAsked] = useState(false);
  const { run, isBusy, error } = useAction(() => remove('/log/message', { change }));
  return session.use()?.admin && html`
    <div class="tools">
      <${Button} kind=${isAsked ? 'danger' : undefined} disabled=${isBusy} onClick=${isAsked ? run : () => setAsked(true)}>
        ${isAsked ? text.log.eraseForGood : text.log.erase}
      </>
      ${error && html`<span class="refused" role="alert">${explained(error)}</span>`}
    </div>`;
}
