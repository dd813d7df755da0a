import { Signal } from './signal.js';

/** Something that holds up every call, such as a server that is away. All wait for it, and the page shows it once. */
export class Gate {
  #passage = new Signal(undefined); // has a value while the gate is shut

  get isShut() {
    return this.#passage.value !== undefined;
  }

  /** Returns a promise that lasts until the gate is open. */
  shut() {
    if (!this.isShut) this.#passage.set(Promise.withResolvers());
    return this.#passage.value.promise;
  }

  open() {
    this.#passage.value?.resolve();
    this.#passage.set(undefined);
  }

  useShut() {
    return this.#passage.use() !== undefined;
  }
}
