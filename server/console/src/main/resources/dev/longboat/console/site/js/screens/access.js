import { classes, html, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { brief } from '../bytes.js';
import { session } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { NewToken, Removal, Revocation, RoleDialog, SelectField, TokenDialog, UserDialog } from '../parts/accounts.js';
import { Answered, Button, Choice, Empty, ServerWords, Waiting, When } from '../parts/basics.js';
import { TextField } from '../parts/form.js';
import { usePages } from '../parts/pages.js';
import { SeeBefore } from '../parts/track.js';

const week = 7 * 86_400_000;
const words = text.accounts;

/** Who may do what, and who did. Users who are no administrators have only their own tokens and password here. */
export function Access({ address }) {
  const who = session.use();
  const parts = text.access.parts.filter(([name]) => who?.admin || name === 'tokens');
  const [part] = parts.find(([name]) => name === address.part) ?? parts[0];
  const shown = () => (part === 'audit' ? html`<${Audit} address=${address} />` : html`<${People} part=${part} who=${who} />`);
  return html`
    <div class="title"><h1>${text.screens.access}</h1></div>
    ${parts.length > 1 && html`
      <div class="tools">
        <${Choice} label=${text.screens.access} options=${parts} chosen=${part} onChoose=${(name) => go({ part: name }, { soft: true })} />
      </div>`}
    ${who ? shown() : html`<${Waiting} />`}`;
}

function People({ part, who }) {
  const answer = useAnswer(who.admin ? '/access' : '/access/token', {}, { every: 5000 });
  const [dialog, setDialog] = useState();
  const [made, setMade] = useState();
  const open = (View, props) => () => setDialog({ View, props });
  const Row = { users: User, roles: Role, tokens: Token }[part];
  const table = (found) => {
    const people = who.admin ? found : undefined;
    if (people?.users.length === 0 && part !== 'roles') {
      return html`
        <${Empty} title=${text.access.nobody}>
          <p>${text.access.nobodyHint}</p>
          <${Button} kind="main" icon="more" onClick=${open(UserDialog, { people })}>${words.firstUser}</>
        </>`;
    }
    const [label, add] = {
      users: [words.newUser, open(UserDialog, { people })],
      roles: [words.newRole, open(RoleDialog)],
      tokens: [words.newToken, who.user && open(TokenDialog, { people, own: who.user, onMade: setMade })],
    }[part];
    return html`
      <div class="tools">
        ${add && html`<${Button} kind="main" icon="more" onClick=${add}>${label}</>`}
        ${!people && html`<${Button} onClick=${open(UserDialog, { user: { name: who.user } })}>${words.ownPassword}</>`}
      </div>
      ${found[part].length === 0 ? html`<${Empty} title=${text.access.noTokens} />` : html`
        <${Table} part=${part}>${found[part].map((row) => html`<${Row} key=${row.id ?? row.name} ...${{ row, people, open }} />`)}</>`}
      ${part === 'tokens' && found.more && html`<p class="quiet">${text.browse.more}</p>`}`;
  };
  return html`
    <${Answered} of=${answer}>${table}</>
    ${dialog && html`<${dialog.View} ...${dialog.props} onClose=${() => setDialog(undefined)} />`}
    ${made && !dialog && html`<${NewToken} made=${made} onClose=${() => setMade(undefined)} />`}`;
}

const Table = ({ part, children }) => html`
  <table>
    <thead><tr>${text.access.heads[part].map((head) => (head ? html`<th>${head}</th>` : html`<td />`))}</tr></thead>
    <tbody>${children}</tbody>
  </table>`;

const Actions = ({ name, onChange, onRemove }) => html`
  <td class="number actions">
    ${onChange && html`<${Button} label=${`${words.change} ${name}`} onClick=${onChange}>${words.change}</>`}
    ${onRemove && html`<${Button} kind="danger" label=${`${words.remove} ${name}`} onClick=${onRemove}>${words.remove}</>`}
  </td>`;

const canLead = (user) => user.has_password && user.roles.includes('root');

/** The last administrator who can sign in cannot be removed. */
const User = ({ row: user, people, open }) => html`
  <tr>
    <td><b>${user.name}</b></td>
    <td>${user.roles.join(', ')}</td>
    <td class="quiet">${user.has_password ? text.access.password : text.access.noPassword}</td>
    <${Actions} name=${user.name} onChange=${open(UserDialog, { user, people })}
      onRemove=${(!canLead(user) || people.users.filter(canLead).length > 1) && open(Removal, { kind: 'user', name: user.name })} />
  </tr>`;

const Role = ({ row: role, open }) => html`
  <tr>
    <td><b>${role.name}</b>${role.admin && html` <span class="badge">${text.access.admin}</span>`}</td>
    ${['read', 'write', 'admin'].map((right, column) => html`
      <td data-head=${text.access.heads.roles[column + 1]}>
        ${role.ranges.filter(({ may }) => may === right).map((range) => html`<span class="range">${keysOf(range)}</span>`)}
        ${right === 'write' && role.write_only?.map((range) => html`
          <span class="range">${keysOf(range)} (${text.access.writeOnly})</span>`)}
      </td>`)}
    ${role.name === 'root' ? html`<td />` : html`
      <${Actions} name=${role.name} onChange=${open(RoleDialog, { role })} onRemove=${open(Removal, { kind: 'role', name: role.name })} />`}
  </tr>`;

/** One key, all that begin alike, or those between two places. */
function keysOf({ key, prefix, from, to = '' }) {
  if (key !== undefined) return brief(key);
  return prefix === undefined ? `${brief(from)} … ${brief(to)}` : brief(prefix) || text.access.everything;
}

function Token({ row: token, people, open }) {
  const [, , , made, used, ends] = text.access.heads.tokens;
  return html`
    <tr>
      <td class="mono">${people ? html`<a href=${linkTo('access', { part: 'audit', search: token.id })}>${token.id}</a>` : token.id}</td>
      <td>${token.user}</td>
      <td>${token.note?.replace(/^login from (.*)/, (all, place) => words.loginFrom(place))}</td>
      <td class="quiet" data-head=${made}><${When} time=${token.made_ms} /></td>
      <td class="quiet used" data-head=${used}>${token.used_ms ? html`<${When} time=${token.used_ms} />` : words.unused}</td>
      <td class=${token.ends_ms - Date.now() < week ? 'soon' : 'quiet'} data-head=${ends}>
        ${token.ends_ms === undefined ? text.access.never : html`<${When} time=${token.ends_ms} />`}
      </td>
      <td class="number"><${Button} kind="danger" onClick=${open(Revocation, { token })}>${text.access.revoke}</></td>
    </tr>`;
}

const eventsOf = (page) => page.events;
const olderThan = ({ next }) => next && { before: next };

/** What was done up to the moment that is looked at. */
function Audit({ address: { at, by = '', action = '', search = '' } }) {
  const pages = usePages('/audit', { at, by, action, search }, { rows: eventsOf, behind: olderThan, every: at ? undefined : 5000 });
  const filter = (name) => (value) => go({ [name]: value }, { soft: true });
  const [, who, what] = text.access.heads.audit;
  const table = () => (pages.rows.length === 0 && !pages.more ? html`<${Empty} title=${words.noEvents} />` : html`
    <${Table} part="audit">${pages.rows.map((event) => html`<${Event} event=${event} />`)}</>
    ${pages.more && html`<div><${Button} onClick=${pages.more}>${text.access.older}</></div>`}`);
  return html`
    <div class="fields filters" role="search">
      <${TextField} label=${who} name="by" value=${by} onType=${filter('by')} />
      <${SelectField} label=${what} name="action" value=${action} onChoose=${filter('action')}
        options=${[['', words.anyAction], ...Object.entries(text.access.actions)]} />
      <${TextField} label=${words.contains} type="search" name="search" value=${search} onType=${filter('search')} />
    </div>
    <${Answered} of=${pages.answer}>${table}</>`;
}

const Event = ({ event }) => html`
  <tr>
    <td class="quiet"><${When} time=${event.stamp_ms}>${format.moment(event.stamp_ms, true)}</></td>
    <td><b>${event.by}</b></td>
    <td class=${classes('action', event.refused && 'refused')}>${text.access.actions[event.action] ?? event.action}</td>
    <td class="detail">
      ${event.prefix !== undefined && html`<span class="key">${brief(event.prefix) || '/'}</span> `}
      ${event.keys ? text.count.keys(event.keys) : html`<${ServerWords} of=${event.detail} />`}
    </td>
    <td class="quiet mono">${event.from}</td>
    <td class="number">${event.revision && html`
      <${SeeBefore} change=${event} />`}
    </td>
  </tr>`;
