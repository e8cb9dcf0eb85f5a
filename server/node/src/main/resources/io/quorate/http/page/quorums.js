// The median and the 99th percentile of each quorum, measured and predicted.

import { areSameDelays, describeDelays } from './comparison.js';
import { counted, element, inMs, onWidth, setText, shape } from './dom.js';
import { overloadNotice } from './overload.js';
import { predicted, quorumTimes } from './prediction.js';

const WINDOW_MS = 30_000;

/** The first writes are left out: the nodes and the browser are still busy with opening the page. */
const OPENING_MS = 2000;

/** The leader reports a write up to this long after its last acknowledgement. */
const REPORT_DELAY_MS = 500;

/** With fewer writes, the 99th percentile would be just the slowest one. */
const MIN_WRITES_FOR_P99 = 100;

/** With fewer writes, the prediction is a better curve to compare with. */
const MIN_WRITES_FOR_CURVE = 10;

const HEIGHT = 258;
const TOP = 34;
const BOTTOM = 30;

/** The previous curve's values have a row below the axis, where they cannot collide with the other labels. */
const PREVIOUS_ROW = 18;

function figure(ms) {
  return ms.toFixed(ms < 10 ? 2 : ms < 100 ? 1 : 0);
}

export class QuorumChart {
  constructor(container, text) {
    this.container = container;
    this.text = text;
    this.writes = [];
    this.start = null;
    this.notice = element('p', { id: 'overload', class: 'feedback', role: 'status' });
    container.after(this.notice);
    onWidth(container, width => this.setWidth(width));
  }

  setWidth(width) {
    this.width = width;
    this.draw();
  }

  /** The current curve; null before the first figures. */
  get curve() {
    if (!this.delays) return null;
    const writes = this.writes.length < MIN_WRITES_FOR_CURVE ? 0 : this.writes.length;
    return { times: writes > 0 ? this.measured : this.expected, delays: this.delays, writes };
  }

  /** Shows this curve in grey whenever the delays differ from its own. Null shows none. */
  compareWith(curve) {
    const shown = this.previous;
    this.start = curve;
    if (JSON.stringify(this.previous) !== JSON.stringify(shown)) this.draw();
  }

  get previous() {
    return this.start && !areSameDelays(this.start.delays, this.delays) ? this.start : null;
  }

  /** @param now when the figures arrived, in milliseconds */
  show(figures, now = performance.now()) {
    const { status, config, writes } = figures;
    const followers = status.followers?.length ?? 0;
    if (this.epoch !== status.epoch) this.writes = [];
    this.epoch = status.epoch;
    const delays = (status.followers ?? []).map(follower => {
      const own = config.followers?.[follower.id] ?? config;
      return follower.state === 'streaming' ? [own.min_delay_ms, own.max_delay_ms] : null;
    });
    if (!areSameDelays(delays, this.delays)) {
      // Writes that are still in flight had the old delays.
      this.measuresFrom = now + (this.delays ? Math.max(0, ...this.delays.flat()) + REPORT_DELAY_MS : OPENING_MS);
      this.delays = delays;
      this.expected = predicted(delays);
      this.writes = [];
    }
    for (const write of writes) {
      if (write.ack_us.length === followers && now > this.measuresFrom) this.writes.push({ now, times: write.ack_us.map(us => (us == null ? null : us / 1000)) });
    }
    this.writes = this.writes.filter(write => now - write.now < WINDOW_MS);
    this.chosen = config.write_quorum;
    this.measured = quorumTimes(this.writes.map(write => write.times), followers);
    if (this.writes.length < MIN_WRITES_FOR_P99) this.measured.forEach(times => (times.p99 = NaN));
    this.text.textContent =
      this.writes.length === 0
        ? 'Waiting for writes.'
        : `From ${counted(this.writes.length, 'write')} of the last seconds, in milliseconds.`;
    setText(this.notice, overloadNotice(this.measured, this.expected, this.writes.length));
    this.draw();
  }

  draw() {
    if (!this.width || !this.measured?.length) return;
    const sideBySide = this.width > 560;
    const width = sideBySide ? (this.width - 24) / 2 : this.width;
    const panels = [['p50', 'Median'], ['p99', '99th percentile']].map(([statistic, title]) => this.panel(statistic, title, width));
    const svg = shape('svg', { viewBox: `0 0 ${this.width} ${sideBySide ? HEIGHT : 2 * HEIGHT + 12}`, 'aria-hidden': 'true' }, ...panels);
    panels[1].setAttribute('transform', sideBySide ? `translate(${width + 24} 0)` : `translate(0 ${HEIGHT + 12})`);
    const { previous } = this;
    const legend = previous ? element('p', { class: 'legend quiet' }, `■ before, ${previous.writes > 0 ? 'with' : 'predicted from'} delays of ${describeDelays(previous.delays)}`) : '';
    this.container.replaceChildren(legend, svg, this.table());
  }

  /** The previous curve's values for the current quorums; empty if there is no such curve. */
  previousValues(statistic) {
    return this.previous?.times.slice(0, this.measured.length).map(times => times[statistic] ?? NaN) ?? [];
  }

  panel(statistic, title, width) {
    const measured = this.measured.map(times => times[statistic]);
    const expected = this.expected.map(times => times[statistic]);
    const previous = this.previousValues(statistic);
    const maxMs = Math.max(0.2, ...[...measured, ...expected, ...previous].filter(Number.isFinite)) * 1.12;
    const count = measured.length;
    const column = width / count;
    const x = rank => column * (rank + 0.5);
    const baseline = HEIGHT - BOTTOM - (previous.length > 0 ? PREVIOUS_ROW : 0);
    const y = ms => baseline - (ms / maxMs) * (baseline - TOP);
    const group = shape('g', {});
    if (this.chosen > 0) group.append(shape('rect', { class: 'band', x: column * (this.chosen - 1), y: TOP - 8, width: column, height: HEIGHT - TOP + 8, rx: 6 }));
    group.append(
      shape('text', { x: 0, y: 14, class: 'strong' }, title),
      shape('line', { class: 'axis', x1: 0, y1: y(0), x2: width, y2: y(0) }));
    const line = (values, kind) => {
      const points = values.map((ms, rank) => [x(rank), y(ms)]).filter(point => Number.isFinite(point[1]));
      return shape('polyline', { class: kind, points: points.join(' ') });
    };
    group.append(line(previous, 'previous'), line(expected, 'predicted'), line(measured, 'measured'));
    previous.forEach((ms, rank) => {
      if (!Number.isFinite(ms)) return;
      group.append(
        shape('rect', { class: 'previous', x: x(rank) - 4, y: y(ms) - 4, width: 8, height: 8 }, shape('title', {}, `w=${rank + 1}: ${inMs(ms)} before`)),
        shape('text', { x: x(rank), y: baseline + PREVIOUS_ROW, 'text-anchor': 'middle', class: 'quiet' }, `▪${figure(ms)}`));
    });
    expected.forEach((ms, rank) => {
      if (!Number.isFinite(ms)) return;
      const [cx, cy] = [x(rank), y(ms)];
      const below = cy + 19;
      if (below < y(0) && !(cy < y(measured[rank]))) group.append(shape('text', { x: cx, y: below, 'text-anchor': 'middle', class: 'predicted' }, figure(ms)));
      group.append(shape('path', { class: 'predicted', 'stroke-width': 2, d: `M${cx} ${cy - 6}l6 6l-6 6l-6 -6z` }, shape('title', {}, `w=${rank + 1}: ${inMs(ms)} predicted`)));
    });
    measured.forEach((ms, rank) => {
      group.append(shape('text', { x: x(rank), y: HEIGHT - 8, 'text-anchor': 'middle', class: rank + 1 === this.chosen ? 'strong' : 'quiet' }, `w=${rank + 1}`));
      if (!Number.isFinite(ms)) return;
      group.append(
        shape('circle', { class: 'measured', cx: x(rank), cy: y(ms), r: 5 }, shape('title', {}, `w=${rank + 1}: ${inMs(ms)} measured`)),
        shape('text', { x: x(rank), y: y(ms) - 11, 'text-anchor': 'middle', class: 'measured strong' }, figure(ms)));
    });
    return group;
  }

  /** The same data as a table, for screen readers. */
  table() {
    const cells = (tag, texts) => element('tr', {}, ...texts.map(text => element(tag, {}, text)));
    const previous = this.previous ? ['p50', 'p99'].map(statistic => this.previousValues(statistic)) : [];
    return element('div', { class: 'hidden' }, element('table', {},
      element('caption', {}, 'Latency by write quorum'),
      cells('th', ['w', 'median', 'predicted', '99th percentile', 'predicted', ...(previous.length > 0 ? ['median before', '99th percentile before'] : [])]),
      ...this.measured.map((times, rank) =>
        cells('td', [`${rank + 1}`, inMs(times.p50), inMs(this.expected[rank].p50), inMs(times.p99), inMs(this.expected[rank].p99), ...previous.map(values => inMs(values[rank]))]))));
  }
}
