import { html, useState } from '../view.js';
import { exportAddress, useAnswer } from '../api.js';
import { briefName } from '../bytes.js';
import { inOwnWords } from '../problems.js';
import { text } from '../strings.js';
import { Choice, Dialog, Waiting } from './basics.js';
import { Command, keyCommand } from './command.js';
import { CheckField, closeDialog, Footer } from './form.js';
import { LeftOut, skipWords } from './horizons.js';

/** @import { Place } from './form.js' */

const formats = () => [
  ['ndjson', 'NDJSON'], ['json', 'JSON'], ['csv', 'CSV'],
  ['env', '.env'], ['properties', '.properties'], ['yaml', 'YAML'], ['json-tree', text.exporting.nested],
];

/**
 * Saves a folder in a file, as it is or as it was. A browser does not show why a download was refused, so the server
 * is asked first.
 * @param {{ address: Place }} props
 */
export function Export({ address: { prefix = '', at } }) {
  const [format, setFormat] = useState('ndjson');
  const [strips, setStrips] = useState(true);
  const [asText, setAsText] = useState(true);
  const [typed, setTyped] = useState(false);
  const [isPermanent, setPermanent] = useState(false);
  const isNested = format === 'yaml' || format === 'json-tree';
  const query = {
    prefix, at, format, strip_prefix: strips, as_text: asText && format === 'csv', typed: typed && isNested,
    without_ttl: isPermanent, skip_forgotten: Boolean(at),
  };
  const { data: size, error, isCurrent } = useAnswer('/export/preview', query);
  const options = [
    ...(prefix ? [strips ? '--strip-prefix' : '--keep-prefix'] : []), ...(query.as_text ? ['--as-text'] : []),
    ...(query.typed ? ['--typed'] : []), ...(isPermanent ? ['--without-ttl'] : []), ...skipWords(size),
  ];
  const title = text.exporting.title(briefName(prefix));
  const moment = at && size ? ['--rev', size.revision] : [];
  return html`
    <${Dialog} title=${title} onClose=${closeDialog}>
      <h2>${title}</h2>
      ${size ? html`<p>${text.browse.holds(size)} · ${text.time.revision(size.revision)}</p>` : !error && html`<${Waiting} />`}
      <${LeftOut} prefixes=${size?.left_out} />
      ${size?.folder_entries > 0 && html`<p class="notice">${text.exporting.folders(size.folder_entries)}</p>`}
      <div><${Choice} label=${text.importing.format} options=${formats()} chosen=${format} onChoose=${setFormat} /></div>
      ${prefix && html`<${CheckField} label=${text.exporting.strip} name="strip_prefix" checked=${strips} onCheck=${setStrips} />`}
      ${format === 'csv' && html`<${CheckField} label=${text.exporting.asText} name="as_text" checked=${asText} onCheck=${setAsText} />`}
      ${isNested && html`<${CheckField} label=${text.exporting.typed} name="typed" checked=${typed} onCheck=${setTyped} />`}
      ${(isPermanent || size?.leased > 0 || error?.details?.problem === 'EXPIRY_LOST') && html`
        <${CheckField} label=${text.importing.withoutTtl} name="without_ttl" checked=${isPermanent} onCheck=${setPermanent} />`}
      ${size?.quoted_literals > 0 && html`<p class="notice">${text.exporting.quoted}</p>`}
      <${Command} line=${keyCommand('export', prefix, ...moment, '-o', format, ...options)} />
      <${Footer} error=${inOwnWords(error)} note=${text.exporting.note}>
        ${size && isCurrent && !error && html`
          <a class="button main" download="" href=${exportAddress(query)} onClick=${closeDialog}>
            ${text.value.download}
          </a>`}
      </>
    </>`;
}
