import { html } from '../view.js';
import { useAction } from './action.js';
import { Button, Dialog } from './basics.js';
import { Command } from './command.js';
import { Footer } from './form.js';

/**
 * A dialog that asks before it does one thing. Enter does it too, and only once. If that fails, the dialog stays with
 * what was typed.
 * @param {{ title: string, label: string, line?: string, act: () => Promise<unknown>, onClose: () => void, children: unknown }} props
 */
export function Asking({ title, label, line, act, onClose, children }) {
  const { run, isBusy, error } = useAction(() => act().then(onClose));
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    run();
  };
  return html`
    <${Dialog} isSticky title=${title} onClose=${onClose}>
      <form class="asking" onSubmit=${submit}>
        <h2>${title}</h2>
        ${children}
        ${line && html`<${Command} line=${line} />`}
        <${Footer} error=${error} onCancel=${onClose}><${Button} kind="main" type="submit" disabled=${isBusy}>${label}</></>
      </form>
    </>`;
}
