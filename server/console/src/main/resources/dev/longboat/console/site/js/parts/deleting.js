import { html, useState } from '../view.js';
import { remove } from '../api.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Dialog } from './basics.js';
import { Command, commandLine } from './command.js';
import { CopyNotice } from './copy.js';
import { closeDialog, Footer, MessageField, messageWords } from './form.js';
import { tell } from './receipt.js';

/** @import { Moment } from './copy.js' */

/**
 * Deletes all keys with a prefix as one change, which the receipt offers to undo.
 * @param {{ prefix: string, holds?: { keys: number, value_bytes: number, estimated: boolean }, moment?: Moment }} props
 */
export function DeleteFolder({ prefix, holds, moment }) {
  const [message, setMessage] = useState('');
  const { run, isBusy, error } = useAction(async () => {
    const { change, keys } = await remove('/folder', { prefix, message });
    closeDialog();
    tell({ message: text.deleting.done(brief(prefix, 60), keys, change), undo: change });
  });
  const title = text.deleting.title(brief(prefix, 60), prefix.endsWith('/'));
  return html`
    <${Dialog} isSticky title=${title} onClose=${closeDialog}>
      <h2>${title}</h2>
      <${CopyNotice} moment=${moment} prefix=${prefix} />
      ${holds && html`<p>${text.browse.holds(holds)}</p>`}
      <${MessageField} value=${message} onType=${setMessage} />
      <${Command} line=${commandLine('del', '--prefix', prefix, ...messageWords(message))} />
      <${Footer} error=${error} note=${text.deleting.note}>
        <${Button} kind="danger" disabled=${isBusy} onClick=${run}>${isBusy ? text.deleting.busy : text.deleting.act}</>
      </>
    </>`;
}
