/**
 * Decides which requests may be pipelined on one connection. Responses arrive in request order, so requests that wait
 * for different things belong to different groups.
 */

import type { CallKind } from "../reports.js";
import { encodeUtf8 } from "../text.js";
import type { Item } from "./item.js";
import type { Request } from "./requests.js";
import type { Scope } from "./scope.js";

export const MAX_PIPELINED_BYTES = 16 * 1024;
export const FOLLOWER_READS = "follower reads";

const PIPELINED_KINDS: readonly CallKind[] = ["get", "put", "delete", "increment", "batch"];

/** Returns undefined if the request needs a connection to itself. `items` are those of a write. */
export function groupOf(kind: CallKind, request: Request, items: readonly Item[], scope: Scope): string | undefined {
  if (request.body && isLarge(request.body)) {
    return undefined;
  }
  if (kind === "renewal") {
    return withQuorum("renewals", request);
  }
  if (scope.isBackground || !PIPELINED_KINDS.includes(kind)) {
    return undefined;
  }
  if (items.length === 0) {
    // A batch that only reads may wait for pending writes of its keys, unlike a single read.
    return kind === "get" ? "reads" : "batch reads";
  }
  const isConditional = request.method === "POST" || items.some(dependsOnEarlierWrites);
  return withQuorum(isConditional ? "conditional writes" : "writes", request);
}

function isLarge(body: Uint8Array | string): boolean {
  if (body.length > MAX_PIPELINED_BYTES) {
    return true;
  }
  // A UTF-16 code unit takes up to three bytes.
  return typeof body === "string" && 3 * body.length > MAX_PIPELINED_BYTES && isLarge(encodeUtf8(body));
}

function dependsOnEarlierWrites({ ifMatch, ifAbsent, lease, ttl }: Item): boolean {
  return ifMatch !== undefined || ifAbsent === true || lease !== undefined || ttl === "keep";
}

function withQuorum(group: string, { w }: Request): string {
  return w === undefined ? group : `${group} with w=${w}`;
}
