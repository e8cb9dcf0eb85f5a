// Repeats a request only while somebody can see its result.

import { request } from './api.js';
import { onView } from './views.js';

/** @import { Reply } from './types.js' */

/** A frozen node accepts connections and never responds. A working node gives up on its peers sooner than this. */
const TIMEOUT_MS = 6000;

/**
 * Requests a report.
 * @template T
 * @param {string} path
 * @param {Record<string, string>} parameters
 * @returns {Promise<Reply<T>>}
 */
export async function inspect(path, parameters) {
  const url = `${path}?${new URLSearchParams(parameters).toString()}`;
  const { ok, json, problem } = await request('GET', url, undefined, {}, AbortSignal.timeout(TIMEOUT_MS));
  if (ok && json !== null) {
    return { ok: true, body: /** @type {T} */ (json) };
  }
  return { ok: false, problem };
}

/** @template T */
export class Poller {
  #task;
  #timer = 0;

  /** Counts the restarts, so that the response to an earlier request is dropped. */
  #generation = 0;

  /**
   * @param {object} task
   * @param {() => number | null} task.intervalMs the pause between requests; null while the result is not wanted
   * @param {() => Promise<Reply<T>>} task.load
   * @param {(body: T) => void} task.arrived
   * @param {(problem: string) => void} task.failed
   */
  constructor(task) {
    this.#task = task;
    document.addEventListener('visibilitychange', () => this.restart());
    onView(() => this.restart());
    this.restart();
  }

  /** Sends the next request at once, if the result is wanted. */
  restart() {
    this.#generation++;
    this.#schedule(0);
  }

  /** @param {number} delayMs */
  #schedule(delayMs) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#poll(), delayMs);
  }

  async #poll() {
    const intervalMs = this.#task.intervalMs();
    if (document.hidden || intervalMs === null) {
      return;
    }
    const generation = this.#generation;
    const reply = await this.#task.load();
    if (generation !== this.#generation) {
      return;
    }
    this.#schedule(intervalMs);
    if (reply.ok) {
      this.#task.arrived(reply.body);
    } else {
      this.#task.failed(reply.problem);
    }
  }
}
