import { html } from '../view.js';
import { go, here } from '../address.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Button, explained } from './basics.js';

/** The parts of the dialogs that create a key, import and export. The address says which one is open. */

/** @typedef {{ status?: number, reason?: string, message?: string }} Failure */
/** @typedef {{ key?: string, prefix?: string, at?: string }} Place */
/** @typedef {{ name: string, body: Blob }} ChosenFile */
/** @typedef {{ currentTarget: HTMLInputElement }} FieldEvent */

export const fileMax = 16 * 1_048_576; // the longest body of a request

/** @param {'new' | 'import' | 'export' | 'undo' | 'restore' | 'delete'} dialog */
export const openDialog = (dialog) => go({ dialog }, { soft: true });

/** A dialog also reports its end when the address has closed it. A late write could then undo a click on a link. */
export const closeDialog = () => Object(here()).dialog && go({ dialog: undefined }, { soft: true });

/**
 * Closes the dialog, and shows the key or the folder that it has written.
 * @param {Place} place
 */
export const showWritten = ({ key, prefix }) =>
  go({ screen: 'browse', key, prefix: prefix || undefined, search: undefined, dialog: undefined, view: undefined });

/** The buttons that bring keys into the store. */
export const WriteButtons = () => html`
  <${Button} kind="main" icon="more" onClick=${() => openDialog('new')}>${text.create.open}</>
  <${Button} onClick=${() => openDialog('import')}>${text.importing.open}</>`;

/**
 * A line of text with its label.
 * @param {{ label: string, name: string, value: string, onType: (value: string) => void }} props
 */
export const TextField = ({ label, onType, ...rest }) => html`
  <label class="field">${label}
    <input autocomplete="off" autocapitalize="off" spellcheck=${false} ...${rest}
      onInput=${(/** @type {FieldEvent} */ event) => onType(event.currentTarget.value)} />
  </label>`;

/**
 * The message that a write carries into the log. `isInline` beside a button that writes without a dialog.
 * @param {{ value: string, onType: (value: string) => void, isInline?: boolean }} props
 */
export const MessageField = ({ value, onType, isInline }) => (isInline
  ? html`
    <input class="inline-message" name="message" autocomplete="off" maxlength="1024" aria-label=${text.log.message}
      placeholder=${text.log.message} value=${value}
      onInput=${(/** @type {FieldEvent} */ event) => onType(event.currentTarget.value)} />`
  : html`<${TextField} label=${text.log.message} name="message" maxlength="1024" value=${value} onType=${onType} />`);

/** The option of lbclient for that message. */
export const messageWords = (/** @type {string} */ message) => (message ? ['-m', message] : []);

/**
 * A checkbox with its label.
 * @param {{ label: string, name: string, checked: boolean, onCheck: (checked: boolean) => void }} props
 */
export const CheckField = ({ label, onCheck, ...rest }) => html`
  <label class="check">
    <input type="checkbox" ...${rest} onChange=${(/** @type {FieldEvent} */ event) => onCheck(event.currentTarget.checked)} />
    ${label}
  </label>`;

/**
 * Lets somebody choose a file. It is read at once, so what is sent later is what was checked. The field then holds
 * that copy, because a browser reports no change if the file that a field holds is chosen again.
 * @param {{ label: string, onChoose: (file?: ChosenFile) => void, onFail: (failure: Failure) => void }} props
 */
export function FileField({ label, onChoose, onFail }) {
  /** @param {FieldEvent} event */
  const choose = async ({ currentTarget: input }) => {
    const file = input.files?.[0];
    onChoose(undefined);
    if (!file) return;
    try {
      if (file.size > fileMax) throw { reason: 'VALUE_TOO_LARGE', message: text.create.fileMax(format.bytes(fileMax)) };
      const body = new Blob([await file.arrayBuffer()]);
      if (input.files?.[0] !== file) return;
      const copy = new DataTransfer();
      copy.items.add(new File([body], file.name));
      input.files = copy.files;
      onChoose({ name: file.name, body });
    } catch (failure) {
      input.value = '';
      onFail(failure instanceof Error ? { reason: 'MESSAGE_MALFORMED', message: failure.message } : Object(failure));
    }
  };
  return html`<label class="field">${label}<input type="file" onChange=${choose} /></label>`;
}

/**
 * The foot of a dialog: what went wrong or else a note, Cancel, and the children.
 * @param {{ error?: Failure, note?: string, onCancel?: () => void, children: unknown }} props
 */
export const Footer = ({ error, note, onCancel = closeDialog, children }) => html`
  <footer>
    ${error ? html`<p class="refused" role="alert">${explained(error)}</p>` : html`<p class="quiet">${note}</p>`}
    <${Button} onClick=${onCancel}>${text.cancel}</>
    ${children}
  </footer>`;
