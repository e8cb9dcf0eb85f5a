// Shows the cluster's health at the top of every view, and feeds the table of nodes.

import { byId, counted, element, setText } from './dom.js';
import { sentence } from './format.js';
import { assessHealth } from './health.js';
import { learnAddresses, learnNames } from './names.js';
import { showNodes } from './nodetable.js';
import { inspect, Poller } from './poll.js';
import { render } from './render.js';

/** @import { Leader, ShownProblem } from './health.js' */
/** @import { NodeReport, Reply } from './types.js' */

const INTERVAL_MS = 2000;

export class HealthView {
  /** @type {Leader} */
  #leader = { state: 'unknown' };

  /** @type {Reply<NodeReport[]> | null} */
  #reports = null;

  /** The latest reports that have arrived, and when. */
  #lastKnown = { nodes: /** @type {NodeReport[]} */ ([]), atMs: 0 };

  #showsProblems = true;

  constructor() {
    new Poller({
      intervalMs: () => INTERVAL_MS,
      load: () => inspect('v1/nodes', {}),
      arrived: (/** @type {{nodes: NodeReport[]}} */ { nodes }) => {
        learnNames(nodes.map(node => node.id));
        learnAddresses(nodes);
        this.#lastKnown = { nodes, atMs: Date.now() };
        this.#setReports({ ok: true, body: nodes });
      },
      failed: problem => this.#setReports({ ok: false, problem }),
    });
    // A hidden page fetches nothing, so what it knew is old when it returns.
    document.addEventListener('visibilitychange', () => {
      this.#leader = { state: 'unknown' };
      this.#setReports(null);
    });
    byId('problems-toggle').addEventListener('click', () => this.showProblems(!this.#showsProblems));
  }

  /** @param {Leader} leader */
  setLeader(leader) {
    this.#leader = leader;
    this.#draw();
  }

  /** @param {boolean} shows whether the problems are listed, or only counted */
  showProblems(shows) {
    this.#showsProblems = shows;
    this.#draw();
  }

  /** @param {Reply<NodeReport[]> | null} reports */
  #setReports(reports) {
    this.#reports = reports;
    this.#draw();
  }

  #draw() {
    const { level, verdict, margin, reason, problems, gaps } = assessHealth(this.#leader, this.#reports);
    byId('health').dataset.level = level;
    setText(byId('health-verdict'), verdict);
    setText(byId('health-margin'), margin);
    setText(byId('health-reason'), reason);
    setText(byId('health-gaps'), gaps.join(' '));
    const toggle = byId('problems-toggle');
    toggle.hidden = problems.length === 0;
    toggle.setAttribute('aria-expanded', String(this.#showsProblems));
    setText(toggle, `${this.#showsProblems ? 'Hide' : 'Show'} ${counted(problems.length, 'problem')}`);
    render(byId('problems'), ...(this.#showsProblems ? problems.map(problemRow) : []));
    showNodes(this.#lastKnown, this.#reports, this.#leader.state === 'live' ? this.#leader.status : null);
  }
}

/** @param {ShownProblem} problem */
function problemRow({ nodes, text, remedy }) {
  return element(
    'li',
    {},
    element('span', {}, nodes.length > 0 ? element('strong', {}, `${nodes.join(', ')}: `) : null, text),
    remedy ? element('span', { class: 'remedy' }, sentence(remedy)) : null,
  );
}
