import { html, useState } from '../view.js';
import { put, rawAddress } from '../api.js';
import { brief } from '../bytes.js';
import { nameStart } from '../paths.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Dialog } from './basics.js';
import { FileField, fileMax, Footer, MessageField } from './form.js';
import { tell } from './receipt.js';

/**
 * Replaces a value by a file. Like an edit, it keeps the lease, and saves only over the version that was seen.
 * @param {{ version: { key: string, revision: number, value_bytes: number, lease?: string }, onClose: () => void }} props
 */
export function ReplaceByFile({ version: { key, revision: seen, value_bytes: size, lease }, onClose }) {
  const [file, setFile] = useState();
  const [message, setMessage] = useState('');

  const { run: replace, isBusy, error, setError } = useAction(async () => {
    const { revision } = await put('/value/raw', { key, lease, if_revision: seen, message, body: file.body });
    tell({ message: text.value.saved(revision), undo: revision });
    onClose();
  });

  return html`
    <${Dialog} isSticky title=${text.value.byFile} onClose=${onClose}>
      <h2>${text.value.byFile}</h2>
      <div class="tools">
        <span>${text.value.of(brief(key, 60))}</span>
        ${size <= fileMax && html`
          <a class="button" href=${rawAddress(key)} download=${brief(key.slice(nameStart(key)), 100)}>${text.value.download}</a>`}
      </div>
      <${FileField} label=${text.create.file} onChoose=${setFile} onFail=${setError} />
      <${MessageField} value=${message} onType=${setMessage} />
      <${Footer} error=${error} note=${text.value.careful} onCancel=${onClose}>
        <${Button} kind="main" disabled=${isBusy || !file} onClick=${replace}>${text.value.save}</>
      </>
    </>`;
}
