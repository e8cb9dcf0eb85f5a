/** Requests the status of the serving leader, through whichever node the client reaches. */

import { UnavailableError } from "../errors.js";
import { asArray, asInteger, asObject, asString, optional } from "../json.js";
import type { Revision } from "../values.js";
import { getRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import type { Reply } from "./sender.js";

interface Leadership {
  readonly id: string;
  readonly epoch: number;
  /** The leader has every write of this leadership up to this version. */
  readonly through: number;
}

/** What the leader has at one moment. */
export interface Head {
  readonly epoch: number;
  readonly incarnation: string;
  /** No earlier response reflects a later write. */
  readonly lastVersion: number;
  readonly hasFollowers: boolean;
  /** The leader's own leadership, then those that it continues. Empty if unknown. */
  readonly lineage: readonly Leadership[];
}

/** Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore. */
export function continues(head: Head, earlier: Head): boolean {
  return head.epoch === earlier.epoch && head.incarnation === earlier.incarnation;
}

/** Whether the leader has all that a copy at this version has got from an earlier leader. */
export function inherits(head: Head, earlier: Head, version: number): boolean {
  return head.lineage.some(({ id, through }) => id === earlier.lineage[0]?.id && through >= version);
}

/** Whether the write is of an earlier epoch, and not known to have survived the failover. */
export function mayLack(head: Head, { epoch, version }: Revision): boolean {
  return epoch < head.epoch && !head.lineage.some((each) => each.epoch === epoch && each.through >= version);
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
  const lineage = optional(json.lineage, asArray)?.map(parseLeadership) ?? [];
  return { epoch, incarnation, lastVersion: asInteger(json.last_version), hasFollowers, lineage };
}

function parseLeadership(value: unknown): Leadership {
  const { id, epoch, through } = asObject(value);
  return { id: asString(id), epoch: asInteger(epoch), through: asInteger(through) };
}
