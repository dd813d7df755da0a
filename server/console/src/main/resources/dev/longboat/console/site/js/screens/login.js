import { html, useRef, useState } from '../view.js';
import { guest, home, login, signIn } from '../api.js';
import { text } from '../strings.js';
import { Button, explained, Logo, useModal } from '../parts/basics.js';
import { startOver } from './editor.js';

/**
 * Who is there? It stands over what is open, which stays as it is and goes on afterwards. Somebody else begins anew,
 * so that he sees nothing and saves nothing that was not his.
 *
 * `user` is who the server takes the page for now, and `before` who signed in last.
 */
export function Login({ user, before }) {
  const dialog = useRef();
  const [error, setError] = useState();
  const [isBusy, setBusy] = useState(false);
  useModal(dialog);

  const submit = async (event) => {
    event.preventDefault();
    setBusy(true);
    setError(undefined);
    try {
      const session = await signIn(Object.fromEntries(new FormData(event.target)));
      if (before && before !== session.user) startOver();
      else login.open();
    } catch (failure) {
      setError(failure);
    }
    setBusy(false);
  };
  const where = `${location.host}${home.slice(0, -1)}${location.protocol === 'https:' ? `, ${text.login.encrypted}` : ''}`;
  const isWrong = error?.status === 401 && !error.message.includes('lbclient user confirm');
  const refusal = error && (isWrong ? text.login.refused : explained(error));

  return html`
    <dialog ref=${dialog} class="login" aria-label=${text.login.enter} onCancel=${(event) => event.preventDefault()}
        onClose=${() => dialog.current?.showModal()}>
      <form onSubmit=${submit}>
        <${Logo} />
        <h1>Longboat</h1>
        <p class="quiet">${where}</p>
        <label>${text.login.name}<input name="name" autocomplete="username" autofocus required /></label>
        <label>${text.login.password}
          <input name="password" type="password" autocomplete="current-password"
            aria-invalid=${String(Boolean(error))} aria-describedby="refused" />
        </label>
        <p id="refused" class="refused" role="alert">${refusal}</p>
        <${Button} kind="main" type="submit" disabled=${isBusy}>${text.login.enter}</>
        ${user === guest && html`
          <${Button} onClick=${() => (before ? startOver() : login.open())}>${text.cancel}</>`}
      </form>
    </dialog>`;
}
