import { classes, html, useState } from '../view.js';
import { go, linkTo } from '../address.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Button, Empty, Failed, KeyName, Search, Waiting } from '../parts/basics.js';
import { kept, useChanges } from '../parts/changes.js';
import { Command, commandLine } from '../parts/command.js';
import { VirtualList } from '../parts/list.js';
import { preview } from '../parts/value.js';

/** Changes as they happen, newest first; when the slider is in the past, what happened from there on. */
export function Watch({ address, moment }) {
  const { prefix = '', search = '', at } = address;
  const from = at ? moment && moment.revision + 1 : 0; // 0 stands for what happens now
  const [read, setRead] = useState({}); // how far somebody has come within a revision that fills the list
  const [isPaused, setPaused] = useState(false);
  const passed = read.prefix === prefix && read.from === from ? read.passed : 0;
  const { changes, total, first, gaps, waiting, isFull, isOpen, error } = useChanges(prefix, from, passed, isPaused);
  const further = () => {
    const isWithin = changes[0].revision === from;
    setRead(isWithin ? { prefix, from, passed: passed + kept } : {});
    if (!isWithin) go({ at: `r${changes[0].revision - 1}` });
  };
  const replay = () => {
    setPaused(false);
    go({ at: `r${first - 1}` });
  };
  const shown = changes.filter(({ key, value, by }) => [key, value, by].filter(Boolean).join(' ').includes(search));
  const list = () => {
    if (error) return html`<${Failed} error=${error} />`;
    if (shown.length > 0) {
      return html`
        <${VirtualList} rows=${shown} height=${34} label=${text.watch.changes} render=${(event) => html`<${Change} event=${event} />`} />`;
    }
    if (changes.length > 0) return html`<${Empty} title=${text.watch.noMatch} />`;
    if (!isOpen) return html`<${Waiting} />`;
    return gaps.length + waiting === 0 && html`<${Empty} title=${text.watch.quiet}>${text.watch.quietHint}</>`;
  };
  return html`
    <div class="title"><h1>${text.screens.watch}</h1><span class="quiet">${at ? text.watch.replay : text.watch.live}</span></div>
    <div class="tools">
      <label class="search">
        <span>${text.watch.prefix}</span>
        <input class="mono" placeholder=${text.watch.everything} value=${prefix}
          onInput=${(event) => go({ prefix: event.target.value }, { soft: true })} />
      </label>
      <${Search} label=${text.watch.filter} value=${search} onSearch=${(words) => go({ search: words }, { soft: true })} />
      <${Button} icon=${isPaused ? 'play' : 'pause'} kind=${isPaused && 'main'} onClick=${() => setPaused(!isPaused)}>
        ${isPaused ? text.watch.resume(waiting) : text.watch.pause}
      </>
      ${isFull && !isPaused && html`<${Button} kind="past" onClick=${further}>${text.watch.further}</>`}
    </div>
    ${gaps.length > 0 && html`
      <p class="notice watch-gap" role="status">
        ${gaps.slice(-3).map(({ isReplaced, after }) => text.watch[isReplaced ? 'replaced' : 'forgotten'](after)).join(' ')}
      </p>`}
    ${total > kept && !error && html`
      <p class="notice watch-gap">${text.watch.overflow(total - kept, kept)} <${Button} onClick=${replay}>${text.watch.showOlder}</></p>`}
    ${list()}
    <${Command} line=${commandLine('watch', '--prefix', prefix, ...(from ? ['--from-rev', from] : []))} />`;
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
