import { classes, html, useEffect, useState } from '../view.js';
import { post } from '../api.js';
import { linkTo } from '../address.js';
import { text } from '../strings.js';
import { useAction } from './action.js';
import { Button, explained, Icon } from './basics.js';
import { LeftAlone } from './leftalone.js';

let show;
let count = 0;

/** How long a receipt stays: a minute if it offers Undo or has much to read. One of a failure, or of keys that did not return, stays. */
const lifetime = (/** @type {{ undo?: number, message: string }} */ { undo, message }) =>
  (undo || message.length > 80 ? 60_000 : 10_000);

/**
 * Tells what has just been done, or an `error`. `undo` is the change that did it, if it can be taken back, and `left`
 * has the keys that did not return, unless the message names them and the receipt `isPartial`.
 */
export const tell = (receipt) => show?.({ ...receipt, id: ++count });

export const tellFailure = (error) => tell({ error });

/** The receipt for the server's answer to an undo. */
export const undoneReceipt = ({ change, revision, keys, left, left_alone: leftAlone }) =>
  ({ message: text.undoing.done(keys, left, change ?? revision), undo: change, left: leftAlone });

/** Does something, and tells if it fails. */
export async function attempt(act) {
  try {
    await act();
  } catch (error) {
    tell({ error });
  }
}

/** The newest receipt, at the foot of the page. It goes with its `screen`, unless it offers Undo. */
export function Receipt({ screen }) {
  const [receipt, setReceipt] = useState();
  useEffect(() => {
    show = setReceipt;
  }, []);
  useEffect(() => setReceipt((shown) => (shown?.undo || shown?.isBusy ? shown : undefined)), [screen]);
  useEffect(() => {
    if (!receipt || receipt.error || receipt.left || receipt.isBusy) return undefined;
    const timer = setTimeout(() => setReceipt((shown) => (shown === receipt ? undefined : shown)), lifetime(receipt));
    return () => clearTimeout(timer);
  }, [receipt]);
  const isPartial = receipt?.left || receipt?.isPartial;
  return html`
    <div class=${classes('receipt', receipt?.error && 'refused', isPartial && 'partial')} role="status" hidden=${!receipt}>
      ${receipt && html`
        <${Icon} name=${receipt.error || isPartial ? 'alert' : 'done'} />
        <div><span>${receipt.error ? explained(receipt.error) : receipt.message}</span><${LeftAlone} left=${receipt.left} /></div>
        ${receipt.undo && html`<${UndoButton} key=${receipt.id} receipt=${receipt} setReceipt=${setReceipt} />`}
        <${Button} kind="plain" icon="close" label=${text.close} onClick=${() => setReceipt(undefined)} />`}
    </div>`;
}

/** Takes the change of a receipt back. If that is refused because of conflicts, it leads to them instead. */
function UndoButton({ receipt, setReceipt }) {
  const { id, undo: change } = receipt;
  const replace = (next) => setReceipt((shown) => (shown?.id === id ? next : shown)); // unless there is a newer one
  const undo = useAction(
    async () => {
      replace({ ...receipt, isBusy: true });
      replace({ ...undoneReceipt(await post('/undo', { change })), id: ++count });
    },
    (error) => replace({ id, undo: change, error: isConflict(error) ? { status: 409 } : error }),
  );
  return undo.error && isConflict(undo.error)
    ? html`
      <a class="button" href=${linkTo('browse', { at: '', view: 'log', change })} onClick=${() => setReceipt(undefined)}>
        ${text.undoing.seeConflicts}
      </a>`
    : html`<${Button} icon="back" disabled=${undo.isBusy} onClick=${undo.run}>${text.undo}</>`;
}

const isConflict = ({ reason }) => reason === 'CONFLICT';
