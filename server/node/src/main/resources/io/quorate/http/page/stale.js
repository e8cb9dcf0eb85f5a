// Marks the leader's figures as old while none arrive, and links to the pages of the other nodes.

import { byId, element } from './dom.js';
import { clockTime, duration } from './format.js';
import { compareIds, shortName } from './names.js';
import { render } from './render.js';

/** @import { GatheredNode } from './types.js' */

export class StaleNotice {
  /** When the last figures arrived, in Unix milliseconds; 0 before the first. */
  #freshAt = 0;

  /** @type {GatheredNode[]} */
  #members = [];

  /** @param {GatheredNode[]} members */
  setMembers(members) {
    this.#members = members;
  }

  markFresh() {
    this.#freshAt = Date.now();
    document.body.classList.remove('stale');
    render(byId('stale'));
  }

  /** @param {boolean} offersLinks false in a playground, whose page already uses any node that runs */
  markStale(offersLinks) {
    document.body.classList.add('stale');
    const age = `Greyed figures are the last known, as of ${clockTime(this.#freshAt)} (${duration(Date.now() - this.#freshAt)} ago).`;
    const links = offersLinks ? this.#links() : [];
    render(
      byId('stale'),
      this.#freshAt > 0 ? element('span', {}, age) : null,
      links.length > 0 ? element('span', {}, 'Try another node:') : null,
      ...links,
    );
  }

  #links() {
    return this.#members
      .filter(member => !member.self)
      .toSorted((one, other) => compareIds(one.id, other.id))
      .map(member => ({ id: member.id, page: (member.advertise_url ?? member.url).replace(/\/?$/, '/') }))
      .filter(({ page }) => /^https?:/.test(page))
      .map(({ id, page }) => element('a', { href: page + location.hash, 'data-id': id }, shortName(id)));
  }
}
