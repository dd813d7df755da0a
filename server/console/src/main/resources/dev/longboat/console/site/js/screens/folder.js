import { classes, html } from '../view.js';
import { useAnswer, useExact } from '../api.js';
import { go, linkTo } from '../address.js';
import { briefName } from '../bytes.js';
import { foldersOf, nameStart } from '../paths.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Button, Done, Empty, Icon, KeyName, Search, Waiting } from '../parts/basics.js';
import { DeleteFolder } from '../parts/deleting.js';
import { openDialog, WriteButtons } from '../parts/form.js';
import { VirtualList } from '../parts/list.js';
import { usePages } from '../parts/pages.js';
import { preview } from '../parts/value.js';
import { Log } from './log.js';

/** Where one is; each folder is a link. The last name is that of a key, or what a prefix has behind its last slash. */
export function Path({ path, isKey }) {
  const start = isKey ? nameStart(path) : path.lastIndexOf('/') + 1;
  return html`
    <h1 class="path">
      <a href=${linkTo('browse')}>${text.browse.all}</a>
      ${foldersOf(path.slice(0, start)).map((prefix) => html`
        <${Icon} name="open" />
        <a href=${linkTo('browse', { prefix })}>${briefName(prefix.slice(nameStart(prefix), -1)) || '/'}</a>`)}
      ${start < path.length && html`<${Icon} name="open" /><span>${briefName(path.slice(start))}</span>`}
    </h1>`;
}

/** A folder: its keys, or its log. */
export const Folder = ({ address, moment }) => (address.view === 'log'
  ? html`
    <section class="folder">
      <div class="title"><${Path} path=${address.prefix ?? ''} /></div>
      <div class="tools"><${Views} address=${address} /></div>
      <${Log} address=${address} moment=${moment} />
    </section>`
  : html`<${Keys} address=${address} moment=${moment} />`);

const Views = ({ address: { prefix, view = '' } }) => html`
  <div class="choice" role="group" aria-label=${text.log.view}>${text.log.views.map(([name, label]) => html`
    <a href=${linkTo('browse', { prefix, view: name })} aria-current=${name === view ? 'page' : undefined}>${label}</a>`)}
  </div>`;

/** Every key under a prefix with its value, as many pages as one scrolls through. */
function Keys({ address, moment }) {
  const { prefix = '', at, search, deleted, differs } = address;
  const question = { prefix, at, search, ignore_case: 1, in_values: 1, deleted, differs: at ? differs : undefined };
  const { answer, rows, more, rewind } = usePages('/entries', question, { every: at ? undefined : 2000 });
  const exact = useExact('/entries', question, answer);
  const filter = at ? 'differs' : 'deleted';

  const list = () => {
    if (rows.length > 0) return html`<${Entries} rows=${rows} onTop=${rewind} onEnd=${more} from=${prefix.length} />`;
    if (more) return html`<${Waiting} />`;
    if (!search && !at) return html`<${Emptied} prefix=${prefix} />`;
    return html`<${Empty} title=${search ? text.browse.notFound(search) : text.browse.empty}>${text.browse.emptyHint(at)}</>`;
  };
  return html`
    <section class="folder">
      <div class="title">
        <${Path} path=${prefix} />
        <span class="quiet">${answer.data && text.browse.holds(exact ?? answer.data)}</span>
      </div>
      <div class="tools">
        <${Views} address=${address} />
        <${Search} label=${text.browse.search} value=${search} onSearch=${(words) => go({ search: words }, { soft: true })} />
        <label class="check">
          <input type="checkbox" checked=${Boolean(address[filter])}
            onChange=${(event) => go({ [filter]: event.target.checked ? 1 : '' }, { soft: true })} />
          ${at ? text.browse.onlyDiffering : text.browse.showDeleted}
        </label>
        <a class="button" href=${linkTo('watch', { prefix })}>${text.browse.watch}</a>
        <div class="tools">
          ${!at && html`<${IfWritable} of=${{ prefix }}><${WriteButtons} /></>`}
          <${Button} onClick=${() => openDialog('export')}>${text.exporting.open}</>
          ${!at && html`
            <${IfWritable} of=${{ prefix }}>
              <${Button} onClick=${() => openDialog('undo')}>${text.undoing.open}</>
              ${prefix !== '' && answer.data?.keys > 0 && html`
                <${Button} kind="danger" onClick=${() => openDialog('delete')}>${text.deleting.open}</>`}
            </>`}
        </div>
      </div>
      <${Answered} of=${answer}>${list}</>
      ${address.dialog === 'delete' && !at && prefix && html`<${DeleteFolder} holds=${exact ?? answer.data} ...${{ prefix, moment }} />`}
    </section>`;
}

/**
 * A folder without keys. If it had some, the moment before the whole of their delete is offered.
 * @param {{ prefix: string }} props
 */
function Emptied({ prefix }) {
  const { last, before } = useAnswer('/log/last', { prefix }, { every: 5000 }).data ?? {};
  return html`
    <${Empty} title=${text.browse.empty}>${last?.deleted > 0 && html`
      <p>${text.browse.emptied(last.deleted)} <${Done} what=${last} />${last.message && html`<br /><q>${last.message}</q>`}</p>
      <a class="button" href=${linkTo('browse', { prefix, at: `r${before}` })}>${text.overview.before}</a>`}
    </>`;
}

const Entries = ({ rows, onTop, onEnd, from }) => html`
  <div class="row head" aria-hidden="true">
    <span>${text.browse.name}</span><span>${text.browse.value}</span>
    <span>${text.browse.changed}</span><span class="number">${text.browse.size}</span>
  </div>
  <${VirtualList} rows=${rows} height=${38} label=${text.browse.entries} onTop=${onTop} onEnd=${onEnd}
    render=${(row) => html`<${Entry} row=${row} from=${from} />`} />`;

const Entry = ({ row, from }) => html`
  <a class=${classes('row', row.deleted && 'gone')} href=${linkTo('browse', { key: row.key })}>
    <${KeyName} name=${row.key} from=${from} />
    <span class="preview">${preview(row)}</span>
    ${row.since
      ? html`<span class=${`since ${row.since}`}>${text.browse.since[row.since]}</span>`
      : html`<span class="quiet"><${Done} what=${row} /></span>`}
    <span class="number quiet">${!row.deleted && format.bytes(row.value_bytes)}</span>
  </a>`;
