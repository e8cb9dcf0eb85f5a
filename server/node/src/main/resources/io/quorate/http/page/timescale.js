// Maps time to the horizontal axis of the timeline, and draws that axis.

import { shape, textWidth } from './dom.js';
import { clockTime } from './format.js';

/** @import { Interval } from './types.js' */

const TICK_STEPS_MS = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 30_000, 60_000, 120_000];
const LONGEST_STEP_MS = 300_000;
const FONT = 11;
const TICK_WIDTH = 72;

export class TimeScale {
  /**
   * @param {Interval} range
   * @param {number} left
   * @param {number} right
   */
  constructor(range, left, right) {
    this.range = range;
    this.left = left;
    this.right = right;
    this.msPerPixel = (range.to_ms - range.from_ms) / (right - left);
  }

  /** @param {number} ms */
  contains(ms) {
    return this.range.from_ms <= ms && ms <= this.range.to_ms;
  }

  /** @param {number} ms a time outside the range is placed at its edge */
  x(ms) {
    return Math.min(this.right, this.left + Math.max(0, ms - this.range.from_ms) / this.msPerPixel);
  }

  /**
   * @param {Interval} interval
   * @param {number} minWidth keeps a short interval visible
   */
  extent(interval, minWidth) {
    const x = this.x(interval.from_ms);
    return { x, width: Math.max(minWidth, this.x(interval.to_ms) - x) };
  }

  /**
   * Grid lines, with their times below.
   * @param {number} top
   * @param {number} bottom
   * @param {number} [originMs] if given, times are seconds since this moment
   */
  axis(top, bottom, originMs) {
    const minStep = this.msPerPixel * (originMs === undefined ? TICK_WIDTH : 0.7 * TICK_WIDTH);
    const step = TICK_STEPS_MS.find(ms => ms >= minStep) ?? LONGEST_STEP_MS;
    const origin = originMs ?? 0;
    const group = shape('g', {});
    for (let ms = Math.ceil((this.range.from_ms - origin) / step) * step; this.contains(origin + ms); ms += step) {
      const x = this.x(origin + ms);
      const text = originMs === undefined ? clockTime(ms) : `${ms / 1000} s`;
      group.append(shape('line', { class: 'grid', x1: x, x2: x, y1: top, y2: bottom + 4 }));
      const halfWidth = textWidth(text, FONT) / 2;
      if (halfWidth <= x && x + halfWidth <= this.right) {
        group.append(shape('text', { class: 'tick', x, y: bottom + 18, 'text-anchor': 'middle' }, text));
      }
    }
    return group;
  }
}
