/** Calls that go through a range of keys page by page. They hold no connection between two pages. */

import { checkedNumber, checkedRevision, checkedText } from "../arguments.js";
import { asArray, asInteger, asObject, asString, type Json, optional } from "../json.js";
import type { ListOptions, Quorum, RangeOptions } from "../options.js";
import { compareKeys } from "../text.js";
import { asRevision, type Entry, NO_REVISION, parseEntry, parseRevision } from "../values.js";
import { getRequest, type Request } from "./requests.js";
import { callScope, type Scope } from "./scope.js";
import type { Store } from "./store.js";
import type { Reply } from "./sender.js";
import { encodeQuery, type Query } from "./urls.js";

const MAX_PAGE_KEYS = 1000;

interface Page<T> {
  readonly content: T;
  /** Undefined on the last page. */
  readonly next: string | undefined;
}

/** Yields what `parse` makes of each page of a confirmed listing. */
export async function* listing<T>(
  store: Store,
  query: Query,
  parse: (page: Json) => T,
  scope: Scope,
): AsyncGenerator<T, void, undefined> {
  const limit = query.limit ?? MAX_PAGE_KEYS;
  const parsePage = ({ json }: Reply): Page<T> => {
    store.observe(optional(json.revision, asRevision) ?? NO_REVISION);
    return { content: parse(json), next: optional(json.next, asString) };
  };
  let { after } = query;
  do {
    const request = getRequest("/v1/kv", { ...query, after, limit, consistency: "confirmed" });
    const page = await store.calls.read(request, parsePage, scope);
    yield page.content;
    after = page.next;
  } while (after !== undefined);
}

export function parseEntries(page: Json, hasValues: boolean): Entry[] {
  return asArray(page.keys).map((entry) => parseEntry(asObject(entry), hasValues));
}

export async function* entries(store: Store, prefix: string, options: ListOptions): AsyncGenerator<Entry, void> {
  const { values = true, minVersion } = options;
  let left = Math.floor(checkedNumber("limit", options.limit ?? Infinity, 0));
  const query = {
    ...range(prefix, options),
    reverse: options.reverse ? "true" : undefined,
    limit: Math.min(left, MAX_PAGE_KEYS),
    values: values ? "true" : undefined,
    min_version: minVersion === undefined ? undefined : checkedRevision("minVersion", minVersion).toString(),
  };
  if (left === 0) {
    return;
  }
  for await (const page of listing(store, query, (json) => parseEntries(json, values), callScope(options))) {
    for (const entry of page) {
      store.observe(entry.revision); // may be newer than its page
    }
    yield* untilAborted(page.slice(0, left), options.signal);
    left -= page.length;
    if (left <= 0) {
      return;
    }
  }
}

export async function* children(
  store: Store,
  prefix: string,
  delimiter: string,
  scope: Scope,
): AsyncGenerator<string, void> {
  const parse = (page: Json): string[] => [
    ...parseEntries(page, false).map((entry) => entry.key),
    ...asArray(page.prefixes).map(asString),
  ];
  for await (const names of listing(store, { ...range(prefix, {}), delimiter }, parse, scope)) {
    yield* untilAborted(names.sort(compareKeys), scope.signal);
  }
}

export async function count(store: Store, prefix: string, options: RangeOptions): Promise<number> {
  const query = { ...range(prefix, options), count: "true" };
  let total = 0;
  for await (const part of listing(store, query, (page) => asInteger(page.count), callScope(options))) {
    total += part;
  }
  return total;
}

export async function deletePrefix(store: Store, prefix: string, w: Quorum | undefined, scope: Scope): Promise<number> {
  const parse = ({ json }: Reply): Page<number> => {
    if (json.version) {
      store.observe(parseRevision(json));
    }
    return { content: asInteger(json.deleted), next: optional(json.next, asString) };
  };
  let total = 0;
  let after: string | undefined;
  do {
    const request: Request = { method: "DELETE", path: "/v1/kv", query: encodeQuery({ prefix, w, after }) };
    const page = await store.calls.write(request, [], parse, scope);
    total += page.content;
    after = page.next;
  } while (after !== undefined);
  return total;
}

function range(prefix: string, { after, end }: RangeOptions): Query {
  return { prefix: checkedText("the prefix", prefix), after, end };
}

function* untilAborted<T>(items: readonly T[], signal: AbortSignal | undefined): Generator<T, void> {
  for (const item of items) {
    signal?.throwIfAborted();
    yield item;
  }
}
