import { classes, html } from '../view.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { ServerWords } from './basics.js';

const tones = { in_step: 'well', out_of_reach: 'ill' };

/** How this site is in step with the others, and who on their topic is ignored. */
export const Sites = ({ site, title }) => html`
  <section class="sites">
    <h2>${title}</h2>
    ${site.broker && html`<p class="quiet">${text.sites.hint} <span class="mono">${site.broker}</span></p>`}
    ${(hasReason(site) || hasRemarks(site)) && html`<div class="trouble"><${ServerWords} of=${site.verdict} /></div>`}
    ${site.others.length > 0 && html`
      <table>
        <thead><tr>
          <th>${text.sites.site}</th><th>${text.sites.state}</th>
          <th class="number">${text.sites.waiting}</th><th class="number">${text.sites.behind}</th>
          <th>${text.sites.shares}</th><th>${text.sites.heard}</th>
        </tr></thead>
        <tbody>${site.others.map((other) => html`<${Other} key=${other.name} other=${other} />`)}</tbody>
      </table>`}
    ${site.strangers.map(({ name, why }) => html`
      <div class="trouble">${text.sites.stranger(name)} <${ServerWords} of=${why} /></div>`)}
  </section>`;

const named = ({ others }, wanted) => others.filter(({ state }) => state === wanted).map(({ name }) => name).join(', ');

/** Whether only the server can say what is wrong: with the broker, or with its store. */
const hasReason = (site) => site.health === 'cut_off' || (site.health === 'degraded' && !named(site, 'out_of_reach'));

/** Whether the server says more than one sentence: of updates that are left out, of a clock, of a site that is deaf. */
const hasRemarks = (site) => site.verdict.includes('. ');

/** How the site is, in one sentence. */
export const siteVerdict = (site) => `${text.sites.title(site.name)} ${verdict(site)}`;

function verdict(site) {
  const { verdicts } = text.sites;
  if (hasReason(site) || site.health === 'elsewhere') return verdicts[site.health]();
  const state = ['out_of_reach', 'catching_up', 'in_step'].find((each) => named(site, each));
  return state ? verdicts[state](named(site, state)) : verdicts.alone();
}

const Other = ({ other: { name, state, waiting, behind, prefixes, silent_ms: silent } }) => html`
  <tr>
    <td><b>${name}</b></td>
    <td><i class=${classes('dot', tones[state])} />${text.sites.states[state]}</td>
    <td class="number" data-head=${text.sites.waiting}>${format.number(waiting)}</td>
    <td class="number" data-head=${text.sites.behind}>${behind === undefined ? '–' : format.number(behind)}</td>
    <td>${prefixes.map((prefix) => html`<span class="range">${prefix || text.sites.all}</span>`)}</td>
    <td class="quiet">${silent === undefined ? text.sites.unheard : format.since(Date.now() - silent)}</td>
  </tr>`;
