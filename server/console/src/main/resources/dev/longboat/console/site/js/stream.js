import { useEffect, useState } from './view.js';
import { away, get, openStream, parse, pause } from './api.js';
import { epoch, isPassing, report, visibility } from './freshness.js';

/** @typedef {import('./freshness.js').Failure} Failure */
/** @typedef {{ id?: string, data?: any }} Message An id without data says how far a quiet stream has come. */
/** @typedef {(path: string, question: object, lastId?: string) => AsyncGenerator<Message>} Open */

const silenceMax = 45_000; // the server sends a sign of life far more often
const retry = 1000;

/**
 * Reads server-sent events. `EventSource` would hide why a stream is refused, and the ids that come without data.
 * @param {any} body the bytes of the answer
 * @returns {AsyncGenerator<Message>}
 */
async function* messagesOf(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  const end = () => reader.cancel().catch(() => {});
  try {
    for (let rest = ''; ;) {
      const silence = setTimeout(end, silenceMax);
      const { value } = await reader.read().catch(() => ({ value: undefined }));
      clearTimeout(silence);
      if (value === undefined) throw { status: 0 };
      const blocks = (rest + value).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) {
        const fields = block.split('\n').map((line) => /^(\w+): (.*)$/s.exec(line)?.slice(1) ?? []);
        const { id, event, data } = Object.fromEntries(fields);
        if (event === 'failure') throw { status: 503, ...parse(data) };
        yield { id, data: data && parse(data) };
      }
    }
  } finally {
    end();
  }
}

/**
 * Keeps a stream open while the page can be seen, because browsers have few connections. `follow` reads it, and is
 * called again after each cut, so it must remember its place. It returns when it needs nothing more. While the stream is
 * cut, the page is marked as stale. `error` is a refusal that will last.
 * @param {((open: Open) => Promise<void>) | undefined} follow is kept by the caller as long as it wants the same stream
 * @returns {{ isOpen?: boolean, error?: Failure }}
 */
export function useStream(follow) {
  const [state, setState] = useState({});
  const isWanted = [visibility.use(), !away.useShut(), follow].every(Boolean);
  const era = epoch.use();

  useEffect(() => {
    if (!follow || !isWanted) return undefined;
    const end = new AbortController();
    const { signal } = end;
    let since = Date.now();
    /** @type {Open} */
    async function* open(path, question, lastId) {
      const body = await openStream(path, question, lastId, signal);
      report(end);
      setState({ follow, isOpen: true });
      try {
        for await (const message of messagesOf(body)) {
          signal.throwIfAborted();
          yield message;
        }
      } finally {
        since = Date.now();
      }
    }
    const keep = async () => {
      for (;;) {
        const error = await follow(open).catch((failure) => failure);
        if (signal.aborted || !error) return;
        if (error.status === 401) await get('/moment').catch(() => {}); // lasts until somebody has signed in
        else if (!isPassing(error)) {
          report(end);
          setState({ follow, error });
          return;
        }
        if (signal.aborted) return;
        report(end, { error: { reason: 'UNREACHABLE', ...error }, since });
        setState({});
        await pause(retry);
      }
    };
    keep();
    return () => {
      end.abort();
      report(end);
      setState({});
    };
  }, [follow, isWanted, era]);

  return state.follow === follow ? state : {};
}
