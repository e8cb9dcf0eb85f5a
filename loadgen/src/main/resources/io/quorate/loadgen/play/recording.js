// Reads a playground's recording, whose format is documented in SessionLog.java.

/** @import { Progress } from './lag.js' */
/** @import { EventReport, Fault } from './types.js' */

/** @typedef {{status: Progress, config: object, arrivals: object, writes: object[]}} Figures */

/**
 * The playground's own event; see PlayEvent.java.
 * @typedef {object} Play
 * @property {object[]} nodes
 * @property {number} began_ms
 * @property {Fault[]} faults
 * @property {number} operations
 * @property {number} confirmed
 * @property {number} broken
 * @property {number} forced
 * @property {number} lost
 */

/** @typedef {[number, 'figures', Figures] | [number, 'play', Play] | [number, 'events', EventReport]} RecordedEvent */
/** @typedef {{fromMs: number, gzip: string}} Part */

/** @typedef {{exercise: number, fromMs: number, firstActionMs: number, shownMs: number, endMs: number}} Attempt see Attempts.java */
/** @typedef {{endMs: number, parts: Part[], olderParts: Part[], attempts: Attempt[]}} Recording */

/**
 * Hours of unpacked events would not fit a browser's memory, so each part is unpacked when it is needed.
 * @param {Part} part
 */
export async function unpack({ gzip }) {
  const bytes = Uint8Array.from(atob(gzip), character => character.codePointAt(0) ?? 0);
  /** @type {unknown} */
  const events = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).json();
  return /** @type {RecordedEvent[]} */ (events);
}

/**
 * @param {Recording} recording
 * @param {number} fromMs
 * @param {number} toMs inclusive
 * @returns {AsyncGenerator<RecordedEvent>}
 */
export async function* eventsBetween({ olderParts, parts }, fromMs, toMs) {
  const all = [...olderParts, ...parts];
  for (const [index, part] of all.entries()) {
    if (part.fromMs <= toMs && fromMs < (all[index + 1]?.fromMs ?? Infinity)) {
      yield* (await unpack(part)).filter(([at]) => fromMs <= at && at <= toMs);
    }
  }
}
