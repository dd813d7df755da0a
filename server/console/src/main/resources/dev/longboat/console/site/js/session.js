import { useLayoutEffect, useRef } from './view.js';
import { steadyRest, useAnswer } from './api.js';
import { dropData } from './freshness.js';
import { Signal } from './signal.js';

/** @typedef {{ may: string, key?: string, prefix?: string, from?: string, to?: string }} Grant */
/** @typedef {{ user?: string, has_users: boolean, sees_all: boolean, admin: boolean, grants: Grant[] }} Session */

/** Who is there, and what they may do, as the server has last said. */
export const session = new Signal(/** @type {Session | undefined} */ (undefined));

/** Follows the session. When the caller or their rights change, all data leaves the page and is asked for again. */
export function useSession() {
  const { data } = useAnswer('/session', {}, { every: 2000, restAfter: steadyRest });
  const known = useRef();
  useLayoutEffect(() => {
    const now = JSON.stringify(data);
    if (!data || now === known.current) return;
    session.set(data);
    if (known.current) dropData();
    known.current = now;
  }, [data]);
  return session.use();
}

/**
 * Whether a grant has the key, or some key with the prefix.
 * @param {Grant} grant
 * @param {{ key?: string, prefix?: string }} place
 */
function touches(grant, { key, prefix = '' }) {
  const first = grant.key ?? grant.prefix ?? grant.from ?? '';
  const has = (/** @type {string} */ name) => {
    if (grant.key !== undefined) return name === first;
    return grant.prefix === undefined ? first <= name && (grant.to === undefined || name < grant.to) : name.startsWith(first);
  };
  return key === undefined ? has(prefix) || first.startsWith(prefix) : has(key);
}

/**
 * Shows its children only to somebody who may write the key `of.key`, or some key with `of.prefix`. The server decides
 * in the end; this spares people an offer that it would refuse.
 * @param {{ of?: { key?: string, prefix?: string }, children: unknown }} props
 */
export const IfWritable = ({ of = {}, children }) =>
  session.use()?.grants.some((grant) => grant.may !== 'read' && touches(grant, of)) && children;
