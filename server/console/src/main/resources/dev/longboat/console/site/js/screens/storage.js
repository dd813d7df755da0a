import { classes, html, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { session } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Figure, When } from '../parts/basics.js';
import { Command, commandLine } from '../parts/command.js';
import { Horizons } from '../parts/horizons.js';

const parts = ['live', 'history', 'garbage'];
const narrowest = 27; // pixels of a block with its gap
const total = (files, part) => files.reduce((sum, file) => sum + file[part], 0);

/** Every file as a block as wide as it is large, filled with what it holds. */
export function Storage({ moment }) {
  const answer = useAnswer('/storage', {}, { every: 2000 });
  return html`<${Answered} of=${answer} isScreen>${(disk) => html`
    <div class="verdict">
      <h1>${text.storage.verdict(format.bytes(disk.used), disk.tables.filter((file) => file.merging).length)}</h1>
      <p class="quiet">
        ${disk.measuring ? text.storage.measuring : html`${text.storage.measured} <${When} time=${disk.measured_ms} />`}
      </p>
    </div>
    ${disk.measuring ? html`<${Sizes} disk=${disk} />` : html`<${Files} disk=${disk} />`}
    <${Retention} moment=${moment} />
    <${Horizons} moment=${moment} waits=${disk.retention_waits} />`}</>`;
}

const Room = ({ disk: { used, free, quota } }) => html`
  ${free !== undefined && html`<${Figure} parts=${format.bytesParts(free)} label=${text.storage.free} note=${text.storage.notes.free} />`}
  ${quota && html`<${Figure} parts=${format.bytesParts(quota)} label=${text.storage.quota} note=${text.storage.taken(Math.round((100 * used) / quota))} />`}`;

/** How much history the store keeps, and the commands with which an administrator keeps less. */
function Retention({ moment }) {
  const policy = useAnswer('/settings', {}, { every: 5000 }).data?.settings.find(({ name }) => name === 'retention')?.value;
  const ways = [['retention', '30d'], ['retention', '--retention-for', 'session/=1h'], ['horizon', moment?.newest ?? 1]];
  return html`
    <section class="retention">
      <h2>${text.storage.less}</h2>
      <p>${policy && text.storage.keeps(policy)} ${text.storage.lessHint}</p>
      ${session.use()?.admin && ways.map((words, index) => html`
        <p class="quiet">${text.storage.ways[index]}</p><${Command} line=${commandLine(...words)} />`)}
    </section>`;
}

/** What is known at once. */
const Sizes = ({ disk }) => html`
  <div class="figures">
    <${Figure} parts=${format.bytesParts(disk.journal_bytes)} label=${text.storage.segments} note=${text.storage.kinds.segments} />
    <${Figure} parts=${format.bytesParts(disk.table_bytes)} label=${text.storage.tables} note=${text.storage.kinds.tables} />
    <${Room} disk=${disk} />
  </div>`;

function Files({ disk }) {
  const { segments, tables } = disk;
  const [chosen, setChosen] = useState();
  const files = [...segments, ...tables];
  const widest = Math.max(total(segments, 'bytes'), total(tables, 'bytes'));
  const shown = files.find((file) => file.name === chosen);
  return html`
    <div class="figures">
      ${parts.map((part) => html`
        <${Figure} parts=${format.bytesParts(total(files, part))} note=${text.storage.notes[part]}
          label=${html`<i class=${part} />${text.storage[part]}`} />`)}
      <${Room} disk=${disk} />
    </div>
    ${Object.entries({ segments, tables }).filter(([, list]) => list.length > 0).map(([kind, list]) => html`
      <section key=${kind}>
        <h2>${text.storage[kind]} <span class="quiet">${text.storage.kinds[kind]}</span></h2>
        <div class="blocks" style=${widthOf(list, widest)}>
          ${list.map((file) => html`<${Block} key=${file.name} file=${file} isChosen=${file === shown} onChoose=${setChosen} />`)}
        </div>
      </section>`)}
    <p role="status">${shown ? describe(shown) : text.storage.hint}</p>`;
}

/** As wide as its files are large, but no file is too narrow to be pointed at. */
const widthOf = (list, widest) => ({
  width: `${(total(list, 'bytes') / widest) * 100}%`,
  minWidth: `min(100%, ${list.length * narrowest}px)`,
});

function describe(file) {
  const held = parts.map((part) => `${text.storage[part].toLowerCase()} ${format.bytes(file[part])}`);
  return text.storage.file(file.name, format.bytes(file.bytes), held.join(', '));
}

function Block({ file, isChosen, onChoose }) {
  const choose = () => onChoose(file.name);
  const unused = Math.max(0, file.bytes - parts.reduce((sum, part) => sum + file[part], 0));
  return html`
    <button type="button" class=${classes('block', file.merging && 'merging')} style=${{ flexGrow: file.bytes }}
        aria-label=${describe(file)} aria-pressed=${String(isChosen)} onPointerEnter=${choose} onFocus=${choose} onClick=${choose}>
      ${parts.map((part) => html`<i class=${part} style=${{ flexGrow: file[part] }} />`)}
      <i class="unused" style=${{ flexGrow: unused }} />
    </button>`;
}
