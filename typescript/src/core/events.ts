/** Parses the server-sent events of a watch. A block of `name: value` lines counts once its blank line has arrived. */

import { parseObject } from "../json.js";
import { asRevision, parseEntry, type Revision, type WatchEvent } from "../values.js";

/** The events of a whole batch, or none for a heartbeat, and the position after them. */
export interface Step {
  readonly events: readonly WatchEvent[];
  readonly position: Revision;
}

/** Parses one stream. Holds the events of a batch back until it is whole. */
export class EventParser {
  /** Whether the node has ended the stream. */
  isCut = false;
  /** Whether the last block has named an unconfirmed write that delays the events. */
  isHeldBack = false;
  #line = "";
  #block = new Map<string, string>();
  #batch: WatchEvent[] = [];

  get isBetweenBatches(): boolean {
    return this.#batch.length === 0 && this.#block.size === 0 && this.#line === "";
  }

  /** Throws MalformedError. */
  feed(text: string): Step[] {
    const lines = text.split("\n");
    lines[0] = this.#line + lines[0];
    this.#line = lines.pop() ?? "";
    return lines.flatMap((line) => this.#onLine(line) ?? []);
  }

  #onLine(line: string): Step | undefined {
    if (line.trim()) {
      const colon = line.includes(":") ? line.indexOf(":") : line.length;
      this.#block.set(line.slice(0, colon), line.slice(colon + 1).trim());
      return undefined;
    }
    const block = this.#block;
    this.#block = new Map();
    this.isCut ||= block.get("event") === "cut";
    this.isHeldBack = block.get("code") === "held_back";
    return this.isCut ? undefined : this.#onBlock(block);
  }

  #onBlock(block: ReadonlyMap<string, string>): Step | undefined {
    const type = block.get("event");
    if (type === "put" || type === "delete") {
      const data = parseObject(block.get("data") ?? "");
      const entry = parseEntry(data, type === "put");
      this.#batch.push({ type, entry, expired: data.expired === true, more: data.more === true });
    }
    if (!block.has("id") || this.#batch.at(-1)?.more) {
      return undefined;
    }
    return { events: this.#batch.splice(0), position: asRevision(block.get("id")) };
  }
}
