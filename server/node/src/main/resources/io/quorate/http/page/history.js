// Accumulates the responses of /v1/events. A node's history dies with the node, so the page keeps what it has seen.

/** @import { ClusterEvent, EventReport, Interval, Outage, RoleSpan, TimelineNode, WriteSecond } from './types.js' */
/** @typedef {TimelineNode & {roles: RoleSpan[], absences: Interval[], isMember: boolean}} NodeHistory */

const KEPT_MS = 660_000;

/** Of a longer pause between two responses, as in a hidden tab, the page cannot say that a node was absent. */
const MAX_POLL_GAP_MS = 10_000;
const MAX_EVENTS = 500;

/**
 * @param {Interval} one
 * @param {Interval} other
 */
export function overlap(one, other) {
  return one.from_ms <= other.to_ms && other.from_ms <= one.to_ms;
}

/**
 * @param {Interval} span
 * @param {Interval} period
 */
function coversMiddle(span, period) {
  const middle = (period.from_ms + period.to_ms) / 2;
  return span.from_ms <= middle && middle <= span.to_ms;
}

export class ClusterHistory {
  /** The time of the latest response; 0 before the first. */
  nowMs = 0;

  /** @type {Map<string, NodeHistory>} By URL, because a node's id is unknown until it responds. */
  nodes = new Map();

  /** @type {ClusterEvent[]} Oldest first. */
  events = [];

  /** @type {Outage[]} */
  outages = [];

  /** @type {Interval[]} Periods of which no node that responds knows anything. */
  unobserved = [];

  /** @type {WriteSecond[]} */
  writes = [];

  /** @param {EventReport} response */
  merge(response) {
    const report = structuredClone(response);
    this.#adoptClock(report.nodes);
    const gap = report.now_ms - this.nowMs;
    const observedSince = gap >= 0 && gap < MAX_POLL_GAP_MS ? this.nowMs : report.now_ms;
    this.nowMs = report.now_ms;
    this.#mergeNodes(report.nodes, observedSince);
    const guesses = report.outages.filter(outage => this.#isKnownBetter(outage, report.nodes));
    this.#mergeEvents(
      report.events.filter(
        event => event.kind !== 'outage' || !guesses.some(guess => overlap(guess, intervalOf(event))),
      ),
    );
    this.#mergeOutages(
      report.outages.filter(outage => !guesses.includes(outage)),
      report,
    );
    this.#mergeUnobserved(report.unobserved ?? []);
    this.#mergeWrites(report.writes);
  }

  /**
   * Behind a load balancer, responses come from nodes with different clocks. Both nodes report when each member
   * started, which gives the difference.
   * @param {TimelineNode[]} nodes
   */
  #adoptClock(nodes) {
    if (nodes.some(node => node.self && this.nodes.get(node.url)?.self)) {
      return;
    }
    const [shift = 0] = nodes
      .filter(node => (node.started_ms ?? Infinity) < this.nowMs)
      .map(node => (node.started_ms ?? NaN) - (this.nodes.get(node.url)?.started_ms ?? NaN))
      .filter(Number.isFinite)
      .toSorted((one, other) => Math.abs(one) - Math.abs(other));
    for (const interval of [
      ...this.outages,
      ...this.unobserved,
      ...[...this.nodes.values()].flatMap(node => [...node.roles, ...node.absences]),
    ]) {
      interval.from_ms += shift;
      interval.to_ms += shift;
    }
    this.nowMs += shift;
    this.events.forEach(event => (event.time_ms += shift));
    this.writes.forEach(second => (second.time_ms += 1000 * Math.round(shift / 1000)));
  }

  /**
   * Only the leader that ended an outage knows when. After its death, the followers' estimate ends too early.
   * @param {Outage} outage
   * @param {TimelineNode[]} nodes
   */
  #isKnownBetter(outage, nodes) {
    const end = { from_ms: outage.to_ms, to_ms: outage.to_ms };
    const isEndEstimated = nodes.some(node => node.roles?.some(span => span.estimated && overlap(span, end)));
    return !outage.ongoing && isEndEstimated && this.outages.some(known => !known.ongoing && overlap(known, outage));
  }

  /** @param {Interval} interval */
  #isKept(interval) {
    return overlap(interval, { from_ms: this.nowMs - KEPT_MS, to_ms: this.nowMs });
  }

  /**
   * @param {TimelineNode[]} nodes
   * @param {number} observedSince the time of the previous response
   */
  #mergeNodes(nodes, observedSince) {
    for (const [url, known] of this.nodes) {
      known.isMember = false;
      known.roles = known.roles.filter(span => this.#isKept(span));
      known.absences = known.absences.filter(absence => this.#isKept(absence));
      if (known.roles.length === 0 && known.absences.length === 0) {
        this.nodes.delete(url);
      }
    }
    for (const node of nodes) {
      const known = this.nodes.get(node.url);
      const id = node.state === 'ok' ? node.id : (known?.id ?? node.id);
      const reported = node.roles ?? [];
      const earlier = (known?.roles ?? []).filter(span => !isReplaced(span, reported));
      const absences = known?.absences ?? [];
      if (node.state === 'unreachable') {
        extend(absences, { from_ms: observedSince, to_ms: this.nowMs });
      }
      this.nodes.set(node.url, { ...node, id, roles: [...earlier, ...reported], absences, isMember: true });
    }
  }

  /** @param {ClusterEvent[]} events */
  #mergeEvents(events) {
    // An outage is derived from the nodes that respond, so its id can change.
    const outages = events.filter(event => event.kind === 'outage').map(intervalOf);
    const earlier = this.events
      .filter(event => event.time_ms <= this.nowMs && !event.ongoing)
      .filter(event => event.kind !== 'outage' || !outages.some(outage => overlap(outage, intervalOf(event))));
    const byId = new Map(earlier.map(event => [event.id, event]));
    for (const event of events) {
      // The first time stays: each response corrects the skew anew, which would reorder close events.
      const known = byId.get(event.id);
      byId.set(event.id, { ...known, ...event, time_ms: known?.time_ms ?? event.time_ms });
    }
    this.events = [...byId.values()].toSorted((one, other) => one.time_ms - other.time_ms).slice(-MAX_EVENTS);
  }

  /**
   * Nodes that have restarted know an outage only in part, or not at all. The rest stays as it was last reported,
   * unless the reporting node turns out to have been merely cut off.
   * @param {Outage[]} outages
   * @param {EventReport} report
   */
  #mergeOutages(outages, { nodes, unobserved = [] }) {
    const known = this.outages.filter(outage => this.#isKept(outage));
    const refuting = [...this.#reportedLeaders(), ...unobserved];
    const unreported = known
      .filter(outage => !outages.some(other => overlap(other, outage)))
      .map(outage => (outage.ongoing ? { ...outage, ongoing: false, isCutShort: true } : outage))
      .filter(outage => !outage.isCutShort || !refuting.some(span => coversMiddle(span, outage)));
    const rememberedSince = Math.min(...nodes.map(node => node.started_ms ?? Infinity));
    const forgotten = known.filter(outage => outage.from_ms < rememberedSince);
    const extended = outages.map(outage => ({
      ...outage,
      from_ms: Math.min(
        outage.from_ms,
        ...forgotten.filter(other => overlap(other, outage)).map(other => other.from_ms),
      ),
    }));
    this.outages = [...unreported, ...extended];
  }

  /** The spans in which nodes have led by their own account. */
  #reportedLeaders() {
    return [...this.nodes.values()].flatMap(node =>
      node.roles.filter(span => span.role === 'leader' && !span.estimated),
    );
  }

  /**
   * A period is no longer unobserved once a node that has returned reports a leader or an outage for it.
   * @param {Interval[]} periods
   */
  #mergeUnobserved(periods) {
    const observed = [...this.outages, ...this.#reportedLeaders()];
    const earlier = this.unobserved.filter(known => this.#isKept(known));
    const extended = periods.map(period => ({
      from_ms: Math.min(period.from_ms, ...earlier.filter(known => overlap(known, period)).map(known => known.from_ms)),
      to_ms: period.to_ms,
    }));
    this.unobserved = [...earlier.filter(known => !periods.some(period => overlap(known, period))), ...extended].filter(
      period => !observed.some(span => coversMiddle(span, period)),
    );
  }

  /** @param {WriteSecond[]} writes */
  #mergeWrites(writes) {
    /** @type {Map<string, WriteSecond>} */
    const merged = new Map();
    for (const second of [...this.writes, ...writes]) {
      const id = `${Math.round(second.time_ms / 1000)} ${second.leader}`;
      const replacesMeasurement = second.estimated && merged.get(id)?.estimated === false;
      if (!replacesMeasurement && this.#isKept(intervalOf(second))) {
        merged.set(id, second);
      }
    }
    this.writes = [...merged.values()];
  }
}

/**
 * @param {{time_ms: number, duration_ms?: number}} event
 * @returns {Interval}
 */
export function intervalOf({ time_ms: time, duration_ms: length = 0 }) {
  return { from_ms: time, to_ms: time + length };
}

/**
 * Appends an interval, or joins it to the last one if they touch.
 * @param {Interval[]} intervals
 * @param {Interval} next
 */
function extend(intervals, next) {
  const last = intervals.at(-1);
  if (last && overlap(last, next)) {
    last.to_ms = next.to_ms;
  } else {
    intervals.push(next);
  }
}

/**
 * An estimate never replaces a node's own report. Compares the span's middle, because its ends vary between responses.
 * @param {RoleSpan} span
 * @param {RoleSpan[]} reported
 */
function isReplaced(span, reported) {
  const middle = (span.from_ms + span.to_ms) / 2;
  return reported.some(newer => newer.from_ms <= middle && (span.estimated || !newer.estimated));
}
