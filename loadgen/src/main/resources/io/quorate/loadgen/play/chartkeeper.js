// Copies the open exercise's figures into the notebook, while they show the effect of what the student has done.

import { readNote, writeNote } from './notebook.js';

/** Long enough for a full curve, and shorter than the timeline, which then still shows the action. */
const FOLLOWED_MS = 40_000;
const INTERVAL_MS = 2000;

/** An exercise may have a reset between its two parts. */
const KEPT_RUNS = 2;

export class ChartKeeper {
  #figures;
  #title = '';
  #runMs = 0;

  /** Until when the figures are copied. A later look at the exercise must not replace its chart. */
  #followedUntilMs = 0;

  /** @param {HTMLElement} figures */
  constructor(figures) {
    this.#figures = figures;
    setInterval(() => this.copy(), INTERVAL_MS);
    addEventListener('pagehide', () => this.copy());
  }

  /**
   * Takes a last copy for the exercise that was open.
   * @param {string} title empty if none is open now
   */
  open(title) {
    this.copy();
    this.#title = title;
    this.#followedUntilMs = 0;
  }

  /** @param {number} runMs */
  setRun(runMs) {
    if (runMs !== this.#runMs) {
      this.#runMs = runMs;
      this.#followedUntilMs = 0;
    }
  }

  /** The student has changed the cluster, or has written to it. */
  follow() {
    this.#followedUntilMs = Date.now() + FOLLOWED_MS;
  }

  copy() {
    if (!this.#title || Date.now() > this.#followedUntilMs || this.#figures.clientWidth === 0) {
      return;
    }
    const others = (readNote(this.#title, 'charts') ?? []).filter(chart => chart.runMs !== this.#runMs);
    const chart = { runMs: this.#runMs, takenMs: Date.now(), html: stillCopyOf(this.#figures) };
    writeNote(this.#title, 'charts', [...others, chart].slice(-KEPT_RUNS));
  }
}

/**
 * The figures without their controls, and with pictures that scale.
 * @param {HTMLElement} figures
 */
function stillCopyOf(figures) {
  const copy = /** @type {HTMLElement} */ (figures.cloneNode(true));
  const pictures = [...figures.querySelectorAll('svg')];
  for (const [index, picture] of copy.querySelectorAll('svg').entries()) {
    const { width = 0, height = 0 } = pictures[index]?.getBoundingClientRect() ?? {};
    picture.setAttribute('viewBox', picture.getAttribute('viewBox') ?? `0 0 ${width} ${height}`);
    picture.removeAttribute('height');
    picture.style.maxWidth = `${width}px`;
  }
  copy.querySelectorAll('.tools, .menu, h2 small, #stale').forEach(control => control.remove());
  for (const control of copy.querySelectorAll('[tabindex]')) {
    control.removeAttribute('tabindex');
    control.setAttribute('role', 'img');
  }
  return copy.outerHTML;
}
