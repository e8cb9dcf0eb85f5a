// Draws the two charts of the timeline, for the page and for a playground's saved session.

import { shape } from './dom.js';
import { LaneChart } from './lanechart.js';
import { lanesOf } from './lanes.js';
import { drawWrites, writeChartHeight } from './writechart.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { Incident } from './incidents.js' */
/** @import { Fault, Interval } from './types.js' */

/** The usual height of the plots of writes. */
export const PLOT_HEIGHT = 96;

/**
 * @param {ClusterHistory} history
 * @param {Fault[]} faults
 * @param {Interval} range
 * @param {Incident | undefined} incident the one in the close-up
 * @param {{width: number, plot: number}} layout
 */
export function overviewChart(history, faults, range, incident, { width, plot }) {
  const lanes = lanesOf(history, faults, range);
  const chart = new LaneChart(lanes, range, { width, top: writeChartHeight(plot), hasNames: true });
  const label =
    'The rate and latency of writes, and the role of each node. The list of events has the changes as text.';
  const parts = [
    chart.draw(history),
    drawWrites(history.writes, chart.scale, plot),
    incident && chart.highlight(incident.range),
  ];
  return shape('svg', { height: chart.height, role: 'img', 'aria-label': label }, ...parts);
}

/**
 * @param {ClusterHistory} history
 * @param {Fault[]} faults
 * @param {Incident} incident
 * @param {{width: number, hasNames: boolean}} layout
 */
export function closeUpChart(history, faults, { startMs, range }, { width, hasNames }) {
  const chart = new LaneChart(lanesOf(history, faults, range), range, { width, top: 0, hasNames });
  const attributes = { height: chart.height, role: 'img', 'aria-labelledby': 'close-up-text' };
  return shape('svg', attributes, chart.draw(history, startMs));
}
