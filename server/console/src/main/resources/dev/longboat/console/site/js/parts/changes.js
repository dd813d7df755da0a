import { useEffect, useMemo, useState } from '../view.js';
import { get } from '../api.js';
import { epoch } from '../freshness.js';
import { useStream } from '../stream.js';

/** @typedef {{ key: string, revision: number }} Change */
/** @typedef {{ isReplaced: boolean, after: number }} Gap Changes after this revision may be missing. */

/** How many changes a list holds. */
export const kept = 2000;
const recent = 50; // revisions that are shown first, so that there is something to see
const rest = 200; // milliseconds: while a hand moves the slider, no stream is opened
const forgotten = ['REVISION_TRIMMED', 'VERSION_FORGOTTEN'];
const replaced = ['REVISION_LOST', 'REVISION_FUTURE'];

/** What has happened to the keys with a prefix: each change once, and a gap wherever the server cannot tell them. */
class Feed {
  /** @type {Change[]} the oldest first */
  #changes = [];
  #told = 0;
  #first = 0;
  /** @type {Gap[]} */
  #gaps = [];
  /** @type {string | undefined} where the stream goes on */
  #id;
  /** @type {number | undefined} where it begins after a gap, until it has an id again */
  #next;
  /** The newest revision that was told, with its keys. A stream may begin this revision again. */
  #last = { revision: 0, keys: new Set() };

  /**
   * @param {string} prefix
   * @param {number} from the first revision, or 0 for what happens now. A replay ends when the list is full
   * @param {number} passed how many changes are left out at the beginning
   */
  constructor(prefix, from, passed) {
    this.prefix = prefix;
    this.from = from;
    this.passed = passed;
  }

  get #isFull() {
    return this.from > 0 && this.#told >= this.passed + kept;
  }

  /** Changes whenever `view` would. */
  get version() {
    return this.#told + this.#gaps.length;
  }

  view() {
    const total = Math.max(0, this.#told - this.passed);
    return { changes: this.#changes.slice(-kept).reverse(), total, first: this.#first, gaps: this.#gaps, isFull: this.#isFull };
  }

  /** @param {import('../stream.js').Open} open */
  async follow(open) {
    // Only the recent changes at the beginning, and those behind a gap, may lack what the store has forgotten.
    for (let skips = !this.#id && (this.#next ?? this.from) === 0; !this.#isFull;) {
      try {
        await this.#read(open, skips);
        skips = false;
      } catch (error) {
        const { reason } = Object(error);
        const isReplaced = replaced.includes(reason);
        if ((skips && !this.#id) || !(isReplaced || forgotten.includes(reason))) throw error;
        const after = this.#id ? parseInt(this.#id, 10) : (this.#next ?? this.from) - 1;
        if (isReplaced || this.#gaps.at(-1)?.after !== after) this.#gaps = [...this.#gaps, { isReplaced, after }];
        if (isReplaced) this.#last = { revision: 0, keys: new Set() };
        this.#next = isReplaced ? 0 : after + 1;
        this.#id = undefined;
        skips = true;
      }
    }
  }

  /**
   * Reads until the list is full. A stream that `skips` what is forgotten ends as soon as it has caught up.
   * @param {import('../stream.js').Open} open
   * @param {boolean} skips
   */
  async #read(open, skips) {
    const { newest, oldest } = skips ? await get('/moment') : { newest: 0, oldest: 0 };
    const from = this.#next ?? this.from;
    const begin = from ? { from_revision: Math.max(from, oldest + 1) } : { recent };
    const question = { prefix: this.prefix, skip_forgotten: skips, ...(this.#id ? {} : begin) };
    for await (const { id, data } of open('/watch', question, this.#id)) {
      this.#id = id ?? this.#id;
      if (data) this.#take(data);
      if (this.#isFull || (skips && parseInt(id ?? '', 10) >= newest)) return;
    }
  }

  /** @param {Change} change */
  #take(change) {
    if (change.revision > this.#last.revision) this.#last = { revision: change.revision, keys: new Set() };
    if (this.#last.keys.has(change.key)) return;
    this.#last.keys.add(change.key);
    this.#told += 1;
    if (this.#told <= this.passed) return;
    this.#first ||= change.revision;
    if (this.#changes.push(change) > 2 * kept) this.#changes.splice(0, kept);
  }
}

/**
 * The newest changes, drawn four times a second at most. While `isPaused` they stay as they are, and `waiting` counts
 * those that have come since.
 * @param {string} prefix
 * @param {number | undefined} from undefined while it is not known yet
 * @param {number} passed
 * @param {boolean} isPaused
 */
export function useChanges(prefix, from, passed, isPaused) {
  /** @type {Feed} */
  const feed = useMemo(() => new Feed(prefix, from ?? 0, passed), [prefix, from, passed, epoch.use()]);
  const [started, start] = useState();
  const [version, setVersion] = useState(0);
  useEffect(() => {
    const starting = setTimeout(() => from !== undefined && start(feed), rest);
    const drawing = setInterval(() => setVersion(feed.version), 250);
    return () => {
      clearTimeout(starting);
      clearInterval(drawing);
    };
  }, [feed]);
  const stream = useStream(useMemo(() => (started === feed ? feed.follow.bind(feed) : undefined), [started, feed]));
  /** @type {ReturnType<Feed['view']>} */
  const latest = useMemo(() => feed.view(), [feed, version]);
  const shown = useMemo(() => latest, [feed, isPaused || latest]);
  return { ...stream, ...shown, gaps: latest.gaps, waiting: latest.total - shown.total };
}
