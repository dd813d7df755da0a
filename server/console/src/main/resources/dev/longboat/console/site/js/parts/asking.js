import { html, useRef, useState } from '../view.js';
import { Button, Dialog } from './basics.js';
import { Command } from './command.js';
import { Footer } from './form.js';

/**
 * A dialog that asks before it does one thing. Enter does it too, and only once. If that fails, the dialog stays with
 * what was typed.
 * @param {{ title: string, label: string, line?: string, act: () => Promise<unknown>, onClose: () => void, children: unknown }} props
 */
export function Asking({ title, label, line, act, onClose, children }) {
  const [{ isBusy, error }, setState] = useState({});
  const underWay = useRef(false); // a second click may come before the button is drawn again
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    if (underWay.current) return;
    underWay.current = true;
    setState({ isBusy: true });
    try {
      await act();
      onClose();
    } catch (failure) {
      underWay.current = false;
      setState({ error: failure });
    }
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
