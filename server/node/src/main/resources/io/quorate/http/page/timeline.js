// The timeline: the last minutes, and a close-up of one outage or election, which is too short to see among them.

import { byId, onWidth, setText } from './dom.js';
import { clockTime, sentence } from './format.js';
import { incidentsOf, mainIncident } from './incidents.js';
import { render } from './render.js';
import { closeUpChart, overviewChart, PLOT_HEIGHT } from './timelinecharts.js';
import { currentView } from './views.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { Incident } from './incidents.js' */
/** @import { Fault, Interval } from './types.js' */

const MINUTE_MS = 60_000;
const MAX_MINUTES = 10;

/** An exercise must fit on one screen with its timeline. */
const EXERCISE_PLOT_HEIGHT = 56;

export class Timeline {
  #history;
  #overview = byId('timeline-overview');
  #closeUp = byId('close-up-chart');
  #rangeButtons = [...byId('timeline-ranges').querySelectorAll('button')];

  /** @type {Fault[]} */
  #faults = [];
  #clearedBeforeMs = 0;
  #frame = 0;

  /** @type {number | undefined} Undefined until the user chooses. */
  #minutes;

  /** @type {number | undefined} A time in the incident that the user has chosen; undefined to follow the main one. */
  #chosenMs;

  /** @param {ClusterHistory} history */
  constructor(history) {
    this.#history = history;
    for (const button of this.#rangeButtons) {
      button.addEventListener('click', () => {
        this.#minutes = Number(button.value);
        this.#redraw();
      });
    }
    byId('close-up-earlier').addEventListener('click', () => this.#step(-1));
    byId('close-up-later').addEventListener('click', () => this.#step(1));
    onWidth(byId('timeline'), () => this.#redraw());
  }

  /** Shows the current state of the history. */
  show() {
    setText(byId('timeline-problem'), '');
    byId('timeline').classList.remove('old');
    this.#redraw();
  }

  /** @param {string} problem why the history is not current */
  showFailure(problem) {
    const { nowMs } = this.#history;
    setText(
      byId('timeline-problem'),
      `${sentence(problem)}${nowMs > 0 ? ` The timeline ends at ${clockTime(nowMs)}.` : ''}`,
    );
    byId('timeline').classList.add('old');
  }

  /** @param {Fault[]} faults all faults of a playground, oldest first */
  showFaults(faults) {
    if (JSON.stringify(faults) !== JSON.stringify(this.#faults)) {
      this.#faults = faults;
      this.#redraw();
    }
  }

  /** @param {number} unixMs the time of a playground's reset */
  clearBefore(unixMs) {
    this.#clearedBeforeMs = unixMs;
  }

  /**
   * The last minutes, or less of a younger cluster.
   * @param {number} minutes
   * @returns {Interval}
   */
  #range(minutes) {
    const { nowMs, nodes } = this.#history;
    const firstKnown = Math.min(nowMs, ...[...nodes.values()].flatMap(node => node.roles.map(span => span.from_ms)));
    const from = Math.max(nowMs - minutes * MINUTE_MS, firstKnown, this.#clearedBeforeMs);
    return { from_ms: Math.min(from, nowMs - 1000), to_ms: nowMs };
  }

  #incidents() {
    const all = incidentsOf(this.#history, this.#range(MAX_MINUTES));
    const main = mainIncident(all, this.#faults);
    const wantedMs = this.#chosenMs ?? main?.startMs ?? 0;
    const distances = all.map(incident => Math.abs(incident.startMs - wantedMs));
    return { all, main, chosen: distances.indexOf(Math.min(...distances)) };
  }

  /** @param {-1 | 1} direction */
  #step(direction) {
    const { all, main, chosen } = this.#incidents();
    const next = all[chosen + direction];
    if (next) {
      this.#chosenMs = next === main ? undefined : next.startMs;
      this.#redraw();
    }
  }

  #redraw() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => this.#draw());
  }

  #draw() {
    const minutes = this.#minutes ?? (currentView() === 'lab' ? 1 : MAX_MINUTES);
    this.#rangeButtons.forEach(button => button.setAttribute('aria-pressed', String(Number(button.value) === minutes)));
    if (this.#history.nowMs === 0 || this.#overview.clientWidth === 0) {
      return;
    }
    const { all, chosen } = this.#incidents();
    const incident = all[chosen];
    byId('close-up').hidden = incident === undefined;
    byId('close-up-steps').hidden = all.length < 2;
    // A disabled button would lose the focus.
    byId('close-up-earlier').setAttribute('aria-disabled', String(chosen === 0));
    byId('close-up-later').setAttribute('aria-disabled', String(chosen === all.length - 1));
    this.#drawOverview(this.#range(minutes), incident);
    if (incident) {
      this.#drawCloseUp(incident);
    }
  }

  /**
   * @param {Interval} range
   * @param {Incident | undefined} incident
   */
  #drawOverview(range, incident) {
    const plot = this.#overview.closest('#exercise') ? EXERCISE_PLOT_HEIGHT : PLOT_HEIGHT;
    const layout = { width: this.#overview.clientWidth, plot };
    render(this.#overview, overviewChart(this.#history, this.#faults, range, incident, layout));
  }

  /** @param {Incident} incident */
  #drawCloseUp(incident) {
    setText(byId('close-up-title'), incident.title);
    setText(byId('close-up-text'), incident.text);
    // Beside the overview, the lanes line up with its names.
    const hasNames = this.#closeUp.offsetLeft === this.#overview.offsetLeft;
    const layout = { width: this.#closeUp.clientWidth, hasNames };
    render(this.#closeUp, closeUpChart(this.#history, this.#faults, incident, layout));
  }
}
