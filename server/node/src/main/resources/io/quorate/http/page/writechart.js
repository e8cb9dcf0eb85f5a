// Draws the rate and the latency of writes, above the timeline's lanes.

import { inMs, shape, textWidth } from './dom.js';
import { clockTime, duration, rate } from './format.js';

/** @import { TimeScale } from './timescale.js' */
/** @import { Interval, WriteSecond } from './types.js' */

/** @typedef {{share: number, text: string}} Tick */
/** @typedef {Interval & {perSecond: number, meanMs: number, p99Ms: number, estimated: boolean}} Column */

const TITLE = 26;
const SPACING = 12;
const MIN_COLUMN_WIDTH = 3;
const MIN_TICK_DISTANCE = 15;

/** The scale of latencies is logarithmic above this value, and nearly linear below. */
const LOG_KNEE_MS = 1;

/** A second is reported only after it has ended. */
const REPORT_DELAY_MS = 2500;

/** @param {number} plot the height of each of the two plots */
export function writeChartHeight(plot) {
  return 2 * (TITLE + plot + SPACING);
}

/**
 * @param {WriteSecond[]} writes
 * @param {TimeScale} scale
 * @param {number} plot the height of each of the two plots
 */
export function drawWrites(writes, scale, plot) {
  const latencyTop = writeChartHeight(plot) / 2;
  const columns = columnsOf(writes, scale);
  const latest = columns.findLast(column => column.to_ms > scale.range.to_ms - REPORT_DELAY_MS);
  const topRate = 2 * roundUp(Math.max(2, ...columns.map(column => column.perSecond)) / 2);
  const topMs = roundUp(Math.max(1, ...columns.map(column => column.p99Ms)));
  const bars = columns.map(column => {
    const { x, width } = scale.extent(column, 1);
    /** @type {(kind: string, top: number, share: number) => SVGElement} */
    const bar = (kind, top, share) => {
      const height = share > 0 ? Math.max(1, Math.min(1, share) * plot) : 0;
      return shape('rect', { class: kind, x, width: width - 0.6, y: top + TITLE + plot - height, height });
    };
    return shape(
      'g',
      {},
      shape('title', {}, `${clockTime(column.from_ms)}: ${rateOf(column)} ${latencyOf(column)}`),
      bar(column.estimated ? 'figure faint' : 'figure', 0, column.perSecond / topRate),
      bar('figure faint', latencyTop, logShare(column.p99Ms, topMs)),
      bar('figure', latencyTop, logShare(column.meanMs, topMs)),
    );
  });
  return shape(
    'g',
    { class: 'writes' },
    heading(scale, 0, 'Writes', latest ? rateOf(latest) : 'none reported'),
    grid(scale, TITLE, plot, rateTicks(topRate)),
    heading(scale, latencyTop, 'Latency (log)', latest ? latencyOf(latest) : ''),
    grid(scale, latencyTop + TITLE, plot, latencyTicks(topMs, plot)),
    ...bars,
  );
}

/** @param {Column} column */
function rateOf({ perSecond, estimated }) {
  return `${estimated ? 'about ' : ''}${rate(perSecond)}/s`;
}

/** @param {Column} column */
function latencyOf({ meanMs, p99Ms }) {
  return p99Ms > 0 ? `mean ${inMs(meanMs)}, p99 ≤ ${p99Ms < 1000 ? `${p99Ms} ms` : duration(p99Ms)}` : '';
}

/**
 * On a linear scale, one write that waited through an outage would flatten all other latencies.
 * @param {number} ms
 * @param {number} topMs
 */
function logShare(ms, topMs) {
  return Math.log1p(ms / LOG_KNEE_MS) / Math.log1p(topMs / LOG_KNEE_MS);
}

/** @param {number} value */
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * Math.ceil(value / power);
}

/**
 * @param {number} topRate
 * @returns {Tick[]}
 */
function rateTicks(topRate) {
  return [1, 0.5].map(share => ({ share, text: `${rate(share * topRate)}/s` }));
}

/**
 * The top of the scale, and the powers of ten that have room for a label.
 * @param {number} topMs
 * @param {number} plot
 * @returns {Tick[]}
 */
function latencyTicks(topMs, plot) {
  const minShare = MIN_TICK_DISTANCE / plot;
  const ticks = [{ share: 1, text: duration(topMs) }];
  let above = 1;
  for (let ms = 10 ** Math.floor(Math.log10(topMs)); ms >= 1; ms /= 10) {
    const share = logShare(ms, topMs);
    if (share >= minShare && above - share >= minShare) {
      ticks.push({ share, text: duration(ms) });
      above = share;
    }
  }
  return ticks;
}

/**
 * @param {TimeScale} scale
 * @param {number} top
 * @param {string} title
 * @param {string} current
 */
function heading({ right }, top, title, current) {
  const fits = textWidth(title, 15) + textWidth(current, 13) < right;
  const shown = fits ? current : current.replace(/, .*/, '');
  return shape(
    'g',
    {},
    shape('text', { class: 'small strong', x: 0, y: top + 13 }, title),
    shape('text', { class: 'small', x: right, y: top + 13, 'text-anchor': 'end' }, shown),
  );
}

/**
 * @param {TimeScale} scale
 * @param {number} top
 * @param {number} plot
 * @param {Tick[]} ticks
 */
function grid({ left, right }, top, plot, ticks) {
  const lines = [...ticks, { share: 0, text: '0' }].flatMap(({ share, text }) => {
    const y = top + (1 - share) * plot;
    return [
      shape('line', { class: share > 0 ? 'grid' : 'axis', x1: left, x2: right, y1: y, y2: y }),
      shape('text', { class: 'tick', x: left - 8, y: y + 4, 'text-anchor': 'end' }, text),
    ];
  });
  return shape('g', {}, ...lines);
}

/**
 * Combines seconds until a column is wide enough to see. A latency of 0 is unknown.
 * @param {WriteSecond[]} writes
 * @param {TimeScale} scale
 * @returns {Column[]}
 */
function columnsOf(writes, scale) {
  const stepMs = 1000 * Math.ceil((MIN_COLUMN_WIDTH * scale.msPerPixel) / 1000);
  const visible = writes
    .filter(second => scale.contains(second.time_ms))
    .toSorted((one, other) => one.time_ms - other.time_ms);
  const endMs = Math.max((visible.at(-1)?.time_ms ?? 0) + 1000, scale.range.to_ms - REPORT_DELAY_MS);
  /** @type {Map<number, WriteSecond[]>} */
  const groups = new Map();
  for (const second of visible) {
    const from = Math.floor(second.time_ms / stepMs) * stepMs;
    groups.set(from, [...(groups.get(from) ?? []), second]);
  }
  return [...groups].map(([from, seconds]) => {
    const to = Math.min(from + stepMs, endMs);
    // A second in which writes only timed out has a latency, but a count of 0.
    const timed = seconds
      .filter(second => second.mean_us !== undefined)
      .map(second => ({ ...second, count: Math.max(1, second.count) }));
    const totalMicros = timed.reduce((sum, second) => sum + second.count * (second.mean_us ?? 0), 0);
    return {
      from_ms: from,
      to_ms: to,
      perSecond: (1000 * countOf(seconds)) / (to - from),
      meanMs: totalMicros / Math.max(1, countOf(timed)) / 1000,
      p99Ms: Math.max(...seconds.map(second => second.p99_us ?? 0)) / 1000,
      estimated: seconds.some(second => second.estimated),
    };
  });
}

/** @param {WriteSecond[]} seconds */
function countOf(seconds) {
  return seconds.reduce((sum, second) => sum + second.count, 0);
}
