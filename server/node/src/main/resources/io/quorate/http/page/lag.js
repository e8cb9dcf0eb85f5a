// Decides which followers are behind their leader.

/**
 * @typedef {object} Progress the part of a leader's status that says how far each node is
 * @property {number} epoch
 * @property {number} last_version
 * @property {{lag: number, acknowledged_version: number, behind?: boolean}[]} [followers]
 */

/** Under load, every follower lacks the newest writes. One is behind if it lacks any that are this old. */
const BEHIND_MS = 400;

export class LagMarker {
  /** @type {{epoch: number, version: number, atMs: number}[]} The leader's recent versions, oldest first. */
  #versions = [];

  /**
   * Sets `behind` of each follower.
   * @param {Progress} status
   * @param {number} nowMs
   */
  mark({ epoch, last_version: version, followers = [] }, nowMs) {
    const versions = [...this.#versions.filter(seen => seen.epoch === epoch), { epoch, version, atMs: nowMs }];
    const lastOld = versions.findLastIndex(seen => nowMs - seen.atMs >= BEHIND_MS);
    this.#versions = versions.slice(Math.max(0, lastOld));
    const due = this.#versions[0]?.version ?? version;
    for (const follower of followers) {
      follower.behind = follower.lag > 0 && follower.acknowledged_version < due;
    }
  }
}
