import { classes, html, useState } from '../view.js';
import { post, steadyRest, useAnswer } from '../api.js';
import { staleness } from '../freshness.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Asking } from '../parts/asking.js';
import { Answered, Button, ServerWords } from '../parts/basics.js';
import { commandLine } from '../parts/command.js';
import { Conflicts } from '../parts/conflicts.js';
import { tell } from '../parts/receipt.js';
import { Sites, siteVerdict } from '../parts/sites.js';
import { Verdict } from '../parts/stale.js';

/** Who leads, who follows and how closely, and why a node is not ready. A server alone is the only node. */
export function Cluster() {
  const answer = useAnswer('/cluster', {}, { every: 1000, restAfter: steadyRest });
  const [heir, setHeir] = useState();
  return html`
    <${Answered} of=${answer} isScreen>${(cluster) => html`
      <${Verdict} title=${headline(cluster)} isBad=${cluster.health === 'down'}><p class="quiet">${hint(cluster)}</p></>
      <div class="nodes">${cluster.nodes.map((node) => html`
        <${Node} key=${node.name} node=${node} onChoose=${cluster.may_change && cluster.leader && setHeir} />`)}
      </div>
      ${cluster.site && html`
        <${Sites} site=${cluster.site} title=${isAlone(cluster) ? text.sites.others : siteVerdict(cluster.site)} />
        <${Conflicts} />`}`}</>
    ${heir && html`<${HandOver} heir=${heir} onClose=${() => setHeir(undefined)} />`}`;
}

const isAlone = ({ nodes }) => nodes.some(({ role }) => role === 'alone');

/** Of a single server that is a site, the news is how the site is. */
const headline = (cluster) => (cluster.site && isAlone(cluster) && cluster.health === 'healthy' ? siteVerdict(cluster.site) : verdict(cluster));

/** How the cluster is, in one sentence. */
function verdict(cluster) {
  const damaged = cluster.nodes.filter((node) => node.damaged).map(({ name }) => name);
  if (damaged.length > 0 && cluster.health !== 'down') return text.cluster.verdicts.damaged(damaged.join(', '));
  const unready = cluster.nodes.filter(({ ready }) => !ready).map(({ name }) => name);
  const health = cluster.health === 'healthy' && unready.length > 0 ? 'degraded' : cluster.health; // A front is away.
  return text.cluster.verdicts[isAlone(cluster) ? 'alone' : health](cluster.nodes.length, unready);
}

function hint(cluster) {
  if (isAlone(cluster)) return text.cluster.aloneHint;
  const voters = cluster.nodes.filter(({ voter }) => voter).length;
  const majority = Math.floor(voters / 2) + 1;
  if (cluster.health === 'down') return text.cluster.downHint(majority, voters);
  return `${text.cluster.hint(cluster.term, majority, voters)} ${text.cluster.tolerated(cluster.failures_tolerated)}`;
}

/** How a node stands, in a few words. */
export function Standing({ node: { role, ready, lag, damaged } }) {
  const isStale = Boolean(staleness.use());
  if (role === 'unknown') return text.cluster.silent;
  if (damaged) return text.cluster.damaged;
  if (lag > 0) return text.cluster.behind(lag);
  if (!ready) return text.cluster.unready;
  return isStale ? text.stale.node : text.cluster.current;
}

export const Dot = ({ node }) => html`<i class=${classes('dot', node.ready && !node.damaged ? 'well' : 'ill')} />`;

const fact = (name, value, style) => value !== undefined && html`<dt>${name}</dt><dd class=${style}>${value}</dd>`;

const Node = ({ node, onChoose }) => html`
  <section class=${classes('node', node.role)}>
    <h2>
      <${Dot} node=${node} /><span class="name">${node.name}</span>
      ${node.here && node.role !== 'alone' && html`<span class="quiet here">${text.cluster.here}</span>`}
      <span class="badge">${text.cluster.roles[node.role]}</span>
    </h2>
    <p class="synced">
      <b>${node.synced === undefined ? '–' : format.number(node.synced)}</b> <span class="quiet"><${Standing} node=${node} /></span>
    </p>
    ${node.trouble && node.role !== 'unknown' && html`<div class="trouble"><${ServerWords} of=${node.trouble} /></div>`}
    <dl class="facts">
      ${node.role !== 'alone' && fact(text.cluster.address, node.address, 'mono')}
      ${fact(text.cluster.term, node.term && format.number(node.term))}
      ${fact(text.cluster.free, node.disk_free === undefined ? undefined : format.bytes(node.disk_free))}
    </dl>
    ${onChoose && node.role === 'follower' && node.ready && html`
      <${Button} onClick=${() => onChoose(node.name)}>${text.cluster.handOver}</>`}
  </section>`;

function HandOver({ heir, onClose }) {
  const act = async () => {
    const { leader } = await post('/cluster/leader', { node: heir });
    tell({ message: text.cluster.handedOver(leader) });
  };
  return html`
    <${Asking} title=${text.cluster.ask(heir)} label=${text.cluster.handOver} line=${commandLine('cluster', 'transfer', heir)} ...${{ act, onClose }}>
      <p>${text.cluster.askHint}</p>
    </>`;
}
