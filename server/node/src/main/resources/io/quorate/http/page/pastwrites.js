// Reads a key's earlier writes from a node's history, through a watch that starts in the past. Uses no DOM.

import { openStream } from './api.js';
import { haveSameValue, revisionOf } from './values.js';

/** @import { Entry, Reply } from './types.js' */

/** @typedef {Entry & {isDelete: boolean, expired?: boolean}} PastWrite */

/**
 * @typedef {object} Past
 * @property {PastWrite[]} writes newest first. Of the renewals of a value, only the latest is listed
 * @property {string} from the first revision that was searched; empty if that is the cluster's beginning
 * @property {boolean} hasMore whether older writes were found and left out
 * @property {boolean} isComplete whether the search has reached the present
 */

/** @typedef {{id: string, event: string, data: string}} StreamEvent */

const BEGINNING = '0.0';
const MAX_WRITES = 20;
const TIMEOUT_MS = 10_000;

/** The history of a busy node moves on between its refusal and the next request. */
const ATTEMPTS = 5;
const SKIPPED_VERSIONS = 100;

/**
 * @param {string} key
 * @param {string} seen a revision that the search must reach, even if this node is behind; may be empty
 * @param {AbortSignal} cancelled
 * @returns {Promise<Reply<Past>>}
 */
export async function readPast(key, seen, cancelled) {
  const finished = new AbortController();
  const signal = AbortSignal.any([cancelled, finished.signal, AbortSignal.timeout(TIMEOUT_MS)]);
  /** @param {Record<string, string>} start */
  const watch = start =>
    openStream(`v1/watch?${new URLSearchParams({ key, heartbeat: '100ms', ...start }).toString()}`, signal);
  try {
    // A watch for new writes begins with the node's present revision.
    const probe = await watch({});
    const present = probe.body && (await firstId(probe.body));
    if (!present) {
      return { ok: false, problem: probe.problem || 'no response from this node' };
    }
    const end = seen && isBefore(present, seen) ? seen : present;
    let from = BEGINNING;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const { body, oldest, problem } = await watch({ from });
      if (body) {
        return { ok: true, body: { ...(await collectWrites(body, end)), from: from === BEGINNING ? '' : from } };
      }
      if (!oldest) {
        return { ok: false, problem };
      }
      const [epoch, version] = parse(oldest);
      from = `${epoch}.${version + SKIPPED_VERSIONS * attempt ** 3}`;
    }
    return { ok: false, problem: "this node's history moves on too quickly" };
  } finally {
    finished.abort();
  }
}

/**
 * Whether the history shows nothing but renewals between two entries of a key. Equal values do not prove that,
 * because the next holder of a lock may write the same value.
 * @param {Entry} earlier
 * @param {Entry} later
 */
export async function wasOnlyRenewed(earlier, later) {
  if (!renews(later, earlier)) {
    return false;
  }
  const query = new URLSearchParams({ key: earlier.key, after: revisionOf(earlier), heartbeat: '100ms' });
  const { body } = await openStream(`v1/watch?${query.toString()}`, AbortSignal.timeout(TIMEOUT_MS));
  if (body === null) {
    return false;
  }
  const { writes, isComplete } = await collectWrites(body, revisionOf(later));
  return isComplete && writes.length > 0 && writes.every(write => renews(write, earlier));
}

/**
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @param {string} end the revision at which to stop
 */
export async function collectWrites(stream, end) {
  /** @type {Omit<Past, 'from'>} */
  const past = { writes: [], hasMore: false, isComplete: false };
  for await (const { id, event, data } of eventsOf(stream)) {
    if (event === 'put' || event === 'delete') {
      /** @type {unknown} */
      const entry = JSON.parse(data);
      const write = { .../** @type {Entry} */ (entry), isDelete: event === 'delete' };
      past.writes.splice(0, renews(write, past.writes[0]) ? 1 : 0, write);
      past.hasMore ||= past.writes.length > MAX_WRITES;
      past.writes.splice(MAX_WRITES);
    }
    if (id && !isBefore(id, end)) {
      past.isComplete = true;
      break;
    }
  }
  return past;
}

/**
 * @param {Entry} write
 * @param {Entry | undefined} previous
 */
function renews(write, previous) {
  return write.expires_at_ms !== undefined && previous?.expires_at_ms !== undefined && haveSameValue(write, previous);
}

/** @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream */
async function firstId(stream) {
  for await (const { id } of eventsOf(stream)) {
    if (id) {
      return id;
    }
  }
  return '';
}

/**
 * Yields the complete events until the stream ends or breaks, and then closes it.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @returns {AsyncGenerator<StreamEvent>}
 */
async function* eventsOf(stream) {
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  let pending = '';
  try {
    for (;;) {
      const chunk = await reader.read().catch(() => null);
      if (chunk === null || chunk.done) {
        return;
      }
      const blocks = (pending + decoder.decode(chunk.value, { stream: true })).split('\n\n');
      pending = blocks.pop() ?? '';
      yield* blocks.map(parseEvent);
    }
  } finally {
    await reader.cancel().catch(() => null);
  }
}

/**
 * @param {string} block
 * @returns {StreamEvent}
 */
function parseEvent(block) {
  const lines = block.split('\n');
  /** @param {string} name */
  const field = name =>
    lines
      .find(line => line.startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trimStart() ?? '';
  return { id: field('id'), event: field('event'), data: field('data') };
}

/**
 * @param {string} revision
 * @returns {[number, number]}
 */
function parse(revision) {
  const [epoch = 0, version = 0] = revision.split('.').map(Number);
  return [epoch, version];
}

/**
 * @param {string} one
 * @param {string} other
 */
function isBefore(one, other) {
  const [[epoch, version], [otherEpoch, otherVersion]] = [parse(one), parse(other)];
  return epoch === otherEpoch ? version < otherVersion : epoch < otherEpoch;
}
