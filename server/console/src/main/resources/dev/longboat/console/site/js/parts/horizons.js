import { html } from '../view.js';
import { useAnswer } from '../api.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import * as format from '../format.js';

/** @typedef {{ prefix: string, age_ms?: number, oldest: number }} Horizon */
/** @typedef {{ revision: number, oldest: number, horizons?: Horizon[] }} Moment */

const units = Object.entries({ d: 86_400_000, h: 3_600_000, m: 60_000 });

/** An age as the server's option takes it. */
function ageOf(/** @type {number} */ millis) {
  const [unit, size] = units.find(([, each]) => millis % each === 0) ?? ['s', 1000];
  return `${millis / size}${unit}`;
}

/** The oldest revision at which a key can be read. */
export const oldestOf = (/** @type {Moment | undefined} */ moment, /** @type {string} */ key) =>
  (moment?.horizons ?? [])
    .filter(({ prefix }) => key.startsWith(prefix))
    .reduce((highest, { oldest }) => Math.max(highest, oldest), moment?.oldest ?? 1);

/** What lbclient needs to leave out the same prefixes as an answer. */
export const skipWords = (/** @type {{ left_out?: object[] } | undefined} */ answer) =>
  (answer?.left_out ? ['--skip-forgotten'] : []);

/**
 * Names the prefixes whose history does not reach back to a moment.
 * @param {{ prefixes?: { prefix: string }[], isPlan?: boolean }} props
 */
export const LeftOut = ({ prefixes = [], isPlan }) => prefixes.length > 0 && html`
  <p class="notice left-out">
    ${text.horizons.leftOut(prefixes.map(({ prefix }) => brief(prefix, 60)).join(', '))} ${isPlan && text.horizons.inPart}
  </p>`;

/**
 * Names those of the moment that is looked at.
 * @param {{ moment?: Moment }} props
 */
export const Forgotten = ({ moment }) =>
  html`<${LeftOut} prefixes=${moment?.horizons?.filter(({ oldest }) => moment.revision < oldest)} />`;

/**
 * Lists each rule with its horizon, and says which rules wait.
 * @param {{ moment?: Moment, waits?: { prefix: string, compacted: number, until_ms: number }[] }} props
 */
export const Horizons = ({ moment, waits = [] }) => moment?.horizons && html`
  <section class="horizons">
    <h2>${text.horizons.title}</h2>
    <table>
      <thead><tr>${text.horizons.heads.map((/** @type {string} */ head) => html`<th>${head}</th>`)}</tr></thead>
      <tbody>${moment.horizons.map((horizon) => html`<${Row} key=${horizon.prefix} ...${horizon} />`)}</tbody>
    </table>
    ${waits.map(({ prefix, compacted, until_ms: until }) => html`
      <p class="notice" key=${prefix}>${text.horizons.waits(brief(prefix, 60), compacted, format.moment(until, true))}</p>`)}
  </section>`;

/** @param {Horizon} props */
function Row({ prefix, age_ms: age, oldest }) {
  const stamp = useAnswer('/moment', { at: `r${oldest}` }).data?.stamp_ms;
  return html`
    <tr>
      <td class="mono">${brief(prefix, 60)}</td>
      <td>${age ? ageOf(age) : text.horizons.removed}</td>
      <td>${text.time.revision(oldest)} <span class="quiet">${stamp && format.moment(stamp, true)}</span></td>
    </tr>`;
}
