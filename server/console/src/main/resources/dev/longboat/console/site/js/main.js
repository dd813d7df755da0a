import { classes, html, render, useEffect, useErrorBoundary, useRef, useState } from './view.js';
import { guest, login, useAnswer } from './api.js';
import { go, linkTo, useAddress } from './address.js';
import { staleness } from './freshness.js';
import { walkRows } from './rows.js';
import { session as known, useSession } from './session.js';
import { text } from './strings.js';
import { Button, Dialog, Failed } from './parts/basics.js';
import { NewKey } from './parts/create.js';
import { Export } from './parts/exporting.js';
import { Forgotten } from './parts/horizons.js';
import { Import } from './parts/importing.js';
import { Menu } from './parts/menu.js';
import { Palette } from './parts/palette.js';
import { Receipt } from './parts/receipt.js';
import { Restore } from './parts/restore.js';
import { Revert } from './parts/revert.js';
import { Stale } from './parts/stale.js';
import { TimeBar } from './parts/timebar.js';
import { Undo } from './parts/undo.js';
import { Access } from './screens/access.js';
import { Browse } from './screens/browse.js';
import { Cluster } from './screens/cluster.js';
import { startOver } from './screens/editor.js';
import { History } from './screens/history.js';
import { Kubernetes } from './screens/kubernetes.js';
import { Login } from './screens/login.js';
import { Overview } from './screens/overview.js';
import { Settings } from './screens/settings.js';
import { Slow } from './screens/slow.js';
import { Storage } from './screens/storage.js';
import { Watch } from './screens/watch.js';

const seesAll = (who) => who.sees_all;

/** The screens; those that follow the slider, or are not for everybody, say so. The menu has them in this order. */
const screens = {
  overview: { view: Overview, follows: true },
  kubernetes: { view: Kubernetes, within: 'overview' },
  browse: { view: Browse, follows: true },
  history: { view: History, follows: true, within: 'browse' },
  watch: { view: Watch, follows: true },
  cluster: { view: Cluster },
  storage: { view: Storage, isFor: seesAll },
  slow: { view: Slow, isFor: seesAll },
  access: { view: Access, follows: 'audit', isFor: (who) => who.admin || (who.user && who.user !== guest) },
  settings: { view: Settings, isFor: seesAll },
};
const menuOf = (who) => Object.keys(screens).filter((name) => !screens[name].within && (!screens[name].isFor || (who && screens[name].isFor(who))));

function Console() {
  const address = useAddress();
  const name = Object.hasOwn(screens, address.screen) ? address.screen : 'overview';
  const { view: Screen, follows: following, within } = screens[name];
  const follows = following === true || (following && following === address.part); // the whole screen, or one part
  const answer = useAnswer('/moment', { at: address.at }, { every: 2000 });
  const error = unreadable(answer);
  const moment = error ? undefined : answer.data;
  const session = useSession();
  const menu = menuOf(session);
  const person = useRef();
  const user = session?.user === guest ? undefined : session?.user;
  if (person.current && user && person.current !== user) startOver(); // signed in on another page
  else person.current = user ?? person.current;
  const isStale = Boolean(staleness.use());
  const isUnknown = login.useShut();
  const [overlay, setOverlay] = useState();
  const close = () => setOverlay(undefined);

  useEffect(() => {
    document.title = `${text.screens[name]} · Longboat`;
    if (document.activeElement !== document.body) document.getElementById('main')?.focus();
    close();
  }, [name]);
  useEffect(() => listenForKeys(setOverlay), []);

  const scope = address.key ? { key: address.key } : { prefix: address.prefix };
  const folder = name === 'browse' && !address.key ? address.prefix ?? '' : undefined;
  const isPartial = session?.sees_all === false;
  return html`
    <div class=${classes('console', address.at && 'in-past', isStale && 'is-stale', overlay === 'menu' && 'menu-open')}>
      <${Menu} screens=${menu} current=${within ?? name} ...${{ session, overlay, setOverlay }} />
      <${Guarded} address=${address}><${TimeBar} ...${{ address, moment, isPartial, scope, follows, folder }} /></>
      <${Stale} />
      <main id="main" tabindex="-1" class=${error ? undefined : name}>
        ${address.at && follows && html`<${Forgotten} moment=${moment} />`}
        ${error ? html`<${Unreadable} error=${error} at=${address.at} />` : html`
          <${Guarded} address=${address} instead=${html`<${Broken} />`}><${Screen} address=${address} moment=${moment} /></>`}
      </main>
      <${Receipt} screen=${name} />
      ${address.dialog === 'new' && !address.at && html`<${NewKey} address=${address} moment=${moment} />`}
      ${address.dialog === 'import' && !address.at && html`<${Import} address=${address} moment=${moment} />`}
      ${address.dialog === 'export' && !error && html`<${Export} address=${address} />`}
      ${address.dialog === 'undo' && !address.at && html`<${Undo} address=${address} moment=${moment} />`}
      ${address.dialog === 'restore' && !error && html`<${Restore} address=${address} />`}
      ${address.revert && address.at && !error && html`<${Revert} address=${address} />`}
      ${overlay === 'palette' && html`<${Palette} address=${address} screens=${menu} onClose=${close} />`}
      ${overlay === 'keys' && html`<${Shortcuts} onClose=${close} />`}
      ${isUnknown && html`<${Login} user=${session?.user} before=${person.current} />`}
    </div>`;
}

/** Why the moment itself cannot be read. After other failures, the screens stay as they are. */
const unreadable = ({ error }) => ([400, 403].includes(error?.status) ? error : undefined);

/** For a moment that cannot be read. If the store has forgotten it, the oldest that it knows is offered. */
function Unreadable({ error, at }) {
  const oldest = useAnswer(error.reason === 'REVISION_TRIMMED' && '/moment').data?.oldest;
  return html`
    <${Failed} error=${error} isScreen>
      ${oldest && html`<${Button} onClick=${() => go({ at: `r${oldest}` })}>${text.time.oldest}</>`}
      ${at && html`<${Button} onClick=${() => go({ at: '' })}>${text.time.leave}</>`}
    </>`;
}

/** If its children cannot be drawn for an address, such as a link that was cut short, the rest of the page stays. */
function Guarded({ address, instead, children }) {
  const [error, reset] = useErrorBoundary((failure) => console.warn(failure));
  useEffect(() => error && reset(), [address]);
  return error ? instead : children;
}

const Broken = () => html`
  <${Failed} error=${{ reason: 'LINK_BROKEN' }} isScreen><a class="button" href="#/overview">${text.screens.overview}</a></>`;

const Shortcuts = ({ onClose }) => html`
  <${Dialog} title=${text.keys.title} onClose=${onClose}>
    <h2>${text.keys.title}</h2>
    <dl class="facts">${text.keys.list.map(([key, meaning]) => html`<dt><kbd>${key}</kbd></dt><dd>${meaning}</dd>`)}</dl>
  </>`;

/** Keys that work everywhere but in fields. */
function listenForKeys(setOverlay) {
  const press = (event) => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    const isBelow = Boolean(document.querySelector('dialog[open]'));
    const screen = menuOf(known.value)[event.key - 1];
    let act;
    if ((event.ctrlKey || event.metaKey) && event.key === 'k') act = () => isBelow || setOverlay('palette');
    else if (hasModifier || isBelow || event.target.matches('input, textarea, select')) return;
    else if (screen) act = () => { location.hash = linkTo(screen); };
    else {
      act = {
        Escape: () => go({ at: '' }),
        t: () => document.getElementById('moment').focus(),
        '/': () => document.querySelector('input[type=search]')?.focus(),
        '?': () => setOverlay('keys'),
      }[event.key];
    }
    if (!act) return;
    event.preventDefault();
    act();
  };
  addEventListener('keydown', press);
  return () => removeEventListener('keydown', press);
}

addEventListener('keydown', walkRows);
render(html`<${Console} />`, document.body);
