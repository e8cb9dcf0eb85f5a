/** Compares a live copy with the leader's recent positions, because events also keep arriving from a node that lags. */

import { type Head, readHead } from "./head.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import { now } from "./time.js";

const POLL_MS = 4000;
const TRUST_MS = POLL_MS + 3000; // the next poll follows a heartbeat, and its position arrives with another
const MAX_LAG_MS = 6000; // a node that keeps the copy waiting longer for a position leaves it stale
const MAX_AWAITED = 3; // an older position than these could not make the copy current

interface Poll {
  readonly head: Head;
  readonly requested: number;
}

/** Requests the leader's position once for all copies of a client. The first copy that is due makes the request. */
export class LeaderPoller {
  readonly #store: Store;
  #latest: Poll | undefined;
  #isInFlight = false;

  constructor(store: Store) {
    this.#store = store;
  }

  /** Returns a recent result, or undefined while another copy waits for one. */
  async poll(scope: Scope): Promise<Poll | undefined> {
    const requested = now();
    if (this.#latest && requested < this.#latest.requested + POLL_MS) {
      return this.#latest;
    }
    if (this.#isInFlight) {
      return undefined;
    }
    this.#isInFlight = true;
    try {
      this.#latest = { head: await readHead(this.#store, scope), requested };
      return this.#latest;
    } finally {
      this.#isInFlight = false;
    }
  }
}

/** Starts when the leader has reported a position that the copy must reach before any event counts. */
export class Lag {
  #nextPoll = now() + POLL_MS;
  #trustedUntil = now() + TRUST_MS;
  #awaited: Poll[] = [];
  /** The leader's version by which the node is judged, until the copy has reached it. */
  #goal = 0;
  /** For the node, since the goal was set. */
  #waited = 0;

  get isPollDue(): boolean {
    return now() >= this.#nextPoll;
  }

  /** Takes the leader's position, while the copy is at `version`. */
  onPoll(poll: Poll, version: number): void {
    if (version >= this.#goal) {
      this.#goal = poll.head.lastVersion;
      this.#waited = 0;
    }
    this.#awaited = [...this.#awaited, poll].slice(-MAX_AWAITED);
    this.#nextPoll = poll.requested + POLL_MS;
  }

  /** Only the time in a read of the stream counts against the node, unlike that in a listener or in a poll. */
  onWait(milliseconds: number): void {
    this.#waited += milliseconds;
  }

  /** When a copy at this version was last up to date, given the arrival of its last event. */
  freshAt(version: number, arrival: number): number {
    while (this.#awaited[0] && this.#awaited[0].head.lastVersion <= version) {
      this.#trustedUntil = this.#awaited[0].requested + TRUST_MS;
      this.#awaited.shift();
    }
    return Math.min(arrival, this.#trustedUntil);
  }

  /** Whether a node that has sent this version is too far behind the leader to stay with. */
  isExcessive(version: number): boolean {
    return version < this.#goal && this.#waited > MAX_LAG_MS;
  }
}
