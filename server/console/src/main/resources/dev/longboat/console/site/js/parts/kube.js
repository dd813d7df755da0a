import { html, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { text } from '../strings.js';
import { Button, explained } from './basics.js';

/** The objects of Kubernetes, which the server turns into YAML. */

/** @typedef {{ key: string, revision: number, value?: string, deleted?: boolean, isObject?: boolean }} Version */
/** @typedef {{ reason: string, arguments: string[], message: string }} Note */

/** Whether a version has an object of Kubernetes: in protobuf, encrypted, or in JSON. */
export const isObject = (/** @type {Version | undefined} */ version) => {
  const { key = '', value = '' } = version ?? {};
  return version?.isObject || value.startsWith('k8s\0') || value.startsWith('k8s:enc:')
    || (key.includes('/registry/') && /^\{"(apiVersion|kind)":/.test(value));
};

/** Whether a restore may begin at this version's key. */
export const isRestorable = (/** @type {Version} */ version) =>
  /\/registry\/.+\/./.test(version.key) && Boolean(version.deleted || isObject(version));

/** A note of the server, in the language of the page. */
export function translated(/** @type {Note} */ note) {
  const words = [...note.arguments];
  const notes = /** @type {Record<string, string | undefined>} */ (text.kube.notes);
  return notes[note.reason]?.replace(/%s/g, () => words.shift() ?? '') ?? note.message;
}

/** @param {{ notes: Note[] }} props */
export const Notes = ({ notes }) => notes.map((note) => html`<p class="notice">${translated(note)}</p>`);

/**
 * A version with its YAML in place of the value, and what the server says about that.
 * @param {Version | undefined} version
 * @param {{ isWanted: boolean, secrets: boolean, against?: number }} options
 */
function useDecoded(version, { isWanted, ...question }) {
  const isDecoded = isWanted && isObject(version);
  const { data, error, isCurrent } =
    useAnswer(isDecoded && '/kube/object', { key: version?.key, revision: version?.revision, ...question });
  if (!isDecoded) return { version };
  if (error) return { version: { ...version, value: '' }, note: explained(error) };
  if (!isCurrent || !data) return { version: { ...version, value: '', isAwaited: true } };
  const value = data.yaml.replace(/\n$/, '');
  return { version: { ...version, value }, note: data.note && translated(data.note), isMasked: data.masked };
}

/**
 * Two versions as they are to be shown, and the notes and buttons that go above them. Only objects of Kubernetes are
 * changed, and only if no other type was chosen.
 * @param {Version | undefined} before
 * @param {Version | undefined} after
 */
export function useYaml(before, after, as = 'auto') {
  const [revealedKey, reveal] = useState();
  const key = (after ?? before)?.key;
  const options = { isWanted: as === 'auto', secrets: key !== undefined && revealedKey === key };
  const sides = [useDecoded(before, options), useDecoded(after, { ...options, against: before?.revision })];
  const notes = new Set(sides.map(({ note }) => note).filter(Boolean));
  const above = html`
    ${[...notes].map((note) => html`<p class="notice">${note}</p>`)}
    ${options.isWanted && (options.secrets || sides.some(({ isMasked }) => isMasked)) && html`
      <div class="tools">
        <${Button} onClick=${() => reveal(options.secrets ? undefined : key)}>
          ${options.secrets ? text.kube.hide : text.kube.reveal}
        </>
      </div>`}`;
  return [sides[0].version, sides[1].version, above];
}
