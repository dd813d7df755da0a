import { html, useState } from '../view.js';
import { remove, useAnswer } from '../api.js';
import { go, linkTo } from '../address.js';
import { IfWritable } from '../session.js';
import { text } from '../strings.js';
import * as format from '../format.js';
import { useAction } from '../parts/action.js';
import { Answered, Button, Choice, Done, Empty } from '../parts/basics.js';
import { Command, keyCommand } from '../parts/command.js';
import { MessageField, openDialog } from '../parts/form.js';
import { isRestorable } from '../parts/kube.js';
import { tell, tellFailure } from '../parts/receipt.js';
import { ReplaceByFile } from '../parts/replace.js';
import { Value } from '../parts/value.js';
import { drafted, Editor, whyNotEditable } from './editor.js';
import { Path } from './folder.js';

/** A key and its value: to read, to change, to delete, and the way to its history. */
export function Pair({ address }) {
  const { key, at, as } = address;
  const answer = useAnswer('/value', { key, at }, { every: at ? undefined : 2000 });
  const [edited, setEdited] = useState(drafted(key));
  const isEditing = edited && !at;
  if (!isEditing && answer.error?.reason === 'NOT_FOUND') return html`<${Missing} name=${key} at=${at} />`;
  return html`
    <section class="pair">
      <div class="title"><${Path} path=${key} isKey /></div>
      <${Answered} of=${isEditing ? { data: answer.data ?? edited } : answer}>${(version) => html`
        ${isEditing
          ? html`<${Editor} version=${edited} onDone=${() => setEdited(undefined)} />`
          : html`
            <${Tools} ...${{ version, at, as }} onEdit=${answer.isCurrent && (() => setEdited(version))} />
            <${Since} version=${version} />
            <${Value} ...${{ version, at, as }} />`}
        <${Facts} version=${version} />
        <${Command} line=${commandFor(version, at)} />`}</>
    </section>`;
}

const Create = () => html`<${Button} kind="main" icon="more" onClick=${() => openDialog('new')}>${text.create.open}</>`;

/** @param {{ name: string, at?: string }} props */
const Missing = ({ name, at }) => html`
  <section class="pair">
    <div class="title"><${Path} path=${name} isKey /></div>
    <${Empty} title=${at ? text.failures[404] : text.create.missing}>${!at && html`
      <${IfWritable} of=${{ key: name }}><div class="tools"><${Create} /></div></>`}
    </>
  </section>`;

function commandFor({ key, at_revision: read, value_omitted: isLong }, at) {
  const moment = at ? ['--rev', read] : [];
  return keyCommand('get', key, ...moment, ...(isLong ? ['--out', 'value'] : []));
}

function Tools({ version, at, as = 'auto', onEdit }) {
  const { key, revision: seen, deleted } = version;
  const [replaced, setReplaced] = useState();
  const [message, setMessage] = useState('');
  const isChangeable = !at && !deleted && onEdit;
  const obstacle = isChangeable && whyNotEditable(version);
  /** Asks nothing: whatever is deleted here can be brought back. */
  const end = useAction(async () => {
    const { revision } = await remove('/value', { key, if_revision: seen, message });
    setMessage('');
    tell({ message: text.value.removed(revision), undo: revision });
  }, tellFailure);
  return html`
    <div class="tools">
      <${Choice} label=${text.value.as} options=${text.value.types} chosen=${as}
        onChoose=${(type) => go({ as: type === 'auto' ? '' : type }, { soft: true })} />
      <a class="button" href=${linkTo('history', { key })}>${text.screens.history}</a>
      <${IfWritable} of=${{ key }}>
        ${isChangeable && (obstacle
          ? html`<${Button} onClick=${() => setReplaced(version)}>${text.value.byFile}</>`
          : html`<${Button} onClick=${onEdit}>${text.value.edit}</>`)}
        ${isRestorable(version) && html`
          <${Button} kind="past" icon="back" onClick=${() => openDialog('restore')}>${text.kube.open}</>`}
        ${!at && deleted && html`<${Create} />`}
        ${!at && !deleted && html`
          <${MessageField} isInline value=${message} onType=${setMessage} />
          <${Button} kind="danger" disabled=${end.isBusy} onClick=${end.run}>${text.value.remove}</>`}
        ${obstacle && html`<span class="quiet">${obstacle}</span>`}
      </>
    </div>
    ${replaced && html`<${ReplaceByFile} version=${replaced} onClose=${() => setReplaced(undefined)} />`}`;
}

/** In the past: what has become of this version. */
const Since = ({ version: { since, newest } }) => since && html`
  <p class=${`notice since ${since}`}>${text.value.since[since]} <${Done} what=${newest} /></p>`;

const Facts = ({ version }) => html`
  <dl class="facts">
    <dt>${text.browse.changed}</dt><dd><${Done} what=${version} /></dd>
    <dt>${text.facts.revision}</dt><dd>${format.number(version.revision)}</dd>
    ${!version.deleted && html`
      <dt>${text.facts.version}</dt><dd>${format.number(version.version)}</dd>
      <dt>${text.browse.size}</dt><dd>${format.bytes(version.value_bytes)}</dd>`}
    ${version.lease && html`<dt>${text.facts.lease}</dt><dd>${version.lease}</dd>`}
  </dl>`;
