import { classes, html, isNarrow, useRef, useState } from '../view.js';
import { get } from '../api.js';
import { go, here, linkTo } from '../address.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { attempt } from './receipt.js';

export const bars = 240;
const hour = 3_600_000;
const magnet = 6; // pixels from a large change at which the needle jumps to just before it
const finer = 25; // pixels below the track at which the needle moves half as far as the hand

let isStepping = false;

/**
 * Goes to the `next` or `previous` change of a key or a folder, unless somebody goes elsewhere meanwhile. A key that is
 * held down asks for one step at a time.
 */
export const stepTo = (direction, scope, at) =>
  isStepping || attempt(async () => {
    isStepping = true;
    try {
      const begun = here();
      const { revision, newest } = await get('/moment', { ...scope, at, step: direction });
      if (here() === begun) go({ at: revision === newest ? '' : `r${revision}` }, { soft: true });
    } finally {
      isStepping = false;
    }
  });

/** The slider: bars of changes, an axis of time, and a needle that finger, mouse and keyboard move. */
export function Track({ address, moment, scope, time, magnify, whole, from, span, timeline }) {
  const track = useRef();
  const drag = useRef();
  const [hover, setHover] = useState();
  const place = (other) => Math.min(1, Math.max(0, (other - from) / span));
  const left = (other) => ({ left: `${place(other) * 100}%` });

  const show = (wanted) => {
    const isNow = wanted >= Date.now() - span / bars / 2;
    go({ at: isNow ? '' : format.utc(wanted) }, { soft: true });
  };
  const timeUnder = (event) => {
    const box = track.current.getBoundingClientRect();
    return from + Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)) * span;
  };
  const largeNear = (wanted) => {
    const reach = (magnet / track.current.clientWidth) * span;
    const distance = (large) => Math.abs(large.stamp_ms - wanted);
    return timeline?.large.filter((large) => distance(large) < reach).sort((one, other) => distance(one) - distance(other))[0];
  };

  const begin = (event) => {
    if (event.button !== 0) return;
    track.current.setPointerCapture(event.pointerId);
    drag.current = { time: timeUnder(event), x: event.clientX };
    go({}); // One step in the history for the whole drag, so that Back returns to where it began.
    move(event);
  };
  const move = (event) => {
    setHover(timeUnder(event));
    if (!drag.current) return;
    const box = track.current.getBoundingClientRect();
    const below = Math.max(0, event.clientY - box.bottom);
    drag.current.time += ((event.clientX - drag.current.x) / box.width) * span / (1 + below / finer);
    drag.current.x = event.clientX;
    const large = below === 0 && largeNear(drag.current.time);
    drag.current.large = large;
    if (large) go({ at: justBefore(large, moment) }, { soft: true });
    else show(drag.current.time);
  };
  const end = () => {
    const large = drag.current?.large;
    drag.current = undefined;
    if (large) goBefore(large, scope.key || scope.prefix ? scope : { prefix: large.prefix }, (at) => go({ at }, { soft: true }));
  };

  const step = (direction) => stepTo(direction, scope, address.at);
  const press = (event) => {
    const act = {
      ArrowLeft: () => (event.shiftKey ? show(time - span / 48) : step('previous')),
      ArrowRight: () => (event.shiftKey ? show(time + span / 48) : step('next')),
      PageUp: () => show(time - 24 * hour),
      PageDown: () => show(time + 24 * hour),
      Home: () => show(from),
      End: () => go({ at: '' }),
      '+': () => magnify(-1),
      '-': () => magnify(1),
    }[event.key];
    if (!act) return;
    event.preventDefault();
    act();
  };

  const isFree = hover !== undefined && !drag.current;
  const justAhead = address.at && timeline?.large.find((other) => other.revision === moment?.revision + 1);
  const large = isFree ? largeNear(hover) : justAhead;
  const flagged = large && isFree ? large.stamp_ms : isFree ? hover : time;
  return html`
    <div class="track-frame">
      <div class="track" ref=${track} role="slider" tabindex="0" aria-label=${text.time.slider}
          aria-valuemin=${from} aria-valuemax=${from + span} aria-valuenow=${Math.round(time)}
          aria-valuetext=${address.at ? format.moment(time, true) : text.time.now}
          onPointerDown=${begin} onPointerMove=${move} onPointerUp=${end} onPointerCancel=${end}
          onPointerLeave=${() => setHover(undefined)} onKeyDown=${press}>
        <${Bars} whole=${whole?.parts ?? []} part=${timeline?.parts ?? []} />
        <i class="unhappened" style=${left(time)} />
        ${timeline?.large.map((other) => html`
          <i key=${other.revision} class=${classes('large', other.deleted === other.keys && 'deletes')} style=${left(other.stamp_ms)} />`)}
        ${isFree && html`<i class="ghost" style=${left(hover)} />`}
        <i class="needle" style=${left(time)} />
      </div>
      <${Axis} from=${from} span=${span} left=${left} />
      ${(scope.key || scope.prefix) && html`<span class="scope key">${brief(scope.key || scope.prefix, 80)}</span>`}
      ${(large || hover !== undefined) && html`
        <div class="flag" style=${{ ...left(flagged), transform: `translateX(${-place(flagged) * 100}%)` }}>
          ${large ? text.time.large(large) : format.moment(flagged)}
        </div>`}
    </div>`;
}

/** Finds the moment before all of the change to which a large revision belongs, unless somebody goes elsewhere meanwhile. */
const goBefore = ({ revision }, scope, show) => attempt(async () => {
  const begun = here();
  const { before = revision - 1 } = await get('/log/last', { ...scope, at: `r${revision}` });
  if (here() === begun) show(`r${before}`);
});

/** Leads from a large revision to its folder as it was before the whole change. */
export function SeeBefore({ change }) {
  const { prefix } = change;
  const see = () => goBefore(change, { prefix }, (at) => { location.hash = linkTo('browse', { prefix, at }); });
  return html`<button type="button" class="link" onClick=${see}>${text.overview.before}</button>`;
}

/** The moment before a large revision; if the store has forgotten that, the oldest that it knows. */
export const justBefore = ({ revision }, { oldest = 1 } = {}) => `r${Math.max(oldest, revision - 1)}`;

/**
 * Changes above the line, deletes below; what is looked at before the whole store. Heights grow with
 * the square root, so that a quiet hour is seen beside a busy one; the few busiest are cut.
 */
function Bars({ whole, part }) {
  const sizes = whole.flat().sort((one, other) => one - other);
  const busy = Math.max(3, sizes[Math.floor(sizes.length * 0.98)] ?? 0);
  const height = (count, room) => Math.max(2, Math.min(1, Math.sqrt(count / busy)) * room);
  const draw = (parts, row, room, up = 1) => parts
    .map((counts, index) => (counts[row] ? `M${index + 0.5} 36v${up * height(counts[row], room)}` : ''))
    .join('');
  return html`
    <svg viewBox="0 0 ${bars} 48" preserveAspectRatio="none" aria-hidden="true">
      ${whole !== part && html`<path class="whole" d=${draw(whole, 0, 30, -1)} />`}
      <path class="changes" d=${draw(part, 0, 30, -1)} />
      <path class="deletes" d=${draw(part, 1, 12)} />
    </svg>`;
}

function Axis({ from, span, left }) {
  const most = isNarrow() ? 5 : 9;
  const step = [1 / 60, 1 / 12, 1 / 6, 1, 6, 24, 120, 240, 1440, 2880]
    .map((hours) => Math.round(hours * hour))
    .find((length) => span / length <= most);
  const shift = new Date(from).getTimezoneOffset() * 60_000;
  const ticks = [];
  for (let tick = Math.ceil((from - shift) / step) * step + shift; tick < from + span; tick += step) ticks.push(tick);
  const isDay = (tick) => step >= 24 * hour || new Date(tick).getHours() + new Date(tick).getMinutes() === 0;
  return html`
    <div class="axis" aria-hidden="true">${ticks.map((tick) => html`
      <span key=${tick} class=${classes(isDay(tick) && 'day')} style=${left(tick)}>
        <span>${isDay(tick) ? format.dayOf(tick) : format.timeOfDay(tick, false)}</span>
      </span>`)}
    </div>`;
}
