import { classes, html, useEffect, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { useAction } from '../parts/action.js';
import { Answered, Button, Choice, Empty, KeyName, When } from '../parts/basics.js';
import { Command, keyCommand } from '../parts/command.js';
import { Conflicts } from '../parts/conflicts.js';
import { CopyNotice, copyOf, EtcdPlan, momentWords } from '../parts/copy.js';
import { MessageField } from '../parts/form.js';
import { Gaps, Outage } from '../parts/gaps.js';
import { oldestOf } from '../parts/horizons.js';
import { tell, tellFailure } from '../parts/receipt.js';
import { stepTo } from '../parts/track.js';
import { Diff } from '../parts/value.js';

const page = 200;

/**
 * The life of one key. Its timeline and the slider are one thing: choosing a version moves both. Of a long life one
 * page is shown: the newest versions, or those up to the moment if that is further back.
 */
export function History({ address, moment }) {
  const { key = '', at } = address;
  const shown = at ? moment?.revision ?? Infinity : Infinity;
  const newest = useAnswer('/history', { key, limit: page }, { every: 3000 });
  const isFurther = Boolean(newest.data?.more) && shown < newest.data.events.at(-2).revision;
  const older = useAnswer(isFurther && '/history', { key, limit: page, before: shown + 1 });
  const answer = isFurther ? older : newest;
  const events = answer.data?.events ?? [];
  const now = newest.data?.events[0];
  const log = useAnswer(key && '/log', { key, at: isFurther ? `r${shown}` : undefined, limit: page }, { every: 3000 }).data;
  const messageOf = ({ revision }) => log?.changes.find((change) => change.revision === revision)?.message;
  const found = events.findIndex((event) => event.revision <= shown);
  const chosen = found < 0 ? events.length : found; // behind all if the key did not exist yet, or that is forgotten
  const oldest = oldestOf(moment, key);
  const placeOf = ({ revision }) => `r${Math.max(revision, oldest)}`; // older ones cannot be read
  const choose = (event) =>
    event && go({ at: event.revision === now.revision ? '' : placeOf(event) }, { soft: true });

  useEffect(() => { // scrolls the list alone, so that the comparison stays where it is
    const row = document.querySelector('.versions .chosen');
    const list = row?.parentElement;
    if (row) list.scrollTop = Math.min(row.offsetTop, Math.max(list.scrollTop, row.offsetTop + row.offsetHeight - list.clientHeight));
  }, [events[chosen]?.revision]);
  useEffect(() => {
    const press = (event) => {
      if (event.target.matches('input') || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key === 'j') choose(events[chosen + 1]);
      else if (event.key === 'k' && chosen === 0 && isFurther) stepTo('next', { key }, at);
      else if (event.key === 'k') choose(events[chosen - 1]);
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  });

  return html`
    <div class="title">
      <h1><a href=${linkTo('browse', { key })}><${KeyName} name=${key} /></a></h1>
      <span class="quiet">${newest.data?.more ? text.history.many(page) : text.history.changes(events.length)}</span>
    </div>
    <${CopyNotice} moment=${moment} prefix=${key} />
    <${Gaps} moment=${moment} prefix=${key} />
    <${Outage} moment=${moment} prefix=${key} />
    <${Answered} of=${answer}>${({ more }) => html`
      <div class="split">
        <ol class="versions" aria-label=${text.history.versions}>
          ${isFurther && html`
            <li><button type="button" onClick=${() => go({ at: '' })}>${text.history.newest}</button></li>`}
          ${events.map((event, index) => html`
            <li key=${event.revision}
                class=${classes(event.deleted && 'deletes', index === chosen && 'chosen', index < chosen && 'later')}>
              <button type="button" aria-pressed=${String(index === chosen)} onClick=${() => choose(event)}>
                <b>${whatHappened(event)}</b>
                ${messageOf(event) && html`<q>${messageOf(event)}</q>`}
                <span class="quiet"><${When} time=${event.stamp_ms}>${format.moment(event.stamp_ms)}</> · r${event.revision}</span>
                <span class="quiet number">${!event.deleted && format.bytes(event.value_bytes)}</span>
              </button>
            </li>`)}
          ${more && html`
            <li><button type="button" onClick=${() => choose(events.at(-1))}>${text.history.older}</button></li>`}
        </ol>
        ${events[chosen]
          ? html`
            <${Compared} moment=${moment} event=${events[chosen]} before=${events[chosen + 1]} now=${now} address=${address}
              place=${placeOf(events[chosen])} seen=${newest.data.at_revision} />`
          : html`<${Empty} title=${text.failures[shown < oldest ? 'REVISION_TRIMMED' : 404]} />`}
      </div>
      <${Conflicts} of=${key} />`}</>`;
}

function whatHappened({ deleted, version, ordinal, by }) {
  if (deleted) return text.history.did.deleted(by);
  if (version > 1) return text.history.did.changed(by);
  return (ordinal > 1 ? text.history.did.recreated : text.history.did.created)(by);
}

/**
 * The chosen version beside the one before, or beside the newest, which was so at the revision `seen`. At the moment
 * `place` the key had the chosen version.
 */
function Compared({ event, before, now, address, place, seen, moment }) {
  const [isInEtcd, setInEtcd] = useState(false);
  const [message, setMessage] = useState('');
  const { key, as = 'auto', with: other = 'before' } = address;
  const isNow = event.revision === now.revision;
  const sides = other === 'now' ? [event, now] : [before, event];
  const title = (side) => (side ? `${whatHappened(side)}, ${format.moment(side.stamp_ms)}` : text.value.none);

  const revert = useAction(async () => {
    const { change, left_alone: left } = await post('/revert', { key, at: place, unchanged_since: seen, message });
    setMessage('');
    go({ at: '' });
    tell({ message: left ? text.history.notReverted : text.history.reverted(change), undo: change, left });
  }, tellFailure);
  const inEtcd = address.at?.[0] === 'r' ? place : address.at || place; // Only the server can tell whether a time is in doubt.
  const command = isNow ? keyCommand('history', key) : keyCommand('revert', key, '--at-rev', place.slice(1));
  return html`
    <div class="compared">
      <div class="tools">
        <${Choice} label=${text.history.against} options=${text.history.choices} chosen=${other}
          onChoose=${(choice) => go({ with: choice === 'now' ? choice : '' }, { soft: true })} />
        <${Choice} label=${text.value.as} options=${text.value.types} chosen=${as}
          onChoose=${(type) => go({ as: type === 'auto' ? '' : type }, { soft: true })} />
        <${IfWritable} of=${{ key }}>
          ${!isNow && html`
            <${MessageField} isInline value=${message} onType=${setMessage} />
            <${Button} kind="past" icon="back" disabled=${revert.isBusy} onClick=${revert.run}>
              ${event.deleted ? text.history.deleteAgain : text.history.revert}
            </>`}
          ${!isNow && copyOf(moment, key)?.writes_back && html`<${Button} onClick=${() => setInEtcd(true)}>${text.etcd.open}</>`}
        </>
      </div>
      ${isInEtcd && html`
        <${EtcdPlan} question=${{ key, at: inEtcd }} line=${keyCommand('revert', key, ...momentWords(inEtcd), '--in-etcd')}
          moment=${moment} onClose=${() => setInEtcd(false)} onDone=${() => { setInEtcd(false); go({ at: '' }); }} />`}
      <${Diff} before=${sides[0]} after=${sides[1]} titles=${sides.map(title)} as=${as} />
      <${Command} line=${command} />
    </div>`;
}
