import { useLayoutEffect, useState } from './view.js';

/**
 * A value that the whole page shares. A component that calls `use` is drawn again when it changes.
 * @template T
 */
export class Signal {
  /** @type {Set<(value: T) => void>} */
  #listeners = new Set();

  /** @param {T} value */
  constructor(value) {
    this.value = value;
  }

  /** @param {T} value */
  set(value) {
    this.value = value;
    this.#listeners.forEach((listen) => listen(value));
  }

  use() {
    const [, setValue] = useState(this.value);
    useLayoutEffect(() => {
      this.#listeners.add(setValue);
      setValue(this.value);
      return () => this.#listeners.delete(setValue);
    }, []);
    return this.value;
  }
}
