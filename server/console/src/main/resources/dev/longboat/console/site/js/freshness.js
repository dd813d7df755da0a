import { Signal } from './signal.js';

/**
 * Whether what the page shows is current. Every answer and every stream reports here, so no screen deals with it: the
 * frame of the page shows why it is stale, and since when.
 */

/** @typedef {{ status?: number, reason?: string, message?: string }} Failure */
/** @typedef {{ error: Failure, since: number }} Lag `since` is when the data was last known to be current. */

/** @type {Map<object, Lag>} */
const lags = new Map();

/** Has a value while the page is stale: the most telling reason, and the age of the oldest data. */
export const staleness = new Signal(/** @type {Lag | undefined} */ (undefined));

/** The failure of what has not been answered yet. */
export const overdue = { reason: 'OVERDUE' };

/**
 * Notes that a source of data lags. Without a lag, the source is current again, or has left the page.
 * @param {object} source
 * @param {Lag} [lag]
 */
export function report(source, lag) {
  if (lag) lags.set(source, lag);
  else if (!lags.delete(source)) return;
  const all = [...lags.values()];
  const error = all.find((each) => each.error !== overdue)?.error ?? overdue;
  staleness.set(all.length > 0 ? { error, since: Math.min(...all.map(({ since }) => since)) } : undefined);
}

/** Whether a failure may end by itself, so that it is worth asking again. */
export const isPassing = (/** @type {Failure} */ { status = -1 }) => [0, 429, 503].includes(status);

/** Counts how often the caller or their rights have changed. Data is shown only in the epoch in which it was asked for. */
export const epoch = new Signal(0);

/** Takes all data off the page. Each source asks again, and gets what the caller may see now. */
export const dropData = () => epoch.set(epoch.value + 1);

/** Whether somebody can see the page. A hidden page asks nothing. */
export const visibility = new Signal(!document.hidden);
document.addEventListener('visibilitychange', () => visibility.set(!document.hidden));
