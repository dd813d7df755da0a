import { useEffect, useLayoutEffect, useRef, useState } from './view.js';
import { fromBase64, isText, toBase64 } from './bytes.js';
import { dropData, epoch, isPassing, overdue, report, visibility } from './freshness.js';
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
const retryAfter = 2000;
const lateAfter = 5000; // until an answer that has not come makes the page stale
const restInPast = 500; // until somebody who moved the slider seems to look
const restNow = 5000; // until a store that is not written to seems to stay as it is
let lastAnswered = Date.now();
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

export const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/** The fields that do not travel as they are: the one with the id of a lease, and those that end so and hold bytes. */
const coded = { lease: 'lease', suffix: '_base64' };
const codedField = new RegExp(`"${coded.lease}"|${coded.suffix}"`);

/** Bytes that are not text are sent in Base64, under a name that says so. */
function named(question) {
  const given = Object.entries(question).filter(([name, value]) => value !== undefined && (name !== 'at' || value));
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
export const parse = (json) => JSON.parse(json, codedField.test(json) ? revive : undefined);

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
    return await read(answer);
  } catch {
    return unanswered;
  }
}

const unanswered = { status: 0, document: { reason: 'UNREACHABLE' } };

async function read(answer) {
  const { ok, status } = answer;
  const body = await answer.text();
  const document = answer.headers.get('Content-Type')?.startsWith('application/json') ? parse(body) : undefined;
  if (ok ? document : /^[A-Z_]+$/.test(document?.reason)) return { status, document };
  if (status === 503 && body.startsWith('not ready')) return { status: 0, document: { reason: 'STARTING' } };
  if (ok || status > 500) return unanswered; // a proxy speaks for it
  return { status, document: { reason: status === 413 ? 'PROXY_LIMIT' : 'PROXY_ANSWER', message: `HTTP ${status}` } };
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
    if (isAway(answer) && isHarmless && tries < triesMax) await returned(answer);
    else if (status === 401) await signedIn();
    else if (!isRead && (status === 0 || document.applied === 'unknown')) throw { status, reason: 'UNANSWERED', message: document.message };
    else if (status === 0 || status >= 400) throw { status, ...document };
    else {
      lastAnswered = Date.now();
      if (isRead) notePace(document);
      else askAgain();
      return document;
    }
  }
}

/** Waits until the server is there again. However many wait, one knocks. */
function returned(answer) {
  if (!away.isShut) knock(answer);
  return away.shut();
}

async function knock(first) {
  for (let answer = first; isAway(answer); answer = await ask('GET', '/session', {}, AbortSignal.timeout(patience))) {
    report(away, { error: answer.document, since: lastAnswered });
    await pause(1000);
  }
  askAgain();
  away.open();
  report(away);
}

/** Waits until somebody has signed in. Whoever was there has lost access, and the data goes with it. */
function signedIn() {
  if (!login.isShut) dropData();
  return login.shut();
}

/** Tells the server who is there. Whoever calls this opens the gate `login` if all may go on. */
export async function signIn(person) {
  const { status, document } = await ask('POST', '/session', person);
  if (status === 0 || status >= 400) throw { status, ...document };
  askAgain();
  return document;
}

/** Opens a stream of events behind the one with this id, and returns its bytes. */
export async function openStream(path, question, lastId, signal) {
  const headers = { Accept: 'text/event-stream', ...(lastId && { 'Last-Event-ID': lastId }) };
  const answer = await fetch(address(path, question), { headers, signal, cache: 'no-store' }).catch(() => undefined);
  if (answer?.ok && answer.headers.get('Content-Type')?.startsWith(headers.Accept)) return answer.body;
  const { status, document } = answer ? await read(answer).catch(() => unanswered) : unanswered;
  throw { status, ...document };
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
const sparingRest = (took, every) => Math.max(every, Math.min(restMax, restShare * took), 4 * took) * (pace.isRush ? rushFactor : 1);

/** The pace for an answer that costs the server little, however long it takes. */
export const steadyRest = (took, every) => every;

/**
 * An answer that follows its question. While the next one is on its way the last one stays, and only one question is
 * asked at a time: a slider may ask sixty times a second. It is asked again `every` so many milliseconds while
 * somebody looks, whenever this page has changed something, and when the server is back.
 *
 * A failure that may pass is retried. Meanwhile the last answer stays, and the page is marked as stale. Any other
 * failure is the `error`. A refusal takes the data away, and so does any change of the caller's rights.
 *
 * A `hint` has parameters that only spare the server work: when it changes, the last answer still counts as current.
 * `load` makes one answer of several requests. It gets a function that asks with more parameters, the last answer to
 * the same question, and a function that tells whether the question still stands.
 * @param {string | false | undefined} path nothing is asked without one
 * @param {object} [query]
 * @param {{ every?: number, hint?: object, restAfter?: Function, load?: Function }} [options]
 */
export function useAnswer(path, query = {}, { every, hint, restAfter = sparingRest, load = (askOnce) => askOnce() } = {}) {
  const [, redraw] = useState();
  const turn = useRef({ answer: {} }).current;
  const era = epoch.use();
  const isSeen = visibility.use();
  const question = path && JSON.stringify([path, query, era]);

  const askNow = async () => {
    if (turn.isBusy || !turn.wanted) return;
    const asked = turn.wanted;
    const [where, what, askedIn] = JSON.parse(asked);
    const begun = performance.now();
    const known = turn.answer.asked === asked ? turn.answer.data : undefined;
    const isWanted = () => turn.wanted === asked;
    const lag = (error) => isWanted() && report(turn, { error, since: turn.answered });
    const late = known && turn.every && setTimeout(() => lag(turn.failure ?? overdue), lateAfter);
    clearTimeout(turn.rest);
    Object.assign(turn, { isBusy: true, isDue: false, rest: undefined });
    try {
      const askOnce = (more) => get(where, { ...what, ...turn.hint, ...more }, turn.every && patience);
      turn.answer = { data: await turn.load(askOnce, known, isWanted), asked, era: askedIn };
      Object.assign(turn, { failure: undefined, answered: Date.now() });
    } catch (error) {
      turn.failure = error;
      const keepsData = error.status !== 403 && turn.answer.era === askedIn;
      const isShown = !(known && turn.every && isPassing(error));
      turn.answer = { data: keepsData ? turn.answer.data : undefined, error: isShown ? error : undefined, asked, era: askedIn };
    }
    clearTimeout(late);
    const { failure } = turn;
    if (failure && !turn.answer.error) lag(failure);
    else report(turn);
    turn.isBusy = false;
    redraw(turn.answer);
    const rest = failure && isPassing(failure) ? retryAfter : failure?.status !== 403 && turn.every;
    if (turn.isDue) askNow();
    else if (rest) turn.rest = setTimeout(endRest, failure ? rest : restAfter(performance.now() - begun, rest));
  };
  const endRest = () => {
    turn.rest = undefined;
    if (visibility.value) askNow();
    else turn.isDue = true;
  };
  const invalidate = () => {
    turn.isDue = true;
    askNow();
  };

  turn.load = load;
  useLayoutEffect(() => { // asks before the page is drawn, so that the server works meanwhile
    Object.assign(turn, { wanted: question, every, hint });
    invalidate();
    asking.add(invalidate);
    return () => {
      turn.wanted = undefined;
      asking.delete(invalidate);
      report(turn);
    };
  }, [question, every, JSON.stringify(hint)]);
  useLayoutEffect(() => {
    if (isSeen && turn.isDue) askNow();
  }, [isSeen]);

  const answer = turn.answer.era === era ? turn.answer : {};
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
