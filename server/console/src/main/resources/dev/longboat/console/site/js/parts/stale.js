import { html, useEffect, useState } from '../view.js';
import { staleness } from '../freshness.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Icon, meaning } from './basics.js';

/** Says that the page is not current, why, and how old it is. */
export function Stale() {
  const lag = staleness.use();
  const [, setTick] = useState(0);
  useEffect(() => {
    const timer = lag && setInterval(() => setTick(Date.now()), 1000);
    return () => clearInterval(timer);
  }, [Boolean(lag)]);
  // Only the reason is an alert, or a screen reader would read the age out every second.
  return lag && html`
    <aside class="stale" aria-label=${text.stale.title}>
      <${Icon} name="alert" />
      <p><b role="alert">${meaning(lag.error)}.</b> ${text.stale.age(format.since(Math.min(lag.since, Date.now() - 1000)))}</p>
    </aside>`;
}

/**
 * The sentence that says how things are. A stale page keeps bad news, but does not claim that all is well.
 * @param {{ title: string, isBad?: boolean, children?: unknown }} props
 */
export const Verdict = ({ title, isBad, children }) => html`
  <div class="verdict">
    ${staleness.use() && !isBad ? html`<h1>${text.stale.unknown}</h1>` : html`<h1>${title}</h1>${children}`}
  </div>`;
