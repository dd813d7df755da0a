/**
 * The keyboard in every list and table. The arrows walk from row to row. Tab leaves a long list after the present row,
 * so nobody has to pass hundreds of rows to reach what comes behind them.
 */

const rowSelector = '[role=listitem], .plan-item, li, tbody > tr';
const stopSelector = 'a[href], button, input, summary, [tabindex]';
const shortMax = 10; // Tab walks through so many rows

const stopsIn = (/** @type {Element} */ row) =>
  /** @type {HTMLElement[]} */ ([...row.querySelectorAll(stopSelector)]).filter((stop) => stop.tabIndex >= 0);

/**
 * Takes stops out of the order of Tab, until the browser has chosen the next one.
 * @param {HTMLElement[]} stops
 */
function passOver(stops) {
  stops.forEach((stop) => stop.setAttribute('tabindex', '-1'));
  const restore = () => stops.forEach((stop) => stop.setAttribute('tabindex', '0'));
  addEventListener('focusout', restore, { once: true });
}

/** @param {KeyboardEvent} event */
export function walkRows(event) {
  const target = /** @type {HTMLElement} */ (event.target);
  const row = target.closest(rowSelector);
  if (!row?.parentElement || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
  const rows = [...row.parentElement.children].filter((other) => other.matches(rowSelector) && stopsIn(other).length > 0);
  const isLong = rows.length > shortMax || row.matches('[role=listitem]');
  if (event.key === 'Tab' && isLong) passOver(rows.filter((other) => other !== row).flatMap(stopsIn));
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const next = step && !target.matches('select, textarea, pre') && rows[rows.indexOf(row) + step];
  if (!next) return;
  event.preventDefault();
  stopsIn(next)[0].focus();
}
