// Marks the leader's figures as old while none arrive, and links to the pages of the other nodes.

import { byId, element } from './dom.js';
import { clockTime, duration } from './format.js';
import { compareIds, shortName } from './names.js';
import { render } from './render.js';

export class StaleNotice {
  /** When the last figures arrived, in Unix milliseconds; 0 before the first. */
  #freshAt = 0;

  /** @type {Map<string, string>} The address at which other nodes reach each member, by its id. */
  #memberUrls = new Map();

  /** @type {Map<string, string>} The addresses for clients, which differ behind a proxy or in containers. */
  #advertisedUrls = new Map();

  /** @param {{id: string, url?: string | undefined, advertise_url?: string | undefined}[]} members */
  setMembers(members) {
    this.#memberUrls = new Map(members.map(({ id, url }) => [id, url ?? '']));
    for (const { id, advertise_url: url } of members) {
      if (url) {
        this.#advertisedUrls.set(id, url);
      }
    }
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
    const here = new URL('.', location.href).href;
    return [...this.#memberUrls]
      .toSorted(([one], [other]) => compareIds(one, other))
      .map(([id, url]) => ({ id, page: (this.#advertisedUrls.get(id) ?? url).replace(/\/?$/, '/') }))
      .filter(({ page }) => /^https?:/.test(page) && page !== here)
      .map(({ id, page }) => element('a', { href: page + location.hash, 'data-id': id }, shortName(id)));
  }
}
