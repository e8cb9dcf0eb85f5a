/** Reads and writes of keys. */

import { asArray, asObject, type Json } from "../json.js";
import type { Quorum } from "../options.js";
import {
  asRevision,
  BatchResult,
  Entry,
  type ItemResult,
  parseEntry,
  parseSum,
  parseWrite,
  type Revision,
  type WriteResult,
} from "../values.js";
import type { Calls } from "./calls.js";
import type { Item } from "./item.js";
import { isAbsentKey, statusOf } from "./refusals.js";
import { batchRequest, getRequest, type Request, singleRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Reply } from "./sender.js";
import { fitsInPath, keyPath } from "./urls.js";
import { Watermark } from "./watermark.js";

const REFUSALS_OF_A_KEY = [400, 403, 414]; // these say nothing about the node

export class Store {
  readonly calls: Calls;
  readonly #seen = new Watermark((epoch) => this.calls.router.onEpoch(epoch));

  constructor(calls: Calls) {
    this.calls = calls;
  }

  observe(revision: Revision): void {
    this.#seen.observe(revision);
  }

  async get(key: string, scope: Scope): Promise<Entry | undefined> {
    if (!fitsInPath(key)) {
      return (await this.batch([{ op: "get", key }], undefined, scope)).entry(0);
    }
    try {
      return await this.calls.read(
        { method: "GET", path: keyPath(key), query: "consistency=confirmed" },
        (reply) => this.#parseValue(key, reply),
        scope,
      );
    } catch (error) {
      if (isAbsentKey(error)) {
        this.#seen.observeAbsent(error.problem.revision);
        return undefined;
      }
      throw error;
    }
  }

  async getFromFollower(key: string, scope: Scope): Promise<Entry | undefined> {
    const { router, resources } = this.calls;
    scope.signal?.throwIfAborted();
    const follower = fitsInPath(key) && !resources.isClosed && (await router.findFollower(scope.signal));
    if (!follower) {
      return this.get(key, scope);
    }
    const request = getRequest(keyPath(key), { consistency: "local", min_version: this.#seen.minVersion });
    try {
      return await this.calls.readFrom(follower, request, (reply) => this.#parseValue(key, reply), scope);
    } catch (error) {
      if (isAbsentKey(error)) {
        this.#seen.observeAbsent(error.problem.revision);
        return undefined;
      }
      if (!REFUSALS_OF_A_KEY.includes(statusOf(error))) {
        router.abandon(follower);
      }
      return this.get(key, scope);
    }
  }

  /** Sends a put or a delete. */
  write(item: Item, w: Quorum | undefined, scope: Scope): Promise<WriteResult> {
    return this.send(singleRequest(item, { w }), item, scope);
  }

  send(request: Request, item: Item, scope: Scope): Promise<WriteResult> {
    return this.calls.write(request, [item], this.parseWrite, scope);
  }

  batch(items: readonly Item[], w: Quorum | undefined, scope: Scope): Promise<BatchResult> {
    const writes = items.some(({ op }) => op !== "get" && op !== "check");
    const parse = (reply: Reply): BatchResult => {
      const results = items.map((item, position) => this.#parseItem(item, position, reply.json));
      if (!writes) {
        this.#seen.observeReads(reply.json);
      }
      return new BatchResult(writes ? this.parseWrite(reply) : undefined, results);
    };
    const request = batchRequest(items, { w });
    return writes ? this.calls.write(request, items, parse, scope) : this.calls.read(request, parse, scope);
  }

  #parseItem({ op }: Item, position: number, json: Json): ItemResult {
    if (op === "put" || op === "delete") {
      return undefined;
    }
    const result = asObject(asArray(json.results)[position]);
    if (op !== "get") {
      return op === "add" ? parseSum(result) : undefined;
    }
    if (result.unknown) {
      return "lost";
    }
    return "revision" in result ? this.#parseEntry({ json: result }) : "absent";
  }

  #parseValue(key: string, reply: Reply): Entry {
    if (!reply.plain) {
      return this.#parseEntry(reply);
    }
    const revision = asRevision(reply.plain.etag.slice(1, -1));
    this.observe(revision);
    return new Entry(key, reply.plain.value, revision);
  }

  readonly #parseEntry = ({ json }: Pick<Reply, "json">): Entry => {
    const entry = parseEntry(json);
    this.observe(entry.revision);
    return entry;
  };

  readonly parseWrite = ({ json }: Reply): WriteResult => {
    const written = parseWrite(json);
    this.observe(written.revision);
    return written;
  };
}
