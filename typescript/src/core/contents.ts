/** The entries that a live copy shows, and the listeners that learn of their changes. */

import { areEqual, compareKeys } from "../text.js";
import { Entry, NO_REVISION, type Revision, type WatchEvent } from "../values.js";

export type Listener = (events: readonly WatchEvent[]) => unknown;

type Entries = ReadonlyMap<string, Entry>;

export class Contents {
  readonly #entries = new Map<string, Entry>();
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
    return new Map([...this.#entries].sort(([left], [right]) => compareKeys(left, right)));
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

  /** Changes the entries to the given ones, as one batch whose deletes have this position. */
  replace(entries: Entries, position: Revision): void {
    this.publish(differences(this.#entries, entries, position));
  }

  publish(events: readonly WatchEvent[]): void {
    if (events.length === 0) {
      return;
    }
    apply(this.#entries, events);
    // A listener that is added meanwhile has got these entries already.
    for (const added of Array.from(this.#listeners)) {
      if (this.#listeners.has(added)) {
        this.#notify(added.listener, [...events]);
      }
    }
  }

  #notify(listener: Listener, events: readonly WatchEvent[]): void {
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
function differences(before: Entries, after: Entries, position: Revision): WatchEvent[] {
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  const changed = keys.filter((key) => !isSameWrite(before.get(key), after.get(key))).sort(compareKeys);
  return changed.map((key, index) => ({
    type: after.has(key) ? "put" : "delete",
    entry: after.get(key) ?? new Entry(key, new Uint8Array(), position),
    expired: false,
    more: index < changed.length - 1,
  }));
}

/** Also compares the values, because a leader without a disk reuses revisions after a restart. */
function isSameWrite(left: Entry | undefined, right: Entry | undefined): boolean {
  return Boolean(left && right && left.revision.compare(right.revision) === 0 && areEqual(left.value, right.value));
}
