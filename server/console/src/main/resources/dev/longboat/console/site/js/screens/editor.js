import { html, useState } from '../view.js';
import { get, put } from '../api.js';
import { brief, isText } from '../bytes.js';
import { isBrokenJson } from '../json.js';
import { text } from '../strings.js';
import { useAction } from '../parts/action.js';
import { Button, explained } from '../parts/basics.js';
import { MessageField } from '../parts/form.js';
import { tell } from '../parts/receipt.js';
import { Diff } from '../parts/value.js';

/** Texts that are not saved yet, by their keys. Who leaves a key and comes back finds his own again. */
const drafts = new Map();
addEventListener('beforeunload', (event) => drafts.size > 0 && event.preventDefault());

/** Begins anew for somebody else, who finds and saves nothing of what was open. */
export function startOver() {
  drafts.clear();
  location.reload();
}

/** The version over which somebody has begun to write; undefined if nobody has. */
export const drafted = (key) => drafts.get(key)?.version;

/** A text field knows '\n' alone, so the line breaks of a value are put back when it is saved. */
const breakOf = (value) => (value.includes('\r\n') ? '\r\n' : '\n');

/** Why a text field cannot hold a value without changing it; undefined if it can. */
export function whyNotEditable({ value }) {
  if (value === undefined) return text.value.notEditable.long;
  if (!isText(value)) return text.value.notEditable.binary;
  return value.replace(/\r\n|\r|\n/g, breakOf(value)) === value ? undefined : text.value.notEditable.breaks;
}

/** A key whose history was removed for good is like one that was deleted. */
const unlessGone = (failure) => {
  if (failure.reason !== 'NOT_FOUND') throw failure;
  return { deleted: true };
};

const draftOf = (version) => ({ version, value: version.value.replaceAll('\r\n', '\n') });

/**
 * Changes a value, and saves it only over the version that was there before. If somebody else was faster, both texts
 * are shown side by side; saving then replaces his, which stays in the history.
 */
export function Editor({ version: found, onDone }) {
  const { key } = found;
  const [{ version, value }, setDraft] = useState(() => drafts.get(key) ?? draftOf(found));
  const [theirs, setTheirs] = useState();
  const [message, setMessage] = useState('');
  const mine = value.replaceAll('\n', breakOf(version.value));
  const isBroken = isBrokenJson(value, version.value);
  const action = theirs ? text.value.replace : isBroken ? text.value.saveAnyway : text.value.save;

  const type = (event) => {
    const draft = { version, value: event.target.value };
    drafts.set(key, draft);
    setDraft(draft);
  };
  /** Leaves the key with this draft. While it was being saved, somebody may have begun to write another one. */
  const leave = (draft) => {
    if (drafts.get(key) === draft) drafts.delete(key);
    onDone();
  };
  const write = async (draft) => {
    const over = theirs ?? version;
    const seen = over.deleted ? 0 : over.revision;
    const { revision } = await put('/value', { key, value: mine, lease: over.lease, if_revision: seen, message });
    tell({ message: text.value.saved(revision), undo: revision });
    leave(draft);
  };
  const { run: save, isBusy, error } = useAction(() => {
    const draft = drafts.get(key);
    return write(draft).catch(async (failure) => {
      if (failure.status !== 409) throw failure;
      const now = await get('/value', { key }).catch(unlessGone);
      if (now.value === mine) leave(draft); // saved before, by an answer that did not arrive
      else setTheirs(now);
      return false;
    });
  });

  return html`
    <div class="tools">
      <${MessageField} isInline value=${message} onType=${setMessage} />
      <${Button} kind="main" disabled=${isBusy} onClick=${save}>${action}</>
      <${Button} disabled=${isBusy} onClick=${() => leave(drafts.get(key))}>${text.cancel}</>
      ${error
        ? html`<span class="refused" role="alert">${explained(error)}</span>`
        : html`<span class=${isBroken ? 'refused' : 'quiet'} role="status">${isBroken ? text.value.brokenJson : text.value.careful}</span>`}
    </div>
    ${theirs && html`
      <p class="notice since changed" role="alert">${text.value.conflict(theirs)}</p>
      <${Diff} before=${theirs} after=${{ value: mine }} titles=${[text.value.theirs, text.value.yours]} />`}
    <textarea class="value" aria-label=${text.value.of(brief(key))} spellcheck=${false} readOnly=${isBusy}
      value=${value} onInput=${type} />`;
}
