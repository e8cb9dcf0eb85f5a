/** Builds the requests of writes. */

import { type Item, itemToJson } from "./item.js";
import { encodeQuery, fitsInPath, keyPath, type Query } from "./urls.js";

export interface Request {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  readonly path: string;
  /** Encoded. */
  readonly query: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array<ArrayBuffer> | string | undefined;
  /** How long the node may hold the request, besides its timeout. */
  readonly hold?: number | undefined;
  /** Whether the response is an event stream. */
  readonly isStream?: boolean | undefined;
  /** Whether to leave out the token. */
  readonly isAnonymous?: boolean;
  /** The quorum that the query names. */
  readonly w?: Query[string];
  /** Requests of the same group may be pipelined. Only those that reach their node directly have one. */
  readonly group?: string | undefined;
  /** Called when the request is given to a sender, with that sender's `mayResend`. */
  readonly onSend?: (mayResend: boolean) => void;
}

export function targetOf({ path, query }: Request): string {
  return query ? `${path}?${query}` : path;
}

export function getRequest(path: string, query: Query): Request {
  return { method: "GET", path, query: encodeQuery(query) };
}

/** The request for one put or delete. */
export function singleRequest(item: Item, query: Query): Request {
  if (item.ifValue || !fitsInPath(item.key)) {
    return batchRequest([item], query);
  }
  const headers: Record<string, string> = {};
  if (item.ifMatch) {
    headers["if-match"] = item.ifMatch === "*" ? "*" : `"${item.ifMatch}"`;
  }
  if (item.ifAbsent) {
    headers["if-none-match"] = "*";
  }
  return {
    method: item.op === "put" ? "PUT" : "DELETE",
    path: keyPath(item.key),
    query: encodeQuery({ ttl: item.ttl, grace: item.grace, lease: item.lease, ...query }),
    headers,
    body: item.value,
    w: query.w,
  };
}

export function batchRequest(items: readonly Item[], query: Query): Request {
  return encodedBatchRequest(items.map(itemToJson), query);
}

/** Each part has one or more items, separated by commas. */
export function encodedBatchRequest(parts: readonly string[], query: Query): Request {
  return {
    method: "POST",
    path: "/v1/batch",
    query: encodeQuery(query),
    headers: { "content-type": "application/json" },
    body: `[${parts.join(",")}]`,
    w: query.w,
  };
}
