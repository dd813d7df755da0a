import { html, useState } from '../view.js';
import { get, put } from '../api.js';
import { briefName } from '../bytes.js';
import { isBrokenJson } from '../json.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, Choice, Dialog, Done } from './basics.js';
import { CopyNotice } from './copy.js';
import { closeDialog, FileField, Footer, MessageField, showWritten, TextField } from './form.js';
import { tell } from './receipt.js';
import { preview } from './value.js';

/** @import { Moment } from './copy.js' */
/** @import { ChosenFile, Failure, FieldEvent, Place } from './form.js' */

/**
 * Creates a key from a text or a file. If the key exists, its value is shown, and only a second click replaces it.
 * @param {{ address: Place, moment?: Moment }} props
 */
export function NewKey({ address, moment }) {
  const folder = address.key === undefined ? address.prefix ?? '' : undefined;
  const [key, setKey] = useState(address.key ?? folder);
  const [source, setSource] = useState('text');
  const [value, setValue] = useState('');
  const [file, setFile] = useState();
  const [ttl, setTtl] = useState('');
  const [found, setFound] = useState();
  const [message, setMessage] = useState('');
  const existing = found?.key === key && !found.deleted ? found : undefined;
  const isBroken = source === 'text' && isBrokenJson(value);
  const isReady = key !== '' && key !== folder && (source === 'text' || Boolean(file));

  const write = async () => {
    const body = source === 'text' ? new Blob([value]) : file.body;
    const wish = { key, ttl: ttl.trim() || undefined, if_revision: existing?.revision ?? 0, message, body };
    const { revision } = await put('/value/raw', wish);
    showWritten({ key });
    tell({ message: text.value.saved(revision), undo: revision });
  };
  /** @param {Failure} failure */
  const showExisting = async (failure) => {
    if (failure.status !== 409) throw failure;
    setFound(undefined);
    setFound(await get('/value', { key }));
    return false;
  };
  const { run: create, isBusy, error, setError } = useAction(() => write().catch(showExisting));
  /** @param {ChosenFile} [chosen] */
  const choose = (chosen) => {
    setFile(chosen);
    setError(undefined);
    if (chosen && key === folder) setKey(folder + chosen.name);
  };
  /** @param {string} other */
  const changeSource = (other) => {
    if (other !== source) setFile(undefined);
    setSource(other);
  };

  const action = existing ? text.create.replace : isBroken ? text.value.saveAnyway : text.create.act;
  return html`
    <${Dialog} isSticky title=${text.create.open} onClose=${closeDialog}>
      <h2>${text.create.open}</h2>
      <${CopyNotice} moment=${moment} />
      <${TextField} label=${text.create.key} name="key" value=${key} onType=${setKey} />
      ${key !== key.trim() && html`<p class="notice" role="status">${text.create.blanks(briefName(key))}</p>`}
      <div><${Choice} label=${text.browse.value} options=${text.create.sources} chosen=${source} onChoose=${changeSource} /></div>
      ${source === 'text'
        ? html`<textarea class="value" aria-label=${text.browse.value} spellcheck=${false} value=${value}
            onInput=${(/** @type {FieldEvent} */ event) => setValue(event.currentTarget.value)} />`
        : html`<${FileField} label=${text.create.file} onChoose=${choose} onFail=${setError} />`}
      ${isBroken && html`<p class="notice" role="status">${text.value.brokenJson}</p>`}
      <${TextField} label=${text.create.ttl} name="ttl" placeholder="30s, 5m, 7d" value=${ttl} onType=${setTtl} />
      <${MessageField} value=${message} onType=${setMessage} />
      ${existing && html`
        <p class="notice" role="alert">
          ${text.create.exists} <span class="key">${preview(existing)}</span> · <${Done} what=${existing} />
        </p>`}
      <${Footer} error=${error}>
        <${Button} kind=${existing ? 'danger' : 'main'} disabled=${isBusy || !isReady} onClick=${create}>${action}</>
      </>
    </>`;
}
