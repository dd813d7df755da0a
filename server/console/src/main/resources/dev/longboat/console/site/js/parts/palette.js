import { classes, html, useEffect, useState } from '../view.js';
import { useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { momentQuestion } from '../moment.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { Dialog, Icon, KeyName } from './basics.js';
import { usePages } from './pages.js';

const goTo = (screen, more) => () => { location.hash = linkTo(screen, more); };

/** One field for everything: a moment, a screen, or a key. */
export function Palette({ address, screens, onClose }) {
  const [typed, setTyped] = useState('');
  const [chosen, setChosen] = useState(0);
  const isLong = typed.length > 1;
  const found = usePages(isLong && '/entries', { search: typed, ignore_case: 1, at: address.at });
  const keys = isLong && found.answer.isCurrent ? found.rows : [];
  const beginning = useAnswer(typed && '/entries', { prefix: typed, at: address.at });
  const parsed = useAnswer(typed && '/moment/parse', momentQuestion(typed));
  const isSettled = !typed || (beginning.isCurrent && parsed.isCurrent);
  const isKey = typed && isSettled && beginning.data?.rows[0]?.key === typed;
  const at = typed && isSettled && !parsed.error && parsed.data?.at;
  const [isEntered, setEntered] = useState(false);

  const keyResult = (key) => ({ icon: 'browse', name: html`<${KeyName} name=${key} />`, act: goTo('browse', { key }) });
  const results = isKey ? [keyResult(typed)] : [];
  if (at) {
    const name = at[0] === 'r' ? text.time.revision(Number(at.slice(1))) : format.moment(Date.parse(at), true);
    results.push({ icon: 'slow', name: text.palette.moment(name), act: () => go({ at }) });
  }
  for (const screen of screens) {
    const name = text.screens[screen];
    if (name.toLowerCase().includes(typed.toLowerCase())) results.push({ icon: screen, name, act: goTo(screen) });
  }
  results.push(...keys.filter(({ key }) => key !== typed).slice(0, 8).map(({ key }) => keyResult(key)));

  const run = (result) => {
    onClose();
    result.act();
  };
  useEffect(() => { // Enter waits for the server, which may know a better result
    if (isEntered && isSettled && results[chosen]) run(results[chosen]);
  }, [isEntered, isSettled, results.length]);
  const press = (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && results.length > 0) setChosen((chosen + step + results.length) % results.length);
    else if (event.key !== 'Enter') return;
    else setEntered(true);
    event.preventDefault();
  };
  const type = (event) => {
    setTyped(event.target.value);
    setChosen(0);
    setEntered(false);
  };

  return html`
    <${Dialog} title=${text.palette.open} onClose=${onClose}>
      <div class="palette">
        <label>
          <${Icon} name="search" />
          <input autofocus role="combobox" aria-expanded=${String(results.length > 0)} aria-controls="results"
            aria-activedescendant=${results.length > 0 ? `result-${chosen}` : undefined} aria-label=${text.palette.open}
            placeholder=${text.palette.hint} value=${typed} onInput=${type} onKeyDown=${press} />
        </label>
        <div id="results" role="listbox" aria-label=${text.palette.results} hidden=${results.length === 0}>
          ${results.map((result, index) => html`
            <div key=${index} id=${`result-${index}`} role="option" aria-selected=${String(index === chosen)}
                class=${classes(index === chosen && 'chosen')} onClick=${() => run(result)} onPointerMove=${() => setChosen(index)}>
              <${Icon} name=${result.icon} />${result.name}
            </div>`)}
        </div>
        ${results.length === 0 && html`<p class="quiet">${text.palette.none}</p>`}
      </div>
    </>`;
}
