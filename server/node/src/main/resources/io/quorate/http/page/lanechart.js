// Draws a lane for each node, with its roles, votes and faults, and the outages across all lanes.

import { shape, textWidth } from './dom.js';
import { atLeast, clockTime, duration, nodeText } from './format.js';
import { overlap } from './history.js';
import { placeLabels } from './labels.js';
import { shortName, withShortNames } from './names.js';
import { TimeScale } from './timescale.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { Lane, Segment } from './lanes.js' */
/** @import { ClusterEvent, Interval, Outage } from './types.js' */

const FONT = 12;
const NAME_FONT = 13;
const BAR = 20;
const GAP = 8;

/** The space above a bar in which a playground's faults are named. */
const GAP_WITH_FAULTS = 16;
const OUTAGE_LINE = 20;
const AXIS = 24;
const MIN_NAME_WIDTH = 62;

/** The colour of a lane already shows these events. Other warnings get a mark. */
const SHOWN_AS_ROLES = [
  'leader_lost',
  'stepped_down',
  'election_started',
  'election_failed',
  'follower_down',
  'paused',
];

export class LaneChart {
  #lanes;
  #top;
  #gap;
  #bottom;

  /**
   * @param {Lane[]} lanes
   * @param {Interval} range
   * @param {{width: number, top: number, hasNames: boolean}} layout
   */
  constructor(lanes, range, { width, top, hasNames }) {
    const nameWidth = Math.max(MIN_NAME_WIDTH, ...lanes.map(lane => textWidth(shortName(lane.id), NAME_FONT)));
    this.#lanes = lanes;
    this.#top = top;
    this.#gap = lanes.some(lane => lane.faults.length > 0) ? GAP_WITH_FAULTS : GAP;
    this.#bottom = top + OUTAGE_LINE + lanes.length * (BAR + this.#gap) + 4;
    this.scale = new TimeScale(range, hasNames ? Math.min(width / 3, nameWidth + 10) : 0, width - 2);
    this.height = this.#bottom + AXIS;
  }

  /**
   * @param {ClusterHistory} history
   * @param {number} [originMs] if given, the axis counts from this moment
   */
  draw(history, originMs) {
    const events = history.events.filter(event => this.scale.contains(event.time_ms));
    const votes = events.filter(event => event.kind === 'vote');
    return shape(
      'g',
      {},
      this.scale.axis(this.#top + OUTAGE_LINE, this.#bottom, originMs),
      ...history.unobserved.filter(period => overlap(period, this.scale.range)).map(period => this.#unobserved(period)),
      this.#outages(history.outages.filter(outage => overlap(outage, this.scale.range))),
      ...this.#lanes.map(lane =>
        this.#lane(
          lane,
          votes.map(vote => this.scale.x(vote.time_ms)),
        ),
      ),
      ...events
        .filter(event => event.warning && !SHOWN_AS_ROLES.includes(event.kind))
        .map(event => this.#warning(event)),
      ...votes.map(vote => this.#vote(vote)),
    );
  }

  /**
   * Underlines the part of the axis that the close-up shows.
   * @param {Interval} interval
   */
  highlight(interval) {
    const place = { ...this.scale.extent(interval, 6), y: this.#bottom, height: 3 };
    return overlap(interval, this.scale.range)
      ? shape('rect', { class: 'highlight', ...place }, shape('title', {}, 'Close-up'))
      : null;
  }

  /**
   * The vertical middle of a node's bar; NaN if the node has no lane.
   * @param {string | undefined} id
   */
  #y(id) {
    const row = this.#lanes.findIndex(lane => lane.id === id);
    return row < 0 ? NaN : this.#top + OUTAGE_LINE + (row + 1) * (BAR + this.#gap) - BAR / 2;
  }

  /**
   * @param {Lane} lane
   * @param {number[]} arrows the positions of votes, which labels avoid
   */
  #lane({ id, segments, faults }, arrows) {
    const y = this.#y(id);
    const { left, right } = this.scale;
    const visibleFaults = faults.filter(fault => this.scale.contains(fault.at_ms));
    // Short segments are drawn wider than they are, and so must lie on top.
    const longestFirst = segments.toSorted((one, other) => other.to_ms - other.from_ms - (one.to_ms - one.from_ms));
    return shape(
      'g',
      { 'data-lane': id },
      left > 0
        ? shape('text', { class: 'small', x: 0, y: y + 4 }, shape('title', {}, id), fitted(shortName(id), left - 6))
        : null,
      shape('line', { class: 'track', x1: left, x2: right, y1: y, y2: y }),
      ...longestFirst
        .filter(segment => overlap(segment, this.scale.range))
        .map(segment => this.#segment(segment, y, arrows)),
      ...visibleFaults.map(({ at_ms: at, text }) =>
        shape(
          'path',
          { class: 'fault', d: `M${this.scale.x(at)} ${y + BAR / 2}v${6 - BAR}l-4 -7h8l-4 7z` },
          tooltip(at, text),
        ),
      ),
      ...this.#labels(
        visibleFaults.map(fault => ({
          x: this.scale.x(fault.at_ms),
          rank: fault.at_ms,
          text: withShortNames(fault.text),
        })),
        y - BAR / 2 - 4,
      ),
    );
  }

  /**
   * @param {Segment} segment
   * @param {number} y
   * @param {number[]} arrows
   */
  #segment(segment, y, arrows) {
    const { kind, labels, estimated, isLowerBound } = segment;
    const { x, width } = this.scale.extent(segment, kind === 'candidate' ? 4 : 1);
    const free = widestPart(x, x + width, arrows);
    const label = labels
      .map(text => (estimated ? `~ ${text}` : text))
      .find(text => textWidth(text, FONT) + 12 < free.width);
    const describe = isLowerBound ? atLeast : duration;
    const length = segment.from_ms > 0 ? `, for ${describe(segment.to_ms - segment.from_ms)}` : '';
    return shape(
      'g',
      { class: `role ${kind}${estimated ? ' estimated' : ''}` },
      shape('title', {}, `${labels[0] ?? kind}${length}${estimated ? ', according to the other nodes' : ''}`),
      shape('rect', { x, width, y: y - BAR / 2, height: BAR, rx: 2 }),
      label ? shape('text', { x: free.x + free.width / 2, y: y + 4, 'text-anchor': 'middle' }, label) : null,
    );
  }

  /**
   * The band covers the charts of writes too, whose gap would otherwise read as zero.
   * @param {Interval} period
   */
  #unobserved(period) {
    const { x, width } = this.scale.extent(period, 2);
    const label = 'not observed';
    return shape(
      'g',
      { class: 'unobserved' },
      tooltip(
        period.from_ms,
        `${label} for ${duration(period.to_ms - period.from_ms)}: the leader and the writes are unknown`,
      ),
      shape('rect', { x, width, y: OUTAGE_LINE, height: this.#bottom - OUTAGE_LINE }),
      textWidth(label, FONT) < width
        ? shape('text', { class: 'tick', x: x + width / 2, y: 2 * OUTAGE_LINE, 'text-anchor': 'middle' }, label)
        : null,
    );
  }

  /** @param {Outage[]} outages */
  #outages(outages) {
    const y = this.#top + OUTAGE_LINE;
    const bands = outages.map(outage => ({
      ...this.scale.extent(outage, 2),
      at: outage.from_ms,
      lengthMs: outage.to_ms - outage.from_ms,
      text: `outage ${outage.estimated ? '~' : ''}${duration(outage.to_ms - outage.from_ms, outage.isCutShort ? Math.floor : Math.round)}${outage.isCutShort ? ' or more' : ''}`,
    }));
    return shape(
      'g',
      {},
      ...bands.map(({ x, width, at, text }) =>
        shape(
          'g',
          { class: 'outage' },
          tooltip(at, text),
          shape('rect', { class: 'shade', x, width, y, height: this.#bottom - y }),
          shape('rect', { x, width, y: y - 3, height: 3 }),
        ),
      ),
      ...this.#labels(
        bands.map(({ x, width, lengthMs, text }) => ({ x: x + width / 2, rank: lengthMs, text })),
        y - 7,
      ),
    );
  }

  /**
   * @param {{x: number, rank: number, text: string}[]} labels
   * @param {number} y
   */
  #labels(labels, y) {
    const measured = labels.map(label => ({ ...label, width: textWidth(label.text, FONT) }));
    return placeLabels(measured, this.scale).map(({ x, text }) => shape('text', { class: 'label', x, y }, text));
  }

  /**
   * A dot on the voter's lane, and an arrow to the candidate's.
   * @param {ClusterEvent} vote
   */
  #vote({ node, candidate, time_ms: time, text }) {
    const [x, from, to] = [this.scale.x(time), this.#y(node), this.#y(candidate)];
    if (Number.isNaN(from)) {
      return null;
    }
    const direction = Math.sign(to - from);
    const arrow = `M${x} ${from}V${to - (direction * BAR) / 2}m-4 ${-5 * direction}l4 ${5 * direction}l4 ${-5 * direction}`;
    return shape(
      'g',
      { class: 'vote' },
      tooltip(time, `${node} ${text}`),
      direction ? shape('path', { d: arrow }) : null,
      shape('circle', { cx: x, cy: from, r: 4.5 }),
    );
  }

  /** @param {ClusterEvent} event */
  #warning({ node, time_ms: time, text }) {
    const y = this.#y(node);
    const d = `M${this.scale.x(time)} ${y - BAR / 2 - 5}l5 5l-5 5l-5 -5z`;
    return Number.isNaN(y) ? null : shape('path', { class: 'warning', d }, tooltip(time, text));
  }
}

/**
 * @param {number} left
 * @param {number} right
 * @param {number[]} cuts in ascending order
 */
function widestPart(left, right, cuts) {
  const starts = [left, ...cuts.filter(x => left < x && x < right)];
  return starts
    .map((x, index) => ({ x, width: (starts[index + 1] ?? right) - x }))
    .reduce((widest, part) => (part.width > widest.width ? part : widest));
}

/**
 * @param {number} unixMs
 * @param {string} text
 */
function tooltip(unixMs, text) {
  return shape('title', {}, `${clockTime(unixMs, 3)} ${nodeText(text)}`);
}

/**
 * Elides the beginning of a name that is too wide, because names usually differ at their end.
 * @param {string} name
 * @param {number} width
 */
function fitted(name, width) {
  let text = name;
  for (let from = 1; from < name.length && textWidth(text, NAME_FONT) > width; from++) {
    text = `…${name.slice(from)}`;
  }
  return text;
}
