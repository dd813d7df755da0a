import { fromAddress, toAddress } from './bytes.js';
import { Signal } from './signal.js';

/**
 * The one state of the console is its address: #/browse?at=2026-12-16T14:03:00Z&prefix=config/
 * It stands behind the '#', which browsers do not send: keys stay out of the logs of proxies.
 */

const address = new Signal(read());
let writing;

function read() {
  const [path, query = ''] = location.hash.slice(2).split('?');
  const parts = query.split('&').map((part) => part.split('='));
  return {
    screen: path || 'overview',
    ...Object.fromEntries(parts.filter(([, value]) => value).map(([name, value]) => [name, fromAddress(value)])),
  };
}

function addressOf({ screen, ...rest }) {
  const query = Object.entries(rest)
    .filter(([, value]) => value !== undefined && value !== '' && value !== false)
    .map(([name, value]) => `${name}=${toAddress(String(value))}`);
  return `#/${screen}${query.length ? `?${query.join('&')}` : ''}`;
}

/** A link within the console keeps the moment that is looked at. */
export const linkTo = (screen, more = {}) => addressOf({ screen, at: here().at, span: here().span, ...more });

/** The address as it is now. After each change it is another object. */
export const here = () => address.value;

/** Changes parts of the address; `soft` leaves no step in the history, for a slider that moves. */
export function go(changes, { soft = false } = {}) {
  address.set({ ...here(), ...changes });
  clearTimeout(writing);
  const write = () => history[soft ? 'replaceState' : 'pushState'](null, '', addressOf(here()));
  if (soft)
    writing = setTimeout(write, 200); // browsers refuse hundreds of steps a minute
  else write();
}

addEventListener('hashchange', () => {
  clearTimeout(writing);
  address.set(read());
});

export const useAddress = () => address.use();
