// Derives the charts of an attempt at an exercise from the playground's recording, with the page's own drawing code.

import { ArrivalsTable } from './arrivals.js';
import { ClusterPicture } from './cluster.js';
import { startingCurve } from './comparison.js';
import { element } from './dom.js';
import { clockTime, timestamp } from './format.js';
import { ClusterHistory } from './history.js';
import { incidentsOf, mainIncident } from './incidents.js';
import { LagMarker } from './lag.js';
import { nodesById, verdictOf } from './play.js';
import { QuorumChart } from './quorums.js';
import { eventsBetween } from './recording.js';
import { closeUpChart, overviewChart, PLOT_HEIGHT } from './timelinecharts.js';

/** @import { Curve } from './comparison.js' */
/** @import { Attempt, Figures, Play, Recording } from './recording.js' */

/** The width of a figure in the file. Pictures shrink on a narrower screen. */
const WIDTH = 768;

/** The timeline begins this long before the first action. */
const TIMELINE_LEAD_MS = 5000;
const MAX_TIMELINE_MS = 600_000;

/** After this silence, the page marks the leader's figures as old. */
const SILENCE_MS = 1500;

/** The checker's last verdict is at most this old, even on a busy machine. */
const VERDICT_SEARCH_MS = 30_000;

export class AttemptCharts {
  #attempt;
  #blankPage;
  #history = new ClusterHistory();
  #lagMarker = new LagMarker();
  #costSection;
  #quorumChart;
  #arrivalsSection;
  #arrivalsTable;

  /** @type {Curve | undefined} The curve at the first action, or a later one of the same delays. */
  #startingCurve;

  /** @type {{atMs: number, figures: Figures} | undefined} */
  #latest;

  /** @type {Play | undefined} At the moment that the charts show. */
  #play;

  /** @type {Play | undefined} At the end of the attempt. */
  #finalPlay;

  /** @type {number | undefined} What turns a time of the recording into a Unix time. */
  #clockOffsetMs;

  /**
   * @param {Attempt} attempt
   * @param {Document} blankPage has the page's sections before any script has filled them
   */
  constructor(attempt, blankPage) {
    this.#attempt = attempt;
    this.#blankPage = blankPage;
    this.#costSection = this.#section('cost-section');
    this.#quorumChart = new QuorumChart(partOf(this.#costSection, 'cost'), partOf(this.#costSection, 'cost-text'));
    this.#arrivalsSection = this.#section('arrivals-section');
    this.#arrivalsTable = new ArrivalsTable(
      partOf(this.#arrivalsSection, 'arrivals'),
      'during this attempt and shortly before it',
    );
  }

  /** @param {Recording} recording */
  async read(recording) {
    const { fromMs, shownMs, endMs } = this.#attempt;
    for await (const [atMs, kind, event] of eventsBetween(recording, fromMs, shownMs)) {
      if (kind === 'figures') {
        this.#addFigures(event, atMs);
      } else if (kind === 'events') {
        this.#history.merge(event);
        this.#clockOffsetMs = event.now_ms - atMs;
      } else {
        this.#play = event;
      }
    }
    this.#finalPlay = this.#play;
    for await (const [, kind, event] of eventsBetween(recording, Math.max(shownMs, endMs - VERDICT_SEARCH_MS), endMs)) {
      if (kind === 'play') {
        this.#finalPlay = event;
      }
    }
  }

  /**
   * @param {Figures} figures
   * @param {number} atMs
   */
  #addFigures(figures, atMs) {
    this.#latest = { atMs, figures };
    this.#lagMarker.mark(figures.status, atMs);
    this.#arrivalsTable.show(figures);
    this.#quorumChart.show(figures, atMs);
    /** @type {unknown} */
    const curve = this.#quorumChart.curve;
    const kept = atMs < this.#attempt.firstActionMs ? undefined : this.#startingCurve;
    this.#startingCurve = startingCurve(kept, /** @type {Curve} */ (curve));
  }

  /** Says which moment the charts show. */
  caption() {
    const { shownMs, endMs } = this.#attempt;
    const offsetMs = this.#clockOffsetMs;
    if (offsetMs === undefined) {
      return '';
    }
    const end = endMs > shownMs ? `. The attempt ended at ${clockTime(endMs + offsetMs)}` : '';
    return `As of ${timestamp(shownMs + offsetMs)}${end}`;
  }

  /** @param {string[]} names of controls and figures, as in the lab sheet */
  draw(names) {
    /** @type {Record<string, () => HTMLElement | null>} */
    const drawers = {
      arrivals: () => this.#arrivalsSection,
      checker: () => this.#verdict(),
      cluster: () => this.#picture(),
      comparison: () => this.#comparison(),
      timeline: () => this.#timeline(),
    };
    const figures = element('div', { class: 'figures' }, ...names.map(name => drawers[name]?.()));
    makeStill(figures);
    return figures;
  }

  #verdict() {
    if (!this.#finalPlay) {
      return null;
    }
    const [text, kind] = verdictOf(this.#finalPlay);
    return element('p', { class: `verdict ${kind}` }, text);
  }

  #comparison() {
    this.#quorumChart.compareWith(this.#startingCurve ?? null);
    this.#quorumChart.setWidth(WIDTH);
    return this.#costSection;
  }

  #picture() {
    if (!this.#latest || !this.#play) {
      return null;
    }
    const section = this.#section('cluster-section');
    const picture = new ClusterPicture(partOf(section, 'cluster'), partOf(section, 'journey-text'), () => {});
    picture.setWidth(WIDTH);
    picture.showFaults({ nodes: nodesById(this.#play) });
    picture.show(this.#latest.figures);
    if (this.#attempt.shownMs - this.#latest.atMs > SILENCE_MS) {
      picture.markStale();
    }
    return section;
  }

  /** Unlike the page's timeline, this one covers the attempt from its first action. */
  #timeline() {
    const history = this.#history;
    if (!this.#play || this.#clockOffsetMs === undefined) {
      return element('p', { class: 'note' }, 'No timeline: no node has reported its events during this attempt.');
    }
    const { faults, began_ms: resetMs } = this.#play;
    const firstActionMs = this.#attempt.firstActionMs + this.#clockOffsetMs;
    const fromMs = Math.max(resetMs, firstActionMs - TIMELINE_LEAD_MS, history.nowMs - MAX_TIMELINE_MS);
    const range = { from_ms: Math.min(fromMs, history.nowMs - 1000), to_ms: history.nowMs };
    const incident = mainIncident(incidentsOf(history, range), faults);
    const section = this.#section('timeline-section');
    partOf(section, 'timeline-overview').append(
      overviewChart(history, faults, range, incident, { width: WIDTH, plot: PLOT_HEIGHT }),
    );
    if (incident) {
      partOf(section, 'close-up').hidden = false;
      partOf(section, 'close-up-title').append(incident.title);
      partOf(section, 'close-up-text').append(incident.text);
      partOf(section, 'close-up-chart').append(
        closeUpChart(history, faults, incident, { width: WIDTH, hasNames: true }),
      );
    }
    return section;
  }

  /** @param {string} id */
  #section(id) {
    return document.importNode(partOf(this.#blankPage, id), true);
  }
}

/**
 * @param {ParentNode} parent
 * @param {string} id of an element of index.html
 */
function partOf(parent, id) {
  return /** @type {HTMLElement} */ (parent.querySelector(`#${id}`));
}

/**
 * Removes the controls, and lets the pictures scale.
 * @param {HTMLElement} figures
 */
function makeStill(figures) {
  for (const picture of figures.querySelectorAll('svg')) {
    picture.setAttribute(
      'viewBox',
      picture.getAttribute('viewBox') ?? `0 0 ${WIDTH} ${picture.getAttribute('height')}`,
    );
    picture.removeAttribute('height');
  }
  figures.querySelectorAll('.tools, .menu, h2 small').forEach(control => control.remove());
  for (const control of figures.querySelectorAll('[tabindex]')) {
    control.removeAttribute('tabindex');
    control.setAttribute('role', 'img');
  }
}
