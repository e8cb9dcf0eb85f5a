/** Loads the keys of a prefix for a live copy. */

import { UnavailableError } from "../errors.js";
import { asInteger, asString, type Json } from "../json.js";
import { asRevision, type Entry, type Revision } from "../values.js";
import { listing, parseEntries } from "./pages.js";
import { getRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import type { Reply } from "./transport.js";

/** What the leader has at one moment. */
export interface Head {
  readonly epoch: number;
  readonly incarnation: string;
  /** No earlier response reflects a later write. */
  readonly lastVersion: number;
}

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

/** Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore. */
export function continues(head: Head, earlier: Head): boolean {
  return head.epoch === earlier.epoch && head.incarnation === earlier.incarnation;
}

export function readHead(store: Store, scope: Scope): Promise<Head> {
  return store.calls.read(getRequest("/v1/status", { leader: "true" }), parseHead, scope);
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

function parseHead({ json }: Reply): Head {
  const [epoch, incarnation] = [asInteger(json.epoch), asString(json.incarnation)];
  if (json.role !== "leader" || !json.serving) {
    throw new UnavailableError(`${String(json.id)} is not a serving leader`);
  }
  return { epoch, incarnation, lastVersion: asInteger(json.last_version) };
}
