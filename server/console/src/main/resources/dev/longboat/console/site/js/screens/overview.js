import { html, useMemo, useState } from '../view.js';
import { get, steadyRest, useAnswer, useExact } from '../api.js';
import { linkTo } from '../address.js';
import { brief } from '../bytes.js';
import { IfWritable } from '../session.js';
import { useStream } from '../stream.js';
import { text } from '../strings.js';
import { adviceFor } from '../translation.js';
import * as format from '../format.js';
import { Answered, Empty, Failed, Figure, Legend, Original, When } from '../parts/basics.js';
import { Chart } from '../parts/chart.js';
import { Command, commandLine } from '../parts/command.js';
import { WriteButtons } from '../parts/form.js';
import { Verdict } from '../parts/stale.js';
import { SeeBefore } from '../parts/track.js';
import { Dot, Standing } from './cluster.js';
import { KubernetesNews } from './kubernetes.js';

const seconds = 900; // that the charts show

/** Is all well? One sentence first, then the figures behind it. */
export function Overview({ address, moment }) {
  const question = { at: address.at };
  const status = useAnswer('/status', question, { every: 2000 });
  const exact = useExact('/status', question, status, ({ estimated }) => address.at && estimated);
  const cluster = useAnswer(!address.at && '/cluster', {}, { every: 2000, restAfter: steadyRest });
  const health = useAnswer(!address.at && '/health', {}, { every: 2000, restAfter: steadyRest });
  if (address.at) {
    return html`<${Answered} of=${status} isScreen>${(store) => html`<${Past} store=${exact ?? store} />`}</>`;
  }
  return html`<${Answered} of=${health} isScreen>${(report) => {
    const isWell = report.conditions.length === 0;
    const isUnreadable = status.error || !status.data || cluster.data?.health === 'down';
    if (!isWell && isUnreadable) return html`<${Unreadable} report=${report} cluster=${cluster} />`;
    return html`<${Answered} of=${status} isScreen>${(store) => (store.verdict === 'empty' && isWell
      ? html`<${FirstKey} />`
      : html`<${Present} store=${store} report=${report} moment=${moment} cluster=${cluster} />`)}</>`;
  }}</>`;
}

const FirstKey = () => html`
  <${Empty} title=${text.overview.empty} isScreen>
    <${IfWritable}>
      <p>${text.overview.emptyHint}</p>
      <div class="tools"><${WriteButtons} /></div>
      <${Command} line=${commandLine('set', 'greeting', 'hello, sea')} />
    </>
  </>`;

/**
 * The conditions are known even where the store cannot be read, as without a leader.
 * @param {{report: Report, cluster: object}} props
 */
const Unreadable = ({ report, cluster }) => html`
  <${Verdict} title=${headline(report)} isBad />
  <${Conditions} report=${report} />
  <div class="columns"><${Nodes} cluster=${cluster} /></div>`;

/**
 * @typedef {{name: string, severity: 'warning' | 'critical', node?: string, message?: string, next_step?: string}} Condition
 * @typedef {{conditions: Condition[], partial?: boolean}} Report
 */

/** @param {Report} report */
function headline({ conditions, partial }) {
  if (conditions.length > 0) return text.overview.attention(conditions.length);
  return partial ? text.overview.wellInPart : text.overview.well;
}

/**
 * The server puts commands between backticks.
 * @param {string} sentence
 */
const paragraph = (sentence) => html`<p>${sentence.split('`').map((part, index) => (index % 2 ? html`<code>${part}</code>` : part))}</p>`;

/** @param {{report: Report}} props */
const Conditions = ({ report: { conditions } }) => conditions.length > 0 && html`
  <ul class="conditions">${conditions.map(({ name, severity, node, message, next_step: step }) => html`
    <li class=${severity}>
      <p><b>${text.overview.severities[severity]}</b>${' · '}<code>${name}</code>${node && ` · ${node}`}</p>
      ${adviceFor(name)?.slice(0, message ? 2 : 1).map(paragraph)}
      ${message && step ? html`<${Original}>${[message, step].map(paragraph)}</>` : html`<p>${text.overview.askOperator}</p>`}
    </li>`)}
  </ul>`;

/** Rates and disk are those of the node that serves the page, so a node says which one it is. */
function nodeName(cluster) {
  const node = cluster?.nodes.find(({ here, role }) => here && role !== 'alone');
  return node && `${node.name} · `;
}

/**
 * The age of the last good backup.
 * @param {{taken_ms?: number}} backup
 * @returns {string}
 */
function backupNews({ taken_ms: taken }) {
  return taken === undefined ? text.overview.noBackup : text.overview.backup(format.since(taken));
}

/**
 * How far back undo reaches, once the store has forgotten something.
 * @param {{moment?: {oldest: number}}} props
 */
function UndoReach({ moment }) {
  const oldest = moment?.oldest ?? 1;
  const stamp = useAnswer(oldest > 1 && '/moment', { at: `r${oldest}` }).data?.stamp_ms;
  return oldest > 1 && html`<p class="quiet">${text.overview.undoReach(oldest, format.since(stamp ?? Date.now()))}</p>`;
}

const Present = ({ store, report, moment, cluster }) => html`
  <${Verdict} title=${headline(report)} isBad=${report.conditions.length > 0}>
    <p class="quiet">${nodeName(cluster.data)}${text.overview.running(store.version, format.since(store.started_ms))}</p>
    ${store.backup && html`<p class="quiet">${backupNews(store.backup)}</p>`}
    <${UndoReach} moment=${moment} />
  </>
  <${Conditions} report=${report} />
  <${KubernetesNews} />
  ${store.disk && html`<${Pulse} />`}
  <div class="figures">
    <${Keys} store=${store} />
    ${store.disk && html`<${Disk} disk=${store.disk} />`}
  </div>
  <div class="columns"><${Nodes} cluster=${cluster} /><${LargeChanges} /></div>`;

/** Of the past only the store is known, not the machine. */
const Past = ({ store }) => html`
  <div class="verdict">
    <h1>${text.overview.held(store)}</h1>
    <p class="quiet">${text.overview.pastHint}</p>
  </div>
  <div class="figures">
    <${Keys} store=${store} isEstimated=${store.estimated} />
    <${Figure} parts=${format.bytesParts(store.value_bytes)} label=${text.overview.values} />
  </div>
  <div class="columns"><${LargeChanges} /></div>`;

const Keys = ({ store: { keys, changes }, isEstimated }) => html`
  <${Figure} parts=${[isEstimated ? text.count.about(keys) : format.number(keys)]} label=${text.overview.keys}
    note=${changes !== undefined && text.overview.changes(changes)} />`;

/** What the store takes of the disk, and on what once that has been measured. */
function Disk({ disk: { used, free, quota, live, history, garbage } }) {
  const shares = Object.entries({ live, history, garbage });
  return html`
    <${Figure} parts=${format.bytesParts(used)} label=${text.overview.disk}
      note=${quota ? text.storage.ofQuota(format.bytes(quota)) : free !== undefined && text.overview.free(format.bytes(free))} />
    ${live !== undefined && html`
      <div class="figure grow">
        <div class="label">${text.overview.made}</div>
        <div class="share" aria-hidden="true">${shares.map(([part, size]) => html`
          <i class=${part} style=${{ flexGrow: size }} />`)}
        </div>
        <div class="legends">${shares.map(([part, size]) => html`
          <${Legend} tone=${part} name=${text.storage[part]} amount=${format.bytes(size)} />`)}
        </div>
      </div>`}`;
}

/** Operations and how long they take, second by second while somebody looks. */
function Pulse() {
  const [samples, setSamples] = useState([]);
  const follow = useMemo(() => async (open) => {
    const { samples: known } = await get('/pulse');
    setSamples(known);
    for await (const { data } of open('/pulse', {}, known.at(-1)?.stamp_ms)) {
      if (data) setSamples((older) => [...older.slice(1 - seconds), data]);
    }
  }, []);
  const { error } = useStream(follow);
  if (error) return html`<${Failed} error=${error} />`;
  if (samples.length === 0) return html`<div class="charts" />`;

  const perSecond = (value) => [format.number(Math.round(value)), text.perSecond];
  const reads = (of, name) => ({ of, name, tone: 'ink-reads' });
  const writes = (of, name) => ({ of, name, tone: 'ink-writes' });
  const times = [reads('read_p99_ms', text.overview.readTime), writes('write_p99_ms', text.overview.writeTime)];
  return html`
    <div class="charts">
      <${Chart} samples=${samples} parts=${perSecond} lines=${[reads('reads', text.overview.reads)]} />
      <${Chart} samples=${samples} parts=${perSecond} lines=${[writes('writes', text.overview.writes)]} />
      <${Chart} samples=${samples} parts=${format.millisecondsParts} lines=${times} />
    </div>`;
}

const Nodes = ({ cluster }) => html`
  <section>
    <h2><a href=${linkTo('cluster')}>${text.screens.cluster}</a></h2>
    <${Answered} of=${cluster}>${({ nodes }) => html`
      <table><tbody>${nodes.map((node) => html`
        <tr key=${node.name}>
          <td><${Dot} node=${node} />${node.name}</td>
          <td class="quiet">${text.cluster.roles[node.role]}</td>
          <td class="number"><${Standing} node=${node} /></td>
        </tr>`)}
      </tbody></table>`}</>
  </section>`;

/** Large changes, each with a way to the moment before it. */
const LargeChanges = () => html`
  <section>
    <h2>${text.overview.large}</h2>
    <${Answered} of=${useAnswer('/large-changes', {}, { every: 5000 })}>${({ large }) => (large.length === 0
      ? html`<p class="quiet">${text.overview.noLarge}</p>`
      : html`
        <table><tbody>${large.map((change) => html`
          <tr key=${change.revision}>
            <td>
              ${text.time.did(change)}
              <div class="quiet">
                <span class="key">${brief(change.prefix) || '/'}</span>
                ${' · '}<${When} time=${change.stamp_ms}>${format.moment(change.stamp_ms)}</>
              </div>
            </td>
            <td class="number">
              <${SeeBefore} change=${change} />
            </td>
          </tr>`)}
        </tbody></table>`)}</>
  </section>`;
