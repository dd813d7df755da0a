import { classes, html, useEffect, useState } from '../view.js';
import { useAnswer, useExact } from '../api.js';
import { linkTo } from '../address.js';
import { brief, briefName, toAddress } from '../bytes.js';
import { foldersOf, nameStart } from '../paths.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Answered, Icon } from '../parts/basics.js';
import { VirtualList } from '../parts/list.js';

/** The folders that are opened to show a place. Their names stand in an address, so the longest stay shut. */
const foldersTo = (place) => foldersOf(place).filter((folder) => folder.length < 1000);

const openMax = 200; // the server lists no more folders at once; those that were opened first shut

const rowHeight = 28;
const beside = 8; // rows that are counted before somebody scrolls to them

/** The rows that the server counts: those that can be seen, and a few more. They stay as long as that is enough. */
function useSeenRows() {
  const [seen, setSeen] = useState({ seen_from: 0, seen_to: Math.ceil(innerHeight / rowHeight) });
  const see = (from, to) => {
    if (from < seen.seen_from || to > seen.seen_to) setSeen({ seen_from: Math.max(0, from - beside), seen_to: to + beside });
  };
  return [seen, see];
}

const hasEstimates = ({ rows }) => rows.some((row) => row.estimated);
const differsMax = 10; // the server counts no further

/** Folders and keys with their counts, all at one revision; what is shown to the right is open. */
export function Tree({ address }) {
  const { at, key, prefix = '', deleted } = address;
  const place = key ?? prefix;
  const [open, setOpen] = useState(() => new Set(foldersTo(place).slice(-openMax)));
  const question = { at, open: [...open].sort().map(toAddress).join(','), deleted };
  const [seen, see] = useSeenRows();
  const answer = useAnswer('/tree', question, { every: 3000, hint: seen });
  const exact = useExact('/tree', question, answer, hasEstimates);
  const counts = new Map(exact?.rows.filter((row) => row.keys !== undefined).map((row) => [row.prefix, row]));
  const alsoOpen = (folders) => setOpen((known) => {
    const others = [...known].filter((folder) => !folders.includes(folder));
    return new Set([...others, ...folders].slice(-openMax));
  });
  useEffect(() => alsoOpen(foldersTo(place)), [place]);

  const toggle = (folder) => (open.has(folder)
    ? setOpen((known) => new Set([...known].filter((other) => other !== folder)))
    : alsoOpen([folder]));
  const isChosen = (row) => !row.more && (key === undefined ? row.prefix === prefix : row.key === key);
  const counted = (row) => {
    const { keys, estimated } = (row.estimated && counts.get(row.prefix)) || row;
    return { ...row, keys, estimated };
  };
  const branch = (row) => html`
    <${Branch} row=${counted(row)} isOpen=${open.has(row.prefix)} isChosen=${isChosen(row)}
      onToggle=${() => toggle(row.prefix)} deleted=${deleted} isPast=${Boolean(at)} />`;

  return html`
    <aside class="tree" aria-label=${text.browse.folders}>
      <${Answered} of=${answer}>${({ rows }) => html`
        <div class=${classes('branch', place === '' && 'chosen', isWhole(rows) && 'whole')}><i /><a href=${linkTo('browse')}>${text.browse.all}</a></div>
        ${rows.length > 0 && html`
          <${VirtualList} rows=${rows} height=${rowHeight} render=${branch} onSeen=${see} label=${text.browse.folders} />`}`}</>
    </aside>`;
}

/** Whether everything at the top of the store is in the tree. */
const isWhole = (rows) => rows.every(({ more, depth }) => !more || depth > 0);

function Branch({ row, isOpen, isChosen, onToggle, deleted, isPast }) {
  const { prefix, key, keys, estimated, depth, differs, more } = row;
  const name = key ?? prefix;
  const isGone = row.deleted && !keys;
  const fold = (event) => event.key === (isOpen ? 'ArrowLeft' : 'ArrowRight') && prefix && onToggle();
  return html`
    <div class=${classes('branch', isGone && 'gone', isChosen && 'chosen')} style=${{ paddingInlineStart: `${depth * 14}px` }}>
      ${prefix === undefined || more ? html`<i />` : html`
        <button type="button" tabindex="-1" aria-label=${text.browse.toggle(brief(prefix))} aria-expanded=${String(isOpen)}
            onClick=${onToggle}>
          <${Icon} name="open" />
        </button>`}
      <a href=${linkTo('browse', { key, prefix, deleted })} aria-current=${isChosen ? 'true' : undefined} onKeyDown=${fold}>
        ${more ? text.browse.more : briefName(name.slice(nameStart(name)))}
      </a>
      ${isPast && differs > 0 && html`<i class="dot differs" title=${text.browse.differs(differs, differs >= differsMax)} />`}
      ${keys !== undefined && html`
        <span class="quiet number" title=${text.count.keys(keys, estimated)}>
          ${estimated ? format.shortEstimate(keys) : format.number(keys)}
        </span>`}
    </div>`;
}
