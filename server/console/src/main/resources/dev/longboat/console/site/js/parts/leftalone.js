import { html } from '../view.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';

/** The keys that an undo or a revert does not bring back, as the server counts and names them. */

/** @typedef {'changed' | 'lost' | 'leased' | 'expired'} Reason */
/** @typedef {Record<Reason, number> & { keys: { key: string, reason: Reason, by?: string, revision?: number }[] }} Left */

/** @type {Reason[]} */
const reasons = ['changed', 'lost', 'leased', 'expired'];

/**
 * A paragraph for each reason, with its count and its keys.
 * @param {{ left?: Left }} props
 */
export const LeftAlone = ({ left }) => left && html`
  <div class="left-alone" role="group" tabindex="0" aria-label=${text.undoing.leftAlone}>
    ${reasons.filter((reason) => left[reason] > 0).map((reason) => {
      const named = left.keys.filter((each) => each.reason === reason);
      const names = named.map(({ key, by, revision }) => brief(key, 60) + (revision ? ` (${text.undoing.later(by, revision)})` : ''));
      return html`
        <p key=${reason}>
          <b>${text.undoing.reasons[reason](left[reason])}</b> ${[...names, ...(left[reason] > named.length ? ['…'] : [])].join(', ')}
        </p>`;
    })}
  </div>`;
