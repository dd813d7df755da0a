import { classes, html, useEffect, useRef, useState } from '../view.js';
import { stream } from '../api.js';
import { go, linkTo } from '../address.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Button, Empty, KeyName, Search } from '../parts/basics.js';
import { Command, commandLine } from '../parts/command.js';
import { VirtualList } from '../parts/list.js';
import { preview } from '../parts/value.js';

const kept = 2000;
const recent = 50; // revisions that are shown first, so that there is something to see
const rest = 200; // milliseconds: while a hand moves the slider, no stream is opened

/** Changes as they happen, newest first; when the slider is in the past, what happened from there on. */
export function Watch({ address, moment }) {
  const { prefix = '', search = '', at } = address;
  const from = at ? moment && moment.revision + 1 : 0; // 0 stands for what happens now
  const [read, setRead] = useState({}); // how far somebody has come within a revision that fills the list
  const passed = read.prefix === prefix && read.from === from ? read.passed : 0;
  const { events, held, isFull, pause } = useChanges(prefix, from, passed);
  const further = () => {
    const isWithin = events[0].revision === from;
    setRead(isWithin ? { prefix, from, passed: passed + kept } : {});
    if (!isWithin) go({ at: `r${events[0].revision - 1}` });
  };
  const shown = events.filter(({ key, value, by }) => [key, value, by].filter(Boolean).join(' ').includes(search));
  return html`
    <div class="title"><h1>${text.screens.watch}</h1><span class="quiet">${at ? text.watch.replay : text.watch.live}</span></div>
    <div class="tools">
      <label class="search">
        <span>${text.watch.prefix}</span>
        <input class="mono" placeholder=${text.watch.everything} value=${prefix}
          onInput=${(event) => go({ prefix: event.target.value }, { soft: true })} />
      </label>
      <${Search} label=${text.watch.filter} value=${search} onSearch=${(words) => go({ search: words }, { soft: true })} />
      <${Button} icon=${held ? 'play' : 'pause'} kind=${held && 'main'} onClick=${pause}>
        ${held ? text.watch.resume(held.length) : text.watch.pause}
      </>
      ${isFull && !held && html`<${Button} kind="past" onClick=${further}>${text.watch.further}</>`}
    </div>
    ${shown.length > 0
      ? html`
        <${VirtualList} rows=${shown} height=${34} label=${text.watch.changes}
          render=${(event) => html`<${Change} event=${event} />`} />`
      : html`<${Empty} title=${text.watch.quiet}>${text.watch.quietHint}</>`}
    <${Command} line=${commandLine('watch', '--prefix', prefix, ...(from ? ['--from-rev', from] : []))} />`;
}

/**
 * The newest changes, and those `held` back while somebody reads. Those from an earlier revision on are told until the
 * list `isFull`, so that nothing is missing after it. The first of them are left out if they have been `passed`.
 */
function useChanges(prefix, from, passed) {
  const [events, setEvents] = useState([]);
  const [isFull, setFull] = useState(false);
  const [held, setHeld] = useState();
  const isPaused = useRef(false);
  isPaused.current = held !== undefined;

  useEffect(() => {
    if (from === undefined) return undefined; // the moment is not known yet
    let arrived = [];
    const flush = () => {
      if (arrived.length === 0) return;
      const fresh = arrived.reverse();
      arrived = [];
      (isPaused.current ? setHeld : setEvents)((known) => [...fresh, ...known].slice(0, kept));
    };
    let stop;
    let told = 0;
    const take = (event) => {
      told += 1;
      if (told > passed) arrived.push(event);
      if (from === 0 || told < passed + kept) return;
      stop();
      flush();
      setFull(true);
    };
    setFull(false);
    const start = setTimeout(() => {
      setEvents([]);
      setHeld((known) => known && []);
      stop = follow(prefix, from, take);
    }, rest);
    const timer = setInterval(flush, 250); // a thousand changes a second are drawn four times
    return () => {
      clearTimeout(start);
      clearInterval(timer);
      stop?.();
    };
  }, [prefix, from, passed]);

  const pause = () => {
    if (held) setEvents((known) => [...held, ...known].slice(0, kept));
    setHeld(held ? undefined : []);
  };
  return { events, held, isFull, pause };
}

/**
 * Tells each change once. When the stream has to be opened again, it begins at the newest revision that was told,
 * because that may have changed more keys.
 */
function follow(prefix, from, tell) {
  let newest = from;
  let told = new Set(); // keys of that revision
  const question = (oldest) =>
    newest === 0 ? { prefix, recent, skip_forgotten: true } : { prefix, from_revision: Math.max(newest, oldest + 1), skip_forgotten: true };
  return stream('/watch', question, (event) => {
    if (event.revision > newest) {
      newest = event.revision;
      told = new Set();
    }
    if (told.has(event.key)) return;
    told.add(event.key);
    tell(event);
  });
}

function Change({ event }) {
  const { key, revision, deleted, previous, by } = event;
  const isShort = previous?.value?.length < 24 && !deleted;
  return html`
    <a class=${classes('row change', deleted && 'deletes')} href=${linkTo('history', { key, at: `r${revision}` })}>
      <span class="quiet">${format.timeOfDay(event.stamp_ms)}</span>
      <${KeyName} name=${key} />
      <span class="preview">
        ${isShort && html`<span class="quiet">${preview(previous)} → </span>`}${preview(event)}
      </span>
      <span class="quiet">${by}</span>
      <span class="number quiet">${format.number(revision)}</span>
    </a>`;
}
