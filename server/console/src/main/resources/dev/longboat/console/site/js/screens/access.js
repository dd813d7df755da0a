import { classes, html, useState } from '../view.js';
import { remove, useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Button, Choice, Dialog, Empty, explained, When } from '../parts/basics.js';
import { Command, commandLine } from '../parts/command.js';
import { usePages } from '../parts/pages.js';
import { tell } from '../parts/receipt.js';
import { justBefore } from '../parts/track.js';

const week = 7 * 86_400_000;

/** Who may do what, and who did. */
export const Access = ({ address: { part = 'users', at }, moment }) => html`
  <div class="title"><h1>${text.screens.access}</h1></div>
  <div class="tools">
    <${Choice} label=${text.screens.access} options=${text.access.parts} chosen=${part}
      onChoose=${(name) => go({ part: name }, { soft: true })} />
  </div>
  ${part === 'audit' ? html`<${Audit} at=${at} moment=${moment} />` : html`<${People} part=${part} />`}`;

function People({ part }) {
  const answer = useAnswer('/access', {}, { every: 5000 });
  const [revoked, setRevoked] = useState();
  const Row = { users: User, roles: Role, tokens: Token }[part];
  return html`
    <${Answered} of=${answer}>${(people) => {
      if (people.users.length === 0) return html`<${Nobody} />`;
      if (people[part].length === 0) return html`<${Empty} title=${text.access.noTokens}>${text.access.noTokensHint}</>`;
      return html`
        <${Table} part=${part}>
          ${people[part].map((row) => html`<${Row} key=${row.id ?? row.name} row=${row} onRevoke=${setRevoked} />`)}
        </>
        ${part === 'tokens' && people.more && html`<p class="quiet">${text.browse.more}</p>`}`;
    }}</>
    ${revoked && html`<${Revoke} token=${revoked} onClose=${() => setRevoked(undefined)} />`}`;
}

const Nobody = () => html`
  <${Empty} title=${text.access.nobody}>
    <p>${text.access.nobodyHint}</p>
    <${Command} line=${commandLine('user', 'add', 'root', '--roles', 'root')} />
  </>`;

const Table = ({ part, children }) => html`
  <table>
    <thead><tr>${text.access.heads[part].map((head) => (head ? html`<th>${head}</th>` : html`<td />`))}</tr></thead>
    <tbody>${children}</tbody>
  </table>`;

const User = ({ row: user }) => html`
  <tr>
    <td><b>${user.name}</b></td>
    <td>${user.roles.join(', ')}</td>
    <td class="quiet">${user.has_password ? text.access.password : text.access.noPassword}</td>
  </tr>`;

const Role = ({ row: role }) => html`
  <tr>
    <td><b>${role.name}</b>${role.admin && html` <span class="badge">${text.access.admin}</span>`}</td>
    ${['read', 'write', 'admin'].map((right, column) => html`
      <td data-head=${text.access.heads.roles[column + 1]}>
        ${role.ranges.filter(({ may }) => may === right).map((range) => html`<span class="range">${keysOf(range)}</span>`)}
        ${right === 'write' && role.write_only?.map((range) => html`
          <span class="range">${keysOf(range)} (${text.access.writeOnly})</span>`)}
      </td>`)}
  </tr>`;

/** One key, all that begin alike, or those between two places. */
function keysOf({ key, prefix, from, to = '' }) {
  if (key !== undefined) return brief(key);
  return prefix === undefined ? `${brief(from)} … ${brief(to)}` : brief(prefix) || text.access.everything;
}

const Token = ({ row: token, onRevoke }) => html`
  <tr>
    <td class="mono">${token.id}</td>
    <td>${token.user}</td>
    <td>${token.note}</td>
    <td class="quiet"><${When} time=${token.made_ms} /></td>
    <td class=${token.ends_ms - Date.now() < week ? 'soon' : 'quiet'}>
      ${token.ends_ms === undefined ? text.access.never : html`<${When} time=${token.ends_ms} />`}
    </td>
    <td class="number"><${Button} kind="danger" onClick=${() => onRevoke(token)}>${text.access.revoke}</></td>
  </tr>`;

/** Asks first, because a token does not come back. */
function Revoke({ token: { id, user, note }, onClose }) {
  const [error, setError] = useState();
  const revoke = async () => {
    try {
      await remove('/access/token', { id });
      onClose();
      tell({ message: text.access.revoked(id) });
    } catch (failure) {
      setError(failure);
    }
  };
  return html`
    <${Dialog} title=${text.access.revoke} onClose=${onClose}>
      <h2>${text.access.ask(id)}</h2>
      <p>${text.access.askHint(user, note)}</p>
      <${Command} line=${commandLine('token', 'revoke', id)} />
      <footer>
        ${error && html`<p class="refused" role="alert">${explained(error)}</p>`}
        <${Button} onClick=${onClose}>${text.cancel}</>
        <${Button} kind="main" onClick=${revoke}>${text.access.revoke}</>
      </footer>
    </>`;
}

const eventsOf = (page) => page.events;
const olderThan = ({ next }) => next && { before: next };

/** What was done up to the moment that is looked at. */
function Audit({ at, moment }) {
  const pages = usePages('/audit', { at }, { rows: eventsOf, behind: olderThan, every: at ? undefined : 5000 });
  return html`<${Answered} of=${pages.answer}>${() => html`
    <${Table} part="audit">${pages.rows.map((event) => html`<${Event} event=${event} moment=${moment} />`)}</>
    ${pages.more && html`<div><${Button} onClick=${pages.more}>${text.access.older}</></div>`}`}</>`;
}

const Event = ({ event, moment }) => html`
  <tr>
    <td class="quiet"><${When} time=${event.stamp_ms}>${format.moment(event.stamp_ms, true)}</></td>
    <td><b>${event.by}</b></td>
    <td class=${classes('action', event.refused && 'refused')}>${text.access.actions[event.action]}</td>
    <td>
      ${event.prefix !== undefined && html`<span class="key">${brief(event.prefix) || '/'}</span>`}
      <span class="quiet"> ${event.keys ? text.count.keys(event.keys) : event.detail}</span>
    </td>
    <td class="quiet mono">${event.from}</td>
    <td class="number">${event.revision && html`
      <a href=${linkTo('browse', { prefix: event.prefix, at: justBefore(event, moment) })}>${text.overview.before}</a>`}
    </td>
  </tr>`;
