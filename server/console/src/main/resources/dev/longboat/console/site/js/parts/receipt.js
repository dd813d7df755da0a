import { classes, html, useEffect, useState } from '../view.js';
import { post } from '../api.js';
import { brief } from '../bytes.js';
import { text } from '../strings.js';
import { Button, explained, Icon } from './basics.js';

let show;

/** How long a receipt stays: a minute if it offers Undo or has much to read. A failure stays until it is closed. */
const lifetime = (/** @type {{ undo?: number, message: string }} */ { undo, message }) =>
  (undo || message.length > 80 ? 60_000 : 10_000);

/** Tells what has just been done, or an `error`. `undo` is the revision that did it, if it can be taken back. */
export const tell = (receipt) => show?.(receipt);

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
    if (!receipt || receipt.error || receipt.isBusy) return undefined;
    const timer = setTimeout(() => setReceipt((shown) => (shown === receipt ? undefined : shown)), lifetime(receipt));
    return () => clearTimeout(timer);
  }, [receipt]);
  const undo = async () => {
    const begun = { ...receipt, undo: undefined, isBusy: true }; // one click is enough
    const end = (next) => setReceipt((shown) => (shown === begun ? next : shown)); // unless there is a newer one
    setReceipt(begun);
    try {
      const { revision, left, left_keys: keys } = await post('/undo', { revision: receipt.undo });
      end({ message: text.revert.undone(revision, left, keys.map(({ key }) => brief(key, 60))) });
    } catch (error) {
      end({ error, undo: receipt.undo });
    }
  };
  return html`
    <div class=${classes('receipt', receipt?.error && 'refused')} role="status" hidden=${!receipt}>${receipt && html`
      <${Icon} name=${receipt.error ? 'alert' : 'done'} />
      <span>${receipt.error ? explained(receipt.error) : receipt.message}</span>
      ${receipt.undo && html`<${Button} icon="back" onClick=${undo}>${text.undo}</>`}
      <${Button} kind="plain" icon="close" label=${text.close} onClick=${() => setReceipt(undefined)} />`}
    </div>`;
}
