// Changes a key that its holder keeps renewing, which gives it a new revision each time. Uses no DOM.

import { keyPath, readNewest } from './api.js';
import { wasOnlyRenewed } from './pastwrites.js';

/** @import { Entry } from './types.js' */

/** Each attempt races with the next renewal. */
const ATTEMPTS = 10;

/**
 * Sends a conditional change, and repeats it for the key's newest revision while only renewals have come in between.
 * @template {{status: number} | null} Response
 * @param {Entry} seen what the user has agreed to change
 * @param {(entry: Entry) => Promise<Response>} change is conditional on the entry's revision; null if it sent nothing
 * @returns {Promise<{response: Response, entry: Entry}>} the last attempt
 */
export async function changeDespiteRenewals(seen, change) {
  let entry = seen;
  for (let attempt = 1; ; attempt++) {
    const response = await change(entry);
    const renewed = response?.status === 412 && attempt < ATTEMPTS ? await renewalOf(entry) : null;
    if (renewed === null) {
      return { response, entry };
    }
    entry = renewed;
  }
}

/**
 * @param {Entry} entry
 * @returns {Promise<Entry | null>} the key's newest entry; null unless it is known to be a renewal of this one
 */
async function renewalOf(entry) {
  const { ok, json } = await readNewest(keyPath(entry.key));
  const newest = /** @type {Entry} */ (json);
  return ok && (await wasOnlyRenewed(entry, newest)) ? newest : null;
}
