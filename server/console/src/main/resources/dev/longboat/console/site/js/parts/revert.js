import { classes, html, useState } from '../view.js';
import { post, useAnswer } from '../api.js';
import { go } from '../address.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { useAction } from './action.js';
import { Answered, Button, Dialog, explained } from './basics.js';
import { Command, commandLine } from './command.js';
import { CopyNotice, copyOf, EtcdPlan, momentWords } from './copy.js';
import { MessageField, messageWords } from './form.js';
import { Gaps } from './gaps.js';
import { LeftOut, skipWords } from './horizons.js';
import { Item, signs } from './item.js';
import { LeftAlone } from './leftalone.js';
import { tell } from './receipt.js';

/** Brings a folder back to the moment that is looked at: first what would change, then at once. */
export function Revert({ address: { prefix = '', at } }) {
  const preview = useAnswer('/revert', { prefix, at, skip_forgotten: true });
  const close = () => go({ revert: undefined }, { soft: true });
  return html`
    <${Dialog} wide title=${text.revert.open(prefix)} onClose=${close}>
      <${Answered} of=${preview.isCurrent ? preview : {}}>${(plan) => html`
        <${Plan} ...${{ plan, prefix, at, close }} onOutdated=${preview.invalidate} />`}</>
    </>`;
}

/** What would change is done exactly so. If others have changed a key meanwhile, the plan is made anew. */
function Plan({ plan, prefix, at, close, onOutdated }) {
  const [kind, setKind] = useState();
  const [keepsNewer, setKeepsNewer] = useState(false);
  const [message, setMessage] = useState('');
  const present = useAnswer('/moment').data;
  const [isInEtcd, setInEtcd] = useState(false);
  const copy = copyOf(present, prefix);
  const keyWords = prefix ? ['--prefix', prefix] : ['--all'];
  const wordsFor = (/** @type {string} */ when) =>
    ['revert', ...keyWords, ...momentWords(when), ...(keepsNewer ? ['--keep-newer'] : []), ...skipWords(plan)];
  const words = wordsFor(`r${plan.revision}`);
  const wish = { prefix, at: `r${plan.revision}`, keep_newer: keepsNewer, skip_forgotten: Boolean(plan.left_out) };
  const count = plan.created + plan.changed + (keepsNewer ? 0 : plan.deleted);
  const unlisted = plan.created + plan.changed + plan.deleted - plan.items.length;
  const items = plan.items.filter((item) => (!kind || item.kind === kind) && !(keepsNewer && item.kind === 'deleted'));
  const moment = format.moment(at[0] === 'r' ? plan.stamp_ms : Date.parse(at), true);

  const { run: revert, isBusy, error } = useAction(async () => {
    const done = await post('/revert', { ...wish, all: !prefix, unchanged_since: plan.at_revision, message });
    go({ at: '', revert: undefined });
    const { change, revision, keys, unknown, left_alone: left } = done;
    tell({ message: text.revert.done(brief(prefix), keys, unknown, change ?? revision), undo: change, left });
  }, ({ status }) => status === 409 && onOutdated());

  return html`
    <h2>${text.revert.title(brief(prefix), moment)}</h2>
    <${CopyNotice} moment=${present} prefix=${prefix} />
    <${Gaps} moment=${present} prefix=${prefix} after=${plan.revision} />
    <${LeftOut} isPlan prefixes=${plan.left_out} />
    <div class="plan" role="group" aria-label=${text.revert.filter}>${Object.keys(signs).map((name) => html`
      <button type="button" class=${classes('figure', name, keepsNewer && name === 'deleted' && 'off')}
          aria-pressed=${String(kind === name)} onClick=${() => setKind(kind === name ? undefined : name)}>
        <span class="value">${format.number(plan[name])}</span>
        <span class="label">${text.revert[name]}</span>
      </button>`)}
    </div>
    <div class="plan-items">
      ${items.map((item) => html`<${Item} key=${item.key} item=${item} from=${prefix.length} />`)}
      ${count === 0 && html`<p class="quiet">${text.revert.nothing}</p>`}
      ${unlisted > 0 && html`<p class="quiet">${text.revert.more(unlisted)}</p>`}
    </div>
    <${LeftAlone} left=${plan.left_alone} />
    ${plan.deleted > 0 && html`
      <label class="check">
        <input type="checkbox" checked=${keepsNewer} onChange=${(event) => setKeepsNewer(event.target.checked)} />
        ${text.revert.keepNewer(plan.deleted)}
      </label>`}
    <${MessageField} value=${message} onType=${setMessage} />
    <${Command} line=${commandLine(...words, ...messageWords(message))} />
    <footer>
      ${error
        ? html`<p class="refused" role="alert">${explained(error)}</p>`
        : html`<p class="quiet">${text.revert.promise}</p>`}
      <${Button} onClick=${close}>${text.cancel}</>
      <${Button} kind=${copy?.writes_back ? undefined : 'main'} disabled=${isBusy || count === 0} onClick=${revert}>
        ${isBusy ? text.revert.busy : text.revert.act(count)}
      </>
      ${copy?.writes_back && html`<${Button} kind="main" onClick=${() => setInEtcd(true)}>${text.etcd.open}</>`}
    </footer>
    ${isInEtcd && html`
      <${EtcdPlan} question=${{ ...wish, at }} line=${commandLine(...wordsFor(at), '--in-etcd')}
        moment=${present} onClose=${() => setInEtcd(false)} onDone=${() => go({ at: '', revert: undefined })} />`}`;
}
