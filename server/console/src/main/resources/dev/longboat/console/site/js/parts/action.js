import { useRef, useState } from '../view.js';

/** @import { Failure } from './form.js' */

const echoMillis = 600; // after a write, until a second press is more than an echo of the first

/**
 * Makes one action send one request, however often its button is pressed. `run` does nothing while the action is under
 * way, just after it has succeeded, or for the second click of a double click, which may land on a button that the
 * first has brought up. An action that returns false has written nothing.
 * @template {unknown[]} Arguments
 * @param {(...given: Arguments) => Promise<unknown>} act
 * @param {(failure: Failure) => void} [onFail]
 * @returns {{ run: (event?: { detail?: number }, ...given: Arguments) => Promise<void>, isBusy: boolean, error?: Failure,
 *   setError: (failure?: Failure) => void }}
 */
export function useAction(act, onFail) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState();
  const lockedUntil = useRef(0);
  /** @type {(event?: { detail?: number }, ...given: Arguments) => Promise<void>} */
  const run = async (event, ...given) => {
    if (performance.now() < lockedUntil.current || (event?.detail ?? 0) > 1) return;
    lockedUntil.current = Infinity;
    setBusy(true);
    setError(undefined);
    try {
      const hasWritten = (await act(...given)) !== false;
      lockedUntil.current = hasWritten ? performance.now() + echoMillis : 0;
      if (hasWritten) setTimeout(() => setBusy(lockedUntil.current === Infinity), echoMillis + 10);
      else setBusy(false);
    } catch (failure) {
      lockedUntil.current = 0;
      setBusy(false);
      setError(failure);
      onFail?.(Object(failure));
    }
  };
  return { run, isBusy, error, setError };
}
