import { html } from '../view.js';
import { text } from '../strings.js';
import * as format from '../format.js';

/** @typedef {{ prefix: string, after: number, until?: number, from_ms: number, to_ms: number }} Gap */

const namedMax = 3;

/**
 * Names the outage of a live copy in which the time that is looked at lies, unless it has left a gap.
 *
 * @param {{ moment?: { gaps?: Gap[], outage?: Gap }, prefix?: string }} props
 */
export function Outage({ moment, prefix = '' }) {
  const outage = moment?.outage;
  /** @param {Gap} gap */
  const isSame = (gap) => outage && gap.after < (outage.until ?? Infinity) && outage.after < (gap.until ?? Infinity);
  return outage && (prefix.startsWith(outage.prefix) || outage.prefix.startsWith(prefix)) && !moment.gaps?.some(isSame) && html`
    <p class="notice copy-outage">${text.time.outage(format.moment(outage.from_ms, true), format.moment(outage.to_ms, true))}</p>`;
}

/**
 * Names the gaps of a live copy that concern the keys with a prefix, and end after the revision `after`. With the
 * address's `at`, only those that had begun by then.
 *
 * @param {{ moment?: { gaps?: Gap[] }, prefix?: string, after?: number, at?: string }} props
 */
export function Gaps({ moment, prefix = '', after = 0, at = '' }) {
  /** @param {Gap} gap */
  const hasBegun = (gap) => !at || gap.after <= after || (at[0] !== 'r' && Date.parse(at) > gap.from_ms);
  return (moment?.gaps ?? [])
    .filter((gap) => prefix.startsWith(gap.prefix) || gap.prefix.startsWith(prefix))
    .filter((gap) => after < (gap.until ?? Infinity) && hasBegun(gap))
    .slice(0, namedMax)
    .map((gap) => html`
      <p class="notice copy-gap">${text.time.gap(format.moment(gap.from_ms, true), format.moment(gap.to_ms, true))}</p>`);
}
