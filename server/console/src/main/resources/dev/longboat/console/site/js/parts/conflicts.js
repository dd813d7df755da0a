import { html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Button, KeyName, When } from './basics.js';
import { useAction } from './action.js';
import { MessageField } from './form.js';
import { tell, tellFailure } from './receipt.js';
import { preview } from './value.js';

/** What sites wrote without knowing of each other: to the key `of`, or to any. Nothing is shown if there is none. */
export function Conflicts({ of }) {
  const answer = useAnswer('/conflicts', { key: of }, { every: 3000 });
  const isShown = answer.isCurrent && (answer.error ? of === undefined : answer.data.conflicts.length > 0);
  const words = text.conflicts;
  return isShown && html`
    <section class="conflicts">
      <h2>${words.title}</h2>
      <${Answered} of=${answer}>${({ conflicts, more }) => html`
        <p class="quiet">${words.hint} ${more && words.more}</p>
        <table>
          <thead><tr>
            ${of === undefined && html`<th>${words.key}</th>`}
            <th>${words.won}</th><th>${words.lost}</th><td />
          </tr></thead>
          <tbody>${conflicts.flatMap(({ key, ordinal, replaced, rivals: [winner, ...losers] }) => losers.map((loser) => html`
            <tr>
              ${of === undefined && html`
                <td><a href=${linkTo('history', { key, at: '' })}><${KeyName} name=${key} /></a></td>`}
              <${Rival} rival=${winner} head=${words.won} isReplaced=${replaced} />
              <${Rival} rival=${loser} head=${words.lost} />
              <td class="action number">
                <${IfWritable} of=${{ key }}><${BringBack} of=${key} rival=${loser} ordinal=${ordinal} /></>
              </td>
            </tr>`))}
          </tbody>
        </table>`}</>
    </section>`;
}

const Rival = ({ rival, head, isReplaced }) => html`
  <td class="rival" data-head=${head}>
    <span class="preview">${preview(rival)}</span>
    <div class="quiet">
      ${rival.by ?? rival.site} · <${When} time=${rival.stamp_ms}>${format.moment(rival.stamp_ms, true)}</>
      ${isReplaced && ` · ${text.conflicts.replaced}`}
    </div>
  </td>`;

function BringBack({ of: key, rival: { site, stamp_ms }, ordinal }) {
  const [message, setMessage] = useState('');
  const { run, isBusy } = useAction(async () => {
    const { revision } = await post('/conflicts/bring-back', { key, site, ordinal, stamp_ms, message });
    go({ at: '' }, { soft: true });
    tell({ message: text.conflicts.broughtBack(site), undo: revision });
  }, tellFailure);
  return html`
    <div class="tools">
      <${MessageField} isInline value=${message} onType=${setMessage} />
      <${Button} icon="back" disabled=${isBusy} onClick=${run}>${text.conflicts.bringBack}</>
    </div>`;
}
