/** Loads the keys of a prefix for a live copy. */

import { UnavailableError } from "../errors.js";
import type { Json } from "../json.js";
import { asRevision, type Entry, type Revision } from "../values.js";
import { continues, type Head, readHead } from "./head.js";
import { listing, parseEntries } from "./pages.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";

/**
 * The entries reflect all writes through `revision`, and some through `head.lastVersion`, deletes included. So they are
 * exact only once a watch has replayed the writes in between.
 */
interface Snapshot {
  readonly entries: Map<string, Entry>;
  readonly revision: Revision;
  readonly head: Head;
  /** Whether the entries are from a single page. */
  readonly isOneMoment: boolean;
}

export async function load(store: Store, prefix: string, before: Head, scope: Scope): Promise<Snapshot> {
  const entries = new Map<string, Entry>();
  const revisions: Revision[] = [];
  for await (const [revision, page] of listing(store, { prefix, values: "true" }, parsePage, scope)) {
    revisions.push(revision);
    page.forEach((entry) => entries.set(entry.key, entry));
  }
  const head = await readHead(store, scope);
  const [revision] = revisions;
  if (!continues(head, before) || !revision) {
    throw new UnavailableError("the leader has changed while the keys were listed");
  }
  return { entries, revision, head, isOneMoment: revisions.length === 1 };
}

function parsePage(page: Json): [Revision, Entry[]] {
  return [asRevision(page.revision), parseEntries(page, true)];
}
