/** The entries that a live copy shows, and the listeners that learn of their changes. */

import { areEqual, compareKeys } from "../text.js";
import { type CacheEvent, Entry, NO_REVISION, type Revision, type WatchEvent } from "../values.js";
import { type KeyRange, SortedKeys } from "./sorted-keys.js";

export type Listener = (events: readonly CacheEvent[]) => unknown;

type Entries = ReadonlyMap<string, Entry>;

const ALL: KeyRange = { prefix: "", after: "", end: "", reverse: false, limit: Infinity };

export class Contents {
  #entries = new Map<string, Entry>();
  /** The keys of the entries. Undefined until a read needs their order. */
  #order: SortedKeys | undefined;
  /** Wrapped, so that a function that is added twice is also removed twice. */
  readonly #listeners = new Set<{ readonly listener: Listener }>();
  readonly #onError: (error: unknown) => void;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  get(key: string): Entry | undefined {
    return this.#entries.get(key);
  }

  /** In the order of the keys. */
  copy(): Map<string, Entry> {
    return new Map(this.list(ALL).map((entry) => [entry.key, entry]));
  }

  list(range: KeyRange): Entry[] {
    this.#order ??= new SortedKeys(this.#entries.keys());
    return this.#order.select(range).flatMap((key) => this.#entries.get(key) ?? []);
  }

  addListener(listener: Listener): () => void {
    const added = { listener };
    this.#listeners.add(added);
    this.#notify(listener, differences(new Map(), this.#entries, NO_REVISION));
    return () => void this.#listeners.delete(added);
  }

  removeListeners(): void {
    this.#listeners.clear();
  }

  /** Changes the entries to the given ones, as one batch whose deletes have this position. Keeps the map. */
  replace(entries: Map<string, Entry>, position: Revision): void {
    const events = this.#listeners.size > 0 ? differences(this.#entries, entries, position) : [];
    this.#entries = entries;
    this.#order = undefined;
    this.#notifyAll(events);
  }

  /** Shows one write or batch, which has each key once. */
  publish(events: readonly WatchEvent[]): void {
    const changes = events.map((event) => ({ ...event, previous: this.#entries.get(event.entry.key) }));
    apply(this.#entries, events);
    for (const { type, entry, previous } of changes) {
      if (type === "put" && !previous) {
        this.#order?.add(entry.key);
      } else if (type === "delete" && previous) {
        this.#order?.delete(entry.key);
      }
    }
    this.#notifyAll(changes);
  }

  #notifyAll(events: readonly CacheEvent[]): void {
    if (events.length === 0) {
      return;
    }
    // A listener that is added meanwhile has got these entries already.
    for (const added of Array.from(this.#listeners)) {
      if (this.#listeners.has(added)) {
        this.#notify(added.listener, [...events]);
      }
    }
  }

  #notify(listener: Listener, events: readonly CacheEvent[]): void {
    new Promise((resolve) => resolve(listener(events))).catch(this.#onError);
  }
}

export function apply(entries: Map<string, Entry>, events: readonly WatchEvent[]): void {
  for (const { type, entry } of events) {
    if (type === "put") {
      entries.set(entry.key, entry);
    } else {
      entries.delete(entry.key);
    }
  }
}

/** The batch that turns one state into another, in the order of the keys. */
function differences(before: Entries, after: Entries, position: Revision): CacheEvent[] {
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  const changed = keys.filter((key) => !isSameWrite(before.get(key), after.get(key))).sort(compareKeys);
  return changed.map((key, index) => ({
    type: after.has(key) ? "put" : "delete",
    entry: after.get(key) ?? new Entry(key, new Uint8Array(), position),
    expired: false,
    more: index < changed.length - 1,
    previous: before.get(key),
  }));
}

/** Also compares the values, because a leader without a disk reuses revisions after a restart. */
function isSameWrite(left: Entry | undefined, right: Entry | undefined): boolean {
  return Boolean(left && right && left.revision.compare(right.revision) === 0 && areEqual(left.value, right.value));
}
