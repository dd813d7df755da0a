import { html, useState } from '../view.js';
import { post, put, remove } from '../api.js';
import { text } from '../strings.js';
import { Asking } from './asking.js';
import { Button, Dialog } from './basics.js';
import { Command, commandLine } from './command.js';
import { CheckField, TextField } from './form.js';
import { tell } from './receipt.js';

/** The dialogs that make, change and remove users, roles and tokens. */

/** @typedef {import('../session.js').Grant & { all?: boolean }} Grant */
/** @typedef {{ name: string, roles: string[] }} User */
/** @typedef {{ name: string, ranges: Grant[] }} Role */
/** @typedef {{ users: User[], roles: Role[] }} People */

const words = text.accounts;

/** Makes a user or a role. The only conflict that this can meet is one of names. */
const add = (/** @type {string} */ path, /** @type {object} */ body) =>
  post(path, body).catch((error) => Promise.reject(error.status === 409 ? { reason: 'NAME_TAKEN' } : error));

/** @param {{ label: string, name: string, value: string, options: string[][], onChoose: (value: string) => void }} props */
export const SelectField = ({ label, options, onChoose, ...rest }) => html`
  <label class="field">${label}
    <select ...${rest} onChange=${(/** @type {{ currentTarget: HTMLSelectElement }} */ event) => onChoose(event.currentTarget.value)}>
      ${options.map(([value, name = value]) => html`<option value=${value}>${name}</option>`)}
    </select>
  </label>`;

/**
 * Makes a user, or changes the one that is given. Without `people`, users change their own password.
 * @param {{ user?: User, people?: People, onClose: () => void }} props
 */
export function UserDialog({ user, people, onClose }) {
  const isFirst = people?.users.length === 0;
  const [name, setName] = useState(user?.name ?? (isFirst ? 'root' : ''));
  const [password, setPassword] = useState('');
  const [repeated, setRepeated] = useState('');
  /** @type {[string[], (roles: string[]) => void]} */
  const [roles, setRoles] = useState(user?.roles ?? (isFirst ? ['root'] : []));
  const save = async () => {
    if (password !== repeated) throw { reason: 'PASSWORDS_DIFFER' };
    const body = { name, password: password || undefined, ...(people && { roles, if_roles: user?.roles }) };
    await (user ? put : add)('/access/user', body);
    tell({ message: words.saved(name) });
  };
  const secret = { type: 'password', autocomplete: 'new-password', required: isFirst || !people };
  return html`
    <${Asking} title=${user ? words.changeUser(name) : words.newUser} label=${user ? text.value.save : text.create.act} act=${save} onClose=${onClose}>
      ${isFirst && html`<p>${words.firstHint}</p>`}
      ${!user && html`<${TextField} label=${text.login.name} name="user" value=${name} onType=${setName} required />`}
      <div class="fields">
        <${TextField} label=${user ? words.newPassword : text.login.password} name="secret" value=${password} onType=${setPassword} ...${secret} />
        <${TextField} label=${words.repeat} name="repeated" value=${repeated} onType=${setRepeated} ...${secret} />
      </div>
      ${!isFirst && html`<p class="quiet">${user ? words.newPasswordHint : words.noPasswordHint}</p>`}
      ${people && !isFirst && html`
        <fieldset>
          <legend>${words.roles}</legend>
          ${people.roles.map(({ name: role }) => html`
            <${CheckField} key=${role} label=${role} name=${`role-${role}`} checked=${roles.includes(role)}
              onCheck=${(/** @type {boolean} */ has) => setRoles(has ? [...roles, role] : roles.filter((other) => other !== role))} />`)}
        </fieldset>`}
    </>`;
}

/** The grant of each kind, before anything is typed. */
const blank = { prefix: { prefix: '' }, key: { key: '' }, all: { all: true }, from: { from: '' } };
const kindOf = (/** @type {Grant} */ grant) => ['all', 'key', 'from'].find((kind) => kind in grant) ?? 'prefix';

/** @param {{ grant: Grant, onChange: (grant?: Grant) => void }} props */
function GrantFields({ grant, onChange }) {
  const kind = kindOf(grant);
  /** @param {'prefix' | 'key' | 'from' | 'to'} name */
  const field = (name) => html`
    <${TextField} label=${words.places[name]} name=${name} value=${grant[name] ?? ''} required=${name === 'prefix' || name === 'key'}
      onType=${(/** @type {string} */ typed) => onChange({ ...grant, [name]: name === 'to' ? typed || undefined : typed })} />`;
  return html`
    <div class="grant">
      <div class="fields">
        <${SelectField} label=${words.may} name="may" value=${grant.may} options=${Object.entries(words.rights)}
          onChoose=${(/** @type {string} */ may) => onChange({ ...grant, may })} />
        <${SelectField} label=${words.on} name="kind" value=${kind} options=${Object.entries(words.kinds)}
          onChoose=${(/** @type {keyof typeof blank} */ other) => onChange({ may: grant.may, ...blank[other] })} />
        ${kind === 'prefix' && field('prefix')}${kind === 'key' && field('key')}${kind === 'from' && [field('from'), field('to')]}
      </div>
      <${Button} kind="plain" icon="close" label=${words.dropGrant} onClick=${() => onChange(undefined)} />
    </div>`;
}

/**
 * Makes a role, or changes the one that is given.
 * @param {{ role?: Role, onClose: () => void }} props
 */
export function RoleDialog({ role, onClose }) {
  const fresh = { may: 'read', prefix: '' };
  const [name, setName] = useState(role?.name ?? '');
  /** @type {[Grant[], (ranges: Grant[]) => void]} */
  const [ranges, setRanges] = useState(role?.ranges ?? [fresh]);
  const save = async () => {
    await (role ? put : add)('/access/role', { name, ranges, if_ranges: role?.ranges });
    tell({ message: words.saved(name) });
  };
  return html`
    <${Asking} title=${role ? words.changeRole(name) : words.newRole} label=${role ? text.value.save : text.create.act} act=${save} onClose=${onClose}>
      ${!role && html`<${TextField} label=${text.login.name} name="role" value=${name} onType=${setName} required />`}
      ${ranges.map((grant, index) => html`
        <${GrantFields} grant=${grant}
          onChange=${(/** @type {Grant | undefined} */ next) => setRanges(next ? ranges.with(index, next) : ranges.toSpliced(index, 1))} />`)}
      <div><${Button} icon="more" onClick=${() => setRanges([...ranges, fresh])}>${words.addGrant}</></div>
    </>`;
}

/**
 * Makes a token for the user `own`, or for one of `people`.
 * @param {{ own: string, people?: People, onMade: (token: object) => void, onClose: () => void }} props
 */
export function TokenDialog({ own, people, onMade, onClose }) {
  const [user, setUser] = useState(own);
  const [note, setNote] = useState('');
  const [ttl, setTtl] = useState('90d');
  const make = async () => onMade(await post('/access/token', { user, note, ttl: ttl || undefined }));
  return html`
    <${Asking} title=${words.newToken} label=${text.create.act} act=${make} onClose=${onClose}>
      ${people && html`
        <${SelectField} label=${words.user} name="user" value=${user} options=${people.users.map(({ name }) => [name])} onChoose=${setUser} />`}
      <${TextField} label=${words.note} name="note" value=${note} onType=${setNote} />
      <${SelectField} label=${words.goodFor} name="ttl" value=${ttl} options=${words.lifetimes} onChoose=${setTtl} />
    </>`;
}

/** @param {{ made: { token: string, user: string }, onClose: () => void }} props */
export const NewToken = ({ made, onClose }) => html`
  <${Dialog} isSticky title=${words.tokenOf(made.user)} onClose=${onClose}>
    <h2>${words.tokenOf(made.user)}</h2>
    <p>${words.tokenHint}</p>
    <${Command} line=${made.token} label=${words.copyToken} />
    <footer><${Button} kind="main" onClick=${onClose}>${text.close}</></footer>
  </>`;

/**
 * Asks first, because users and roles have no undo.
 * @param {{ kind: 'user' | 'role', name: string, onClose: () => void }} props
 */
export function Removal({ kind, name, onClose }) {
  const act = async () => {
    await remove(`/access/${kind}`, { name });
    tell({ message: words.removed(name) });
  };
  return html`
    <${Asking} title=${words.askRemove[kind](name)} label=${words.remove} line=${commandLine(kind, 'remove', name)} act=${act} onClose=${onClose}>
      <p>${words.removeHint[kind]}</p>
    </>`;
}

/** @param {{ token: { id: string, user: string, note?: string }, onClose: () => void }} props */
export function Revocation({ token: { id, user, note }, onClose }) {
  const act = async () => {
    await remove('/access/token', { id });
    tell({ message: text.access.revoked(id) });
  };
  return html`
    <${Asking} title=${text.access.ask(id)} label=${text.access.revoke} line=${commandLine('token', 'revoke', id)} act=${act} onClose=${onClose}>
      <p>${text.access.askHint(user, note)}</p>
    </>`;
}
