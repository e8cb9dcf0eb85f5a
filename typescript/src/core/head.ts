/** Requests the status of the serving leader, through whichever node the client reaches. */

import { UnavailableError } from "../errors.js";
import { asArray, asInteger, asString, optional } from "../json.js";
import { getRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import type { Reply } from "./sender.js";

/** What the leader has at one moment. */
export interface Head {
  readonly epoch: number;
  readonly incarnation: string;
  /** No earlier response reflects a later write. */
  readonly lastVersion: number;
  readonly hasFollowers: boolean;
}

/** Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore. */
export function continues(head: Head, earlier: Head): boolean {
  return head.epoch === earlier.epoch && head.incarnation === earlier.incarnation;
}

export function readHead(store: Store, scope: Scope): Promise<Head> {
  return store.calls.read(getRequest("/v1/status", { leader: "true" }), parseHead, scope);
}

function parseHead({ json }: Reply): Head {
  const [epoch, incarnation] = [asInteger(json.epoch), asString(json.incarnation)];
  if (json.role !== "leader" || !json.serving) {
    throw new UnavailableError(`${String(json.id)} is not a serving leader`);
  }
  const hasFollowers = Boolean(optional(json.followers, asArray)?.length);
  return { epoch, incarnation, lastVersion: asInteger(json.last_version), hasFollowers };
}
