// How many writes reached the followers out of order at each write quorum, since the page was opened.

import { counted, element } from './dom.js';

const COUNTS = ['received', 'out_of_order', 'skipped'];
/** Sorts after every quorum. */
const MIXED = Infinity;

export class ArrivalsTable {
  /** @param {string} period says which time the table covers */
  constructor(container, period = 'while this page has shown these delays') {
    this.period = period;
    this.container = container;
    this.byQuorum = new Map();
    /** The quorums of the writes that were sampled since the last counts. */
    this.sampled = new Set();
  }

  show({ status, config, arrivals, writes }) {
    const conditions = JSON.stringify([config.min_delay_ms, config.max_delay_ms, config.followers]);
    if (conditions !== this.conditions) this.byQuorum.clear();
    this.conditions = conditions;
    writes.forEach(write => this.sampled.add(write.w));
    if (!arrivals?.followers.length) return;
    // Followers do not know a write's quorum, so the periods with several quorums share a row.
    if (this.epoch === status.epoch && this.sampled.size > 0) {
      this.add(this.sampled.size === 1 ? [...this.sampled][0] : MIXED, arrivals.followers);
    }
    this.epoch = status.epoch;
    this.before = new Map(arrivals.followers.map(follower => [follower.id, follower]));
    this.sampled.clear();
    this.draw(arrivals.overtaken_keys);
  }

  add(w, followers) {
    const sums = this.byQuorum.get(w) ?? COUNTS.map(() => 0);
    for (const now of followers) {
      const before = this.before.get(now.id);
      const added = COUNTS.map(name => now[name] - before?.[name]);
      if (added.every(count => count >= 0)) added.forEach((count, index) => (sums[index] += count));
    }
    if (sums[0] > 0) this.byQuorum.set(w, sums);
  }

  draw(keys) {
    const row = (tag, texts) => element('tr', {}, ...texts.map(text => element(tag, {}, text)));
    const count = number => number.toLocaleString('en');
    const rows = [...this.byQuorum].sort(([one], [other]) => one - other).map(([w, [received, late, skipped]]) =>
      row('td', [w === MIXED ? 'mixed' : `${w}`, count(received), `${count(late)} (${Math.round((100 * late) / received)} %)`, count(skipped)]));
    this.container.replaceChildren(
      element('p', {}, `If the last arrival won, followers would now disagree with the leader on ${counted(keys, 'key')}.`),
      rows.length ? element('table', {}, element('caption', {}, `The writes of all clients, ${this.period}`), row('th', ['w', 'arrivals', 'out of order', 'skipped as older']), ...rows) : '');
  }
}
