/** A set of keys in the order of a listing. */

import { compareKeys } from "../text.js";

const CHUNK_KEYS = 512;

/** The keys that a listing selects. An empty text sets no bound. */
export interface KeyRange {
  readonly prefix: string;
  /** In the listing's order, and so an upper bound with `reverse`. */
  readonly after: string;
  readonly end: string;
  readonly reverse: boolean;
  readonly limit: number;
}

/** Keeps the keys in chunks, so that a change moves only those of one chunk. */
export class SortedKeys {
  /** Invariant: no chunk is empty. */
  readonly #chunks: string[][] = [];

  constructor(keys: Iterable<string>) {
    const sorted = [...keys].sort(compareKeys);
    for (let start = 0; start < sorted.length; start += CHUNK_KEYS) {
      this.#chunks.push(sorted.slice(start, start + CHUNK_KEYS));
    }
  }

  /** The key must be absent. */
  add(key: string): void {
    const [index, offset] = this.#find((other) => compareKeys(other, key) >= 0);
    const chunk = (this.#chunks[index] ??= []);
    chunk.splice(offset, 0, key);
    if (chunk.length >= 2 * CHUNK_KEYS) {
      this.#chunks.splice(index + 1, 0, chunk.splice(CHUNK_KEYS));
    }
  }

  /** The key must be present. */
  delete(key: string): void {
    const [index, next] = this.#find((other) => compareKeys(other, key) > 0);
    this.#chunks[index]?.splice(next - 1, 1);
    if (this.#chunks[index]?.length === 0) {
      this.#chunks.splice(index, 1);
    }
  }

  select({ prefix, after, end, reverse, limit }: KeyRange): string[] {
    const isPastStart = (key: string): boolean =>
      compareKeys(key, prefix) >= 0 && (reverse || compareKeys(key, after) > 0);
    const isPastEnd = (key: string): boolean =>
      (compareKeys(key, prefix) > 0 && !key.startsWith(prefix)) ||
      (end !== "" && compareKeys(key, end) >= 0) ||
      (reverse && after !== "" && compareKeys(key, after) >= 0);
    const keys: string[] = [];
    for (const key of reverse ? this.#before(isPastEnd) : this.#from(isPastStart)) {
      if (keys.length === limit || !isPastStart(key) || isPastEnd(key)) {
        break;
      }
      keys.push(key);
    }
    return keys;
  }

  *#from(isReached: (key: string) => boolean): Generator<string, void> {
    for (let [index, offset] = this.#find(isReached); index < this.#chunks.length; index++, offset = 0) {
      yield* this.#chunks[index]?.slice(offset) ?? [];
    }
  }

  *#before(isReached: (key: string) => boolean): Generator<string, void> {
    for (let [index, offset] = this.#find(isReached); index >= 0; index--, offset = Infinity) {
      yield* this.#chunks[index]?.slice(0, offset).reverse() ?? [];
    }
  }

  /** The chunk and the offset just after the last key that fails the test. All later keys pass it. */
  #find(isReached: (key: string) => boolean): [number, number] {
    const index = Math.max(0, search(this.#chunks, ([first = ""]) => isReached(first)) - 1);
    return [index, search(this.#chunks[index] ?? [], isReached)];
  }
}

/** The index of the first item that passes a test which all later items pass too. */
function search<T>(items: readonly T[], passes: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(items[middle] as T)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}
