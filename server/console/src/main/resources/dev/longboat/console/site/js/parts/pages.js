import { useEffect, useRef } from '../view.js';
import { useAnswer } from '../api.js';

const rowsOfEntries = (page) => page.rows;
const behindEntries = ({ next }) => next && { from: next };
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/**
 * A long list, of which only those pages are asked for that somebody has seen, or is about to see. Together they are
 * one answer: when the first page has changed, the others are read again, and all are shown at once. `more` adds a
 * page, and `rewind` drops all but the first. Of a page, `rows` are its rows, and `behind` is what to add to the
 * question for the one behind it, if there is one.
 */
export function usePages(path, question, { rows = rowsOfEntries, behind = behindEntries, every } = {}) {
  const wish = useRef({}).current;

  const load = async (ask, known = [], isWanted) => {
    const { isLonger, isRewound } = wish;
    const first = isLonger && known[0] ? known[0] : await ask();
    const count = isRewound ? 1 : known.length + (isLonger ? 1 : 0);
    const pages = isSame(first, known[0]) ? known.slice(0, count) : [first];
    const needsMore = () => pages.length < count || (count > 1 && rows(pages.at(-1)).length === 0); // as in a search
    while (isWanted() && needsMore() && behind(pages.at(-1))) pages.push(await ask(behind(pages.at(-1))));
    if (isLonger) wish.isLonger = false;
    if (isRewound) wish.isRewound = false;
    return pages;
  };
  const answer = useAnswer(path, question, { every, load });
  const pages = answer.data ?? [];
  const all = pages.flatMap(rows);
  const hasMore = pages.length > 0 && Boolean(behind(pages.at(-1)));

  const more = () => {
    if (!hasMore || !answer.isCurrent || wish.isLonger) return;
    Object.assign(wish, { isLonger: true, isRewound: false });
    answer.invalidate();
  };
  const rewind = () => {
    wish.isRewound = pages.length > 1 && rows(pages[0]).length > 0;
  };
  useEffect(() => {
    if (all.length === 0) more();
  }, [answer.data]);

  return { answer: { ...answer, data: pages[0] }, rows: all, more: hasMore ? more : undefined, rewind };
}
