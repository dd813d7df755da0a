import { classes, html, useEffect, useRef } from '../view.js';
import { briefName } from '../bytes.js';
import { language } from '../language.js';
import { nameStart } from '../paths.js';
import { text } from '../strings.js';
import { translated } from '../translation.js';
import * as format from '../format.js';
import { icons } from './icons.js';

/** The small parts that every screen is made of. */

export const Icon = ({ name }) => html`
  <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${icons[name]} /></svg>`;

export const Logo = () => html`
  <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
    <path d="M2 8.5c1.2 6 4.6 9 10 9s8.8-3 10-9c-2.4 2.8-5.8 4-10 4s-7.6-1.2-10-4z" />
    <path class="mast" d="M12 4v6" />
  </svg>`;

/** A button; `kind` is main, past, danger or plain, `label` names one that has only an icon. */
export const Button = ({ kind, icon, label, children, ...rest }) => html`
  <button type="button" class=${classes('button', kind, !children && 'bare')} aria-label=${label} title=${label} ...${rest}>
    ${icon && html`<${Icon} name=${icon} />`}${children}
  </button>`;

/** Choices of which one holds, as tabs look. */
export const Choice = ({ label, options, chosen, onChoose }) => html`
  <div class="choice" role="group" aria-label=${label}>
    ${options.map(([value, name]) => html`
      <button type="button" aria-pressed=${String(value === chosen)} onClick=${() => onChoose(value)}>${name}</button>`)}
  </div>`;

/** A field that searches as one types; '/' goes there. */
export const Search = ({ label, value, onSearch }) => html`
  <label class="search">
    <${Icon} name="search" />
    <input type="search" aria-label=${label} placeholder=${label} value=${value}
      onInput=${(event) => onSearch(event.target.value)} />
  </label>`;

/** A big number, its unit and what it counts. */
export const Figure = ({ parts: [value, unit], label, note }) => html`
  <div class="figure">
    <div class="label">${label}</div>
    <div class="value">${value}${unit && html`<span class="unit"> ${unit}</span>`}</div>
    ${note && html`<div class="note">${note}</div>`}
  </div>`;

/** What a colour stands for, and how much of it there is. */
export const Legend = ({ tone, name, amount }) => html`
  <span class="legend"><i class=${tone} />${name}${amount && html` <b>${amount}</b>`}</span>`;

/** A time, relative or as the children have it, with the exact one in UTC behind it. */
export const When = ({ time, children }) => html`
  <time datetime=${format.exactUtc(time)} title=${format.exactUtc(time)}>${children ?? format.since(time)}</time>`;

/** When something was done, and by whom if that is known. */
export const Done = ({ what: { stamp_ms: time, by } }) => html`<${When} time=${time} />${by && ` · ${by}`}`;

/** A key without its first `from` letters; its folders stand back, and are cut first. */
export function KeyName({ name, from = 0 }) {
  const start = from < name.length ? from : 0;
  const last = Math.max(nameStart(name), start);
  return html`
    <span class="key"><span class="quiet">${briefName(name.slice(start, last))}</span><span>${briefName(name.slice(last))}</span></span>`;
}

/** Nothing here, and what to do about it. `isScreen` if there is no other heading. */
export const Empty = ({ title, isScreen, children }) => html`
  <div class="empty"><${isScreen ? 'h1' : 'h2'}>${title}</><div>${children}</div></div>`;

/** What a failure means, by its reason or by its kind. */
export const meaning = (error) => text.failures[error.reason] ?? text.failures[error.status] ?? text.failures.other;

/** The failures of which only the server's message says what is wrong. */
const isVague = ({ reason, status }) => /MALFORMED|INVALID|REFUSED|TOO_LARGE/.test(reason) || !(text.failures[reason] ?? text.failures[status]);

/** What a failure means, with the server's own message, in one line. A message stays English only if it is needed. */
export const explained = (error) =>
  [meaning(error), error.message && (translated(error.message) ?? (isVague(error) && error.message))].filter(Boolean).join(': ');

/** What the server has said in English. In another language it is folded away. */
export const Original = ({ children }) => (language === 'en'
  ? children
  : html`<details class="original"><summary>${text.original}</summary><div lang="en">${children}</div></details>`);

/** A sentence of the server, in the language of the page if it is known. */
export const ServerWords = ({ of }) => of && (translated(of) ?? html`<${Original}>${of}</>`);

/** In place of what did not come; children are other ways to go on. What a role does not cover is no alarm. */
export function Failed({ error, isScreen, again, children }) {
  if (error.status === 403) {
    return html`
      <${Empty} title=${meaning(error)} isScreen=${isScreen}>
        <${ServerWords} of=${error.message} />
      </>`;
  }
  return html`
    <div class="empty failed" role="alert">
      <${Icon} name="alert" />
      <${isScreen ? 'h1' : 'h2'}>${meaning(error)}</>
      <div class="message"><${ServerWords} of=${error.message} /></div>
      ${again && html`<${Button} onClick=${again}>${text.again}</>`}${children}
    </div>`;
}

export const Waiting = () => html`
  <div class="waiting" role="status" aria-label=${text.waiting}>
    ${[72, 48, 64, 40, 56].map((width) => html`<i style=${{ width: `${width}%` }} />`)}
  </div>`;

/** What an answer looks like while it is awaited, when it failed, and when it is there. */
export function Answered({ of: { data, error, invalidate }, isScreen, children }) {
  if (error) return html`<${Failed} error=${error} isScreen=${isScreen} again=${invalidate} />`;
  return data ? children(data) : html`<${Waiting} />`;
}

/** Opens a dialog over the page. When it leaves, the focus goes back to where it was. */
export function useModal(dialog) {
  useEffect(() => {
    const { current } = dialog;
    current.showModal();
    return () => current.close();
  }, []);
}

/** `isSticky` if a click beside it must not close it, because what was typed would be lost. */
export function Dialog({ title, wide, isSticky, onClose, children }) {
  const dialog = useRef();
  useModal(dialog);
  const closeOutside = (event) => !isSticky && event.target === dialog.current && dialog.current.close();
  return html`
    <dialog ref=${dialog} class=${classes(wide && 'wide')} aria-label=${title} onClose=${onClose} onClick=${closeOutside}>
      <div class="sheet">${children}</div>
    </dialog>`;
}
