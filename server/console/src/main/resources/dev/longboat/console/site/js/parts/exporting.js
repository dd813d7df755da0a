import { html, useState } from '../view.js';
import { exportAddress, useAnswer } from '../api.js';
import { briefName } from '../bytes.js';
import { text } from '../strings.js';
import { Choice, Dialog, Waiting } from './basics.js';
import { Command, keyCommand } from './command.js';
import { closeDialog, Footer } from './form.js';

/** @import { Place } from './form.js' */

const formats = [['ndjson', 'NDJSON'], ['json', 'JSON'], ['csv', 'CSV']];

/**
 * Saves a folder in a file, as it is or as it was. A browser does not show why a download was refused, so the server
 * is asked first.
 * @param {{ address: Place }} props
 */
export function Export({ address: { prefix = '', at } }) {
  const [format, setFormat] = useState('ndjson');
  const { data: size, error } = useAnswer('/export/preview', { prefix, at });
  const title = text.exporting.title(briefName(prefix));
  const moment = at && size ? ['--rev', size.revision] : [];
  return html`
    <${Dialog} title=${title} onClose=${closeDialog}>
      <h2>${title}</h2>
      ${size ? html`<p>${text.browse.holds(size)} · ${text.time.revision(size.revision)}</p>` : !error && html`<${Waiting} />`}
      ${size?.leased > 0 && html`<p class="notice">${text.exporting.leased(size.leased)}</p>`}
      <div><${Choice} label=${text.importing.format} options=${formats} chosen=${format} onChoose=${setFormat} /></div>
      <${Command} line=${keyCommand('export', prefix, ...moment, '-o', format)} />
      <${Footer} error=${error} note=${text.exporting.note}>
        ${size && !error && html`
          <a class="button main" download="" href=${exportAddress({ prefix, at, format })} onClick=${closeDialog}>
            ${text.value.download}
          </a>`}
      </>
    </>`;
}
