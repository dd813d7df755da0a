import { classes, html, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { go } from '../address.js';
import { parseMoment } from '../moment.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Button } from './basics.js';
import { bars, Track } from './track.js';

const hour = 3_600_000;
const spans = Object.entries({ '5m': 1 / 12, '15m': 1 / 4, '1h': 1, '8h': 8, '2d': 48, '7d': 168, '30d': 720, '1y': 8760 });
const usualMax = 48 * hour;

/**
 * One slider for the whole console. It shows how much changed in what is looked at, and when, and
 * moves every screen to the moment under its needle.
 */
export function TimeBar({ address, moment, isPartial, scope, follows, folder }) {
  const isPast = Boolean(address.at);
  const time = isPast ? timeOf(address.at, moment) : Date.now();
  const usual = useUsualZoom(moment);
  const chosen = spans.findIndex(([name]) => name === address.span);
  const zoom = Math.max(chosen < 0 ? usual : chosen, zoomReaching(Date.now() - time));
  const span = Math.round(spans[zoom][1] * hour);
  const to = Math.ceil(Date.now() / (span / bars)) * (span / bars); // steady while a bar fills
  const range = { from_ms: to - span, to_ms: to, parts: bars };
  const isPart = Boolean(scope.key || scope.prefix);
  const whole = useAnswer('/timeline', range, { every: 5000 }).data;
  const part = useAnswer(isPart && '/timeline', { ...scope, ...range }, { every: 5000 }).data;
  const magnify = (step) => spans[zoom + step] && go({ span: spans[zoom + step][0] }, { soft: true });
  const place = moment && (isPast && !follows ? text.time.always : text.time.revision(moment.revision));

  return html`
    <header aria-label=${text.time.bar}>
      <div class="moment">
        <${Clock} address=${address} time=${time} />
        <p><strong role="status">${isPast && text.time.past}</strong> ${place} ${isPartial && text.time.partial}</p>
        ${isPast && folder !== undefined && html`
          <${IfWritable} of=${{ prefix: folder }}>
            <${Button} kind="past" icon="back" onClick=${() => go({ revert: 1 })}>${text.revert.open(folder)}</>
          </>`}
        ${isPast && html`<${Button} onClick=${() => go({ at: '' })}>${text.time.leave} <kbd>Esc</kbd></>`}
      </div>
      <${Track} ...${{ address, moment, scope, time, magnify, whole, from: to - span, span, timeline: isPart ? part : whole }} />
      <div class="zoom">
        <${Button} kind="plain" icon="more" label=${text.time.closer} disabled=${zoom === 0} onClick=${() => magnify(-1)} />
        <${Button} kind="plain" icon="less" label=${text.time.wider} disabled=${!spans[zoom + 1]} onClick=${() => magnify(1)} />
      </div>
    </header>`;
}

/** The time of the moment that is shown. For a revision, the server tells it. */
const timeOf = (at, moment) => (at[0] === 'r' ? moment?.stamp_ms ?? Date.now() : moment?.as_of_ms ?? Date.parse(at));

/** The shortest span that reaches back so far, or else the longest. */
function zoomReaching(age) {
  const reaching = spans.findIndex(([, hours]) => hours * hour >= age);
  return reaching < 0 ? spans.length - 1 : reaching;
}

/** The span until somebody chooses one: two days, or less if the store remembers nothing that old. */
function useUsualZoom(moment) {
  const oldest = useAnswer(moment && '/moment', { at: `r${moment?.oldest}` }).data;
  const age = oldest ? Date.now() - (oldest.stamp_ms ?? Date.now()) : usualMax;
  return zoomReaching(Math.min(age, usualMax));
}

/** Tells the moment, and takes another as people type it. */
function Clock({ address, time }) {
  const [typed, setTyped] = useState();
  const [isWrong, setWrong] = useState(false);
  const shown = address.at ? format.sentence(format.moment(time, true)) : text.time.now;

  const submit = async (event) => {
    event.preventDefault();
    const at = typed === undefined ? address.at ?? '' : await parseMoment(typed).catch(() => undefined);
    setWrong(at === undefined);
    if (at === undefined) return;
    go({ at });
    document.activeElement.blur();
  };
  const leave = () => {
    setTyped(undefined);
    setWrong(false);
  };

  return html`
    <form class="clock" onSubmit=${submit}>
      <input id="moment" aria-label=${text.time.field} aria-invalid=${String(isWrong)} aria-describedby="moment-hint"
        autocomplete="off" spellcheck=${false} value=${typed ?? shown}
        onFocus=${(event) => event.target.select()} onInput=${(event) => setTyped(event.target.value)} onBlur=${leave} />
      <span id="moment-hint" class=${classes('hint', isWrong && 'wrong')}>${isWrong ? text.time.wrong : text.time.hint}</span>
    </form>`;
}
