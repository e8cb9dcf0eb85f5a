// Moves the controls and the figures that an exercise needs beside its task, and back afterwards.

import { byId, element } from './dom.js';
import { settings } from './main.js';
import { faultButtons } from './play.js';

/**
 * The controls, by their names in the lab sheet.
 * @type {Record<string, Element[]>}
 */
const CONTROLS = {
  quorum: [settings.quorum.row, settings.problem],
  delay: [settings.delayGroup, settings.problem],
  kill: [faultButtons.crashRow, byId('cluster-feedback')],
  cut: [faultButtons.partitionRow, byId('cluster-feedback')],
};

/**
 * The figures, by their names in the lab sheet.
 * @type {Record<string, Element[]>}
 */
const FIGURES = {
  arrivals: [byId('arrivals-section')],
  checker: [byId('verdict'), byId('outage')],
  cluster: [byId('cluster-section')],
  comparison: [byId('cost-section')],
  // In the header, the notice of old data would push the buttons away during each failover.
  timeline: [byId('timeline-section'), byId('stale')],
};

export class Workbench {
  controls = element('div', { class: 'controls', role: 'group', 'aria-label': 'Controls of this exercise' });
  figures = element('div', { class: 'figures' });

  /**
   * The borrowed elements, each with the placeholder that keeps its usual place.
   * @type {Map<Element, Comment>}
   */
  #borrowed = new Map();

  /**
   * Shows these controls and figures, in this order, and returns all others to their places.
   * @param {string[]} names
   */
  show(names) {
    for (const [part, placeholder] of this.#borrowed) {
      part.remove();
      placeholder.replaceWith(part);
    }
    this.#borrowed.clear();
    for (const name of names) {
      this.#borrow(CONTROLS[name] ?? [], this.controls);
      this.#borrow(FIGURES[name] ?? [], this.figures);
    }
  }

  /**
   * @param {Element[]} parts
   * @param {Element} container
   */
  #borrow(parts, container) {
    for (const part of parts) {
      if (!this.#borrowed.has(part)) {
        const placeholder = document.createComment('');
        part.before(placeholder);
        this.#borrowed.set(part, placeholder);
      }
      container.append(part);
    }
  }
}
