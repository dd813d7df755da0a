import { classes, html } from '../view.js';
import { useAnswer } from '../api.js';
import { go } from '../address.js';
import { text } from '../strings.js';
import { Answered, Search } from '../parts/basics.js';
import { Command } from '../parts/command.js';

/** Every setting, its value, and where that comes from. */
export function Settings({ address: { search = '' } }) {
  return html`
    <div class="title"><h1>${text.screens.settings}</h1><span class="quiet">${text.settings.hint}</span></div>
    <div class="tools">
      <${Search} label=${text.settings.search} value=${search} onSearch=${(words) => go({ search: words }, { soft: true })} />
    </div>
    <${Answered} of=${useAnswer('/settings', {}, { every: 5000 })}>${({ settings }) => html`
      <table>
        <thead><tr>${text.settings.heads.map((head) => html`<th>${head}</th>`)}</tr></thead>
        <tbody>${settings.filter(({ name }) => name.includes(search)).map((setting) => html`
          <tr key=${setting.name} class=${classes(setting.origin !== 'default' && 'set')}>
            <td class="mono">${setting.name}</td>
            <td class="mono">${setting.value}</td>
            <td>${text.settings.origins[setting.origin]} <span class="quiet mono">${setting.where}</span></td>
          </tr>`)}
        </tbody>
      </table>`}</>
    <${Command} line="lbserver config print" />`;
}
