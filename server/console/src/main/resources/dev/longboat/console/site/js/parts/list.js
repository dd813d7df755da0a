import { html, isNarrow, useEffect, useRef, useState } from '../view.js';

const finger = 44;
const spare = 6; // rows drawn above and below those that can be seen
const ahead = 100; // rows that are there before somebody scrolls to them

/** Draws those of many rows that can be seen. */
export function VirtualList({ rows, height: usual, render, label, onTop, onEnd, onSeen }) {
  const height = isNarrow() ? Math.max(usual, finger) : usual;
  const list = useRef();
  const wasBelow = useRef(false);
  const [top, setTop] = useState(0);
  const [size, setSize] = useState(800);
  const seenFrom = Math.floor(top / height);
  const seenTo = Math.ceil((top + size) / height);
  const first = Math.min(rows.length, Math.max(0, seenFrom - spare));
  const last = Math.min(rows.length, seenTo + spare);

  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setSize(entry.contentRect.height));
    observer.observe(list.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => onSeen?.(Math.max(0, seenFrom), seenTo), [seenFrom, seenTo]);
  useEffect(() => {
    if (last + ahead >= rows.length) onEnd?.();
  }, [last, rows.length]);
  useEffect(() => {
    if (first === 0 && wasBelow.current) onTop?.();
    wasBelow.current = first > 0;
  }, [first === 0]);

  return html`
    <div class="virtual" ref=${list} role="list" aria-label=${label}
        onScroll=${() => setTop(list.current.scrollTop)}>
      <div style=${{ height: `${first * height}px` }} />
      ${rows.slice(first, last).map((row, index) => html`
        <div role="listitem" key=${first + index} style=${{ height: `${height}px` }}>${render(row)}</div>`)}
      <div style=${{ height: `${(rows.length - last) * height}px` }} />
    </div>`;
}
