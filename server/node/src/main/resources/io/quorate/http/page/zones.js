// The zones of the cluster, and whether it stays writable after the loss of each.

import { element } from './dom.js';

/** When a write is in this many zones, given the zone and the time of each copy. Undefined if it never is. */
export function timeToSpan(count, copies) {
  const zones = new Set();
  return copies
    .filter(copy => copy.zone && Number.isFinite(copy.time))
    .sort((a, b) => a.time - b.time)
    .find(copy => zones.add(copy.zone).size >= count)?.time;
}

function zoneNote({ write_zones: required, leader_zone: preferred }) {
  const writes = required ? `Writes wait for ${required} zones.` : 'Writes wait for another zone only if they request it.';
  return preferred ? `${writes} The preferred zone for the leader is ${preferred}.` : writes;
}

function zoneRow(zone, status) {
  const manual = zone.name === status.zone && status.failover !== 'automatic';
  const verdict = !zone.writable_without ? 'writes stop' : manual ? 'writable after a promotion' : 'stays writable';
  return element('tr', {},
    element('td', {}, zone.name),
    element('td', { class: zone.available === 0 && 'bad' }, `${zone.available} of ${zone.voters.length}`),
    element('td', { class: zone.writable_without ? 'good' : 'bad' }, verdict));
}

export class ZoneTable {
  constructor(container) {
    this.container = container;
    this.section = container.closest('section');
  }

  show({ status }) {
    this.section.hidden = !status.zones;
    const drawn = JSON.stringify([status.zones, status.zone, status.failover, zoneNote(status)]);
    if (!status.zones || drawn === this.drawn) return;
    this.drawn = drawn;
    const head = element('tr', {}, ...['zone', 'nodes available', 'without this zone'].map(text => element('th', { scope: 'col' }, text)));
    this.container.replaceChildren(
      element('p', { class: 'note' }, zoneNote(status)),
      element('table', {}, element('thead', {}, head), element('tbody', {}, ...status.zones.map(zone => zoneRow(zone, status)))));
  }

  showNone() {
    this.section.hidden = true;
  }
}
