import { useEffect, useLayoutEffect, useRef, useState } from './view.js';
import { fromBase64, isText, toBase64 } from './bytes.js';
import { Gate } from './gate.js';

/**
 * The one way to data: the server's JSON API. While the server is away, or asks who is there, calls wait. Then they
 * go on by themselves, so no screen need know of either, and what somebody has typed stays where it is.
 */

export const away = new Gate();
export const login = new Gate();

/** The user of all who have not signed in, on a server that lets them do something. */
export const guest = 'guest';

const patience = 10_000; // for what is asked for again and again
const triesMax = 5;
const restInPast = 500; // until somebody who moved the slider seems to look
const restNow = 5000; // until a store that is not written to seems to stay as it is
const asking = new Set();
const askAgain = () => asking.forEach((invalidate) => invalidate());

export const get = (path, question, limit) => request('GET', path, question, limit);
export const put = (path, question) => request('PUT', path, question);
export const remove = (path, question) => request('DELETE', path, question);
export const post = (path, question) => request('POST', path, question);

/** A proxy may show the page under a sub-path. The API is then there too, and the login has a cookie of its own. */
export const home = new URL('.', location.href).pathname;
const sender = home === '/' ? 'console' : 'sub-path';

const address = (path, question) => `api/v1${path}?${new URLSearchParams(named(question))}`;

/** Where a browser finds the bytes of a value, to keep them in a file. */
export const rawAddress = (key, at) => address('/value/raw', { key, at });

/** Where it finds the keys of a folder as a file. */
export const exportAddress = (/** @type {object} */ question) => address('/export', question);

const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/** The fields that do not travel as they are: the one with the id of a lease, and those that end so and hold bytes. */
const coded = { lease: 'lease', suffix: '_base64' };
const codedField = new RegExp(`"${coded.lease}"|${coded.suffix}"`);

/** Bytes that are not text are sent in Base64, under a name that says so. */
function named(question) {
  const given = Object.entries(question).filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    given.map(([name, value]) => (isText(String(value)) ? [name, value] : [name + coded.suffix, toBase64(value)])),
  );
}

/** For `JSON.parse`: such bytes become strings, and the id of a lease does too, because it is too long for a number. */
function revive(name, value, { source } = {}) {
  if (name === coded.lease) return source ?? value;
  if (!name.endsWith(coded.suffix)) return value;
  this[name.slice(0, -coded.suffix.length)] = fromBase64(value);
  return undefined;
}

/** Reviving takes several times as long as reading, and most documents have nothing to revive. */
const parse = (json) => JSON.parse(json, codedField.test(json) ? revive : undefined);

/**
 * Asks once. Returns the document and the status of HTTP, which is 0 if our server did not answer. If the question has
 * a `body`, that is sent as it is, and the rest stands in the address.
 */
async function ask(method, path, { body, ...question } = {}, signal) {
  const isInAddress = method === 'GET' || Boolean(body);
  try {
    const answer = await fetch(isInAddress ? address(path, question) : `api/v1${path}`, {
      method,
      headers: { 'Content-Type': body ? 'application/octet-stream' : 'application/json', 'X-Longboat': sender },
      body: isInAddress ? body : JSON.stringify(named(question)),
      signal,
    });
    const isDocument = answer.headers.get('Content-Type')?.startsWith('application/json');
    const { ok, status } = answer;
    const document = isDocument ? parse(await answer.text()) : undefined;
    if (ok ? document : /^[A-Z_]+$/.test(document?.reason)) return { status, document };
    if (ok || status > 500) return { status: 0, document: {} }; // a proxy speaks for it
    return { status, document: { reason: status === 413 ? 'PROXY_LIMIT' : 'PROXY_ANSWER', message: `HTTP ${status}` } };
  } catch {
    return { status: 0, document: {} };
  }
}

/** Whether the server is not there, or is starting or stopping. */
const isAway = ({ status, document }) => status === 0 || document.reason === 'SERVER_STOPPING';

/**
 * Asks until there is an answer. A write that was perhaps done is not repeated, and nothing is that goes unanswered
 * although the server is there.
 */
async function request(method, path, question, limit) {
  const isRead = method === 'GET';
  for (let tries = 1; ; tries += 1) {
    const answer = await ask(method, path, question, limit ? AbortSignal.timeout(limit) : undefined);
    const { status, document } = answer;
    const isHarmless = isRead || document.applied === 'no';
    if (isAway(answer) && isHarmless && tries < triesMax) await returned();
    else if (status === 401) await login.shut();
    else if (!isRead && (status === 0 || document.applied === 'unknown')) throw { status, reason: 'UNANSWERED' };
    else if (status === 0 || status >= 400) throw { status, ...document };
    else {
      if (isRead) notePace(document);
      else askAgain();
      return document;
    }
  }
}

/** Waits until the server is there again. However many wait, one knocks. */
function returned() {
  if (!away.isShut) knock();
  return away.shut();
}

async function knock() {
  await pause(1000);
  const answer = await ask('GET', '/session', {}, AbortSignal.timeout(patience));
  if (isAway(answer)) knock();
  else away.open();
}

/** Tells the server who is there. Whoever calls this opens the gate `login` if all may go on. */
export async function signIn(person) {
  const { status, document } = await ask('POST', '/session', person);
  if (status === 0 || status >= 400) throw { status, ...document };
  askAgain();
  return document;
}

/**
 * Tells each event of a stream until the returned function is called. After a cut the browser comes back by itself
 * and names the last event. When it is refused, this asks again, with what `question` then returns for the oldest
 * revision that the server knows. Nothing is streamed to a hidden page, because browsers open few connections.
 */
export function stream(path, question, tell) {
  let events;
  const listen = (oldest = 0) => {
    events?.close();
    const mine = new EventSource(address(path, question(oldest)));
    events = mine;
    mine.onmessage = ({ data }) => tell(parse(data));
    mine.onerror = async () => {
      if (mine.readyState !== EventSource.CLOSED) return;
      await pause(2000);
      const moment = await get('/moment').catch(() => ({})); // lasts until the server is there, and knows who asks
      if (events === mine) listen(moment.oldest);
    };
  };
  const turn = () => {
    if (!document.hidden) return listen();
    events?.close();
    events = undefined;
  };
  turn();
  document.addEventListener('visibilitychange', turn);
  return () => {
    document.removeEventListener('visibilitychange', turn);
    events?.close();
    events = undefined;
  };
}

const restShare = 100;
const restMax = 8000;

const rushMin = 1000; // revisions a second
const rushFactor = 3;
let pace = {};

/** Notes how fast the store is written to, from an answer that names its newest revision. */
function notePace({ newest }) {
  const time = performance.now();
  if (!Number.isInteger(newest) || time < pace.time + 1000) return;
  pace = { newest, time, isRush: (newest - pace.newest) * 1000 >= rushMin * (time - pace.time) };
}

/**
 * An open page must take little from a busy server. So what took long to answer is repeated less often, and so is
 * everything while the store changes faster than anybody can follow.
 */
const sparingRest = (took, every) => Math.max(every, Math.min(restMax, restShare * took)) * (pace.isRush ? rushFactor : 1);

/** The pace for an answer that costs the server little, however long it takes. */
export const steadyRest = (took, every) => every;

/**
 * An answer that follows its question. While the next one is on its way the last one stays, and only one question is
 * asked at a time: a slider may ask sixty times a second. It is asked again `every` so many milliseconds while
 * somebody looks, and whenever this page has changed something. A page that was hidden asks what has become due.
 * A `hint` has parameters that only spare the server work: when it changes, the last answer still counts as current.
 */
export function useAnswer(path, query = {}, { every, hint, restAfter = sparingRest } = {}) {
  const [answer, setAnswer] = useState({});
  const turn = useRef({}).current;
  const question = path && JSON.stringify([path, query]);

  const askNow = async () => {
    if (turn.isBusy || !turn.wanted) return;
    const asked = turn.wanted;
    const begun = performance.now();
    let isRefused = false; // and would be refused again
    clearTimeout(turn.rest);
    Object.assign(turn, { isBusy: true, isStale: false, rest: undefined });
    try {
      const [where, what] = JSON.parse(asked);
      setAnswer({ data: await get(where, { ...what, ...turn.hint }, turn.every && patience), asked });
    } catch (error) {
      setAnswer(({ data }) => ({ data, error, asked }));
      isRefused = error.status === 403;
    }
    turn.isBusy = false;
    if (turn.isStale) askNow();
    else if (turn.every && !isRefused) turn.rest = setTimeout(endRest, restAfter(performance.now() - begun, turn.every));
  };
  const askIfDue = () => document.hidden || turn.rest || askNow();
  const endRest = () => {
    turn.rest = undefined;
    askIfDue();
  };
  const invalidate = () => {
    turn.isStale = true;
    askNow();
  };

  useLayoutEffect(() => { // asks before the page is drawn, so that the server works meanwhile
    Object.assign(turn, { wanted: question, every, hint });
    invalidate();
    asking.add(invalidate);
    document.addEventListener('visibilitychange', askIfDue);
    return () => {
      turn.wanted = undefined;
      asking.delete(invalidate);
      document.removeEventListener('visibilitychange', askIfDue);
    };
  }, [question, every, JSON.stringify(hint)]);

  return { ...answer, isCurrent: answer.asked === question, invalidate };
}

/**
 * The same answer with every key counted, once an answer with estimates has stood still for a while. Counting takes
 * seconds, so it is given up as soon as something else is asked, and not begun for a present that has passed.
 */
export function useExact(path, query, { data, asked, isCurrent }, isEstimated = ({ estimated }) => estimated) {
  const [exact, setExact] = useState({});
  const place = isCurrent && data && isEstimated(data) ? `${data.revision} ${asked}` : undefined;

  useEffect(() => {
    if (!place) return undefined;
    const end = new AbortController();
    const isStill = async () => (await ask('GET', '/moment', {}, end.signal)).document.revision === data.revision;
    const count = async () => {
      if (!query.at && !(await isStill())) return;
      const { status, document: counted } = await ask('GET', path, { ...query, exact: 1 }, end.signal);
      if (status === 200 && counted.revision === data.revision) setExact({ place, counted });
    };
    const timer = setTimeout(count, query.at ? restInPast : restNow);
    return () => {
      clearTimeout(timer);
      end.abort();
    };
  }, [place]);

  return exact.place === place ? exact.counted : undefined;
}
