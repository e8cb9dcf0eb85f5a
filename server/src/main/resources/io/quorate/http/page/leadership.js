// Controls for promotion and the convergence check.

import { request } from './api.js';
import { element } from './dom.js';

/** How many nodes may fail, and why. Empty if the leader is of a release that does not report it. */
function toleranceOf({ failures_tolerated: failures, failures_tolerated_reason: reason }) {
  if (failures === undefined) return '';
  const nodes = failures === 0 ? 'No more nodes' : failures === 1 ? 'One more node' : `${failures} more nodes`;
  return `${nodes} may fail: ${reason}.`;
}

export class Leadership {
  constructor(container) {
    this.container = container;
    this.tolerance = element('p', { class: 'note' });
    this.text = element('p', { class: 'note' });
    this.promotion = element('button', { type: 'button', hidden: true, onclick: () => this.promote(false) }, 'Promote this node');
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.more = element('div', { class: 'row' });
    container.append(
      this.tolerance,
      this.text,
      element('div', { class: 'row' }, element('button', { type: 'button', onclick: () => this.compare() }, 'Do all replicas agree?'), this.promotion),
      this.feedback,
      this.more);
  }

  report(text, kind = '') {
    this.feedback.textContent = text;
    this.feedback.className = `feedback ${kind}`;
    this.more.replaceChildren();
  }

  show({ status }) {
    const explanation =
      status.failover === 'automatic'
        ? status.spare_nodes > 0
          ? `A switchover loses no writes; new writes pause briefly. If ${status.id} fails, the others elect a new leader.`
          : 'If one more node fails, too few remain to elect a leader.'
        : `If ${status.id} fails, an operator must promote another node.`;
    const tolerance = toleranceOf(status);
    if (this.tolerance.textContent !== tolerance) this.tolerance.textContent = tolerance;
    if (this.leaderless) this.more.replaceChildren();
    this.leaderless = false;
    this.promotion.hidden = true;
    if (this.text.textContent !== explanation) this.text.textContent = explanation;
  }

  showNone() {
    if (this.leaderless) return;
    this.leaderless = true;
    this.tolerance.textContent = '';
    this.text.textContent = 'There is no leader, so writes are unavailable. If the nodes do not elect one, promote a node. This is safe: the promotion is refused if too few nodes respond.';
    this.promotion.hidden = false;
  }

  async promote(force) {
    this.report('Requesting votes…');
    const { ok, json, problem } = await request('POST', `v1/promote?timeout=5s${force ? '&force=true' : ''}`);
    this.report(ok ? `${json.id} leads now, with epoch ${json.epoch}.` : problem, ok ? 'good' : 'bad');
    if (json?.needed > json?.grants && !force) {
      this.more.replaceChildren(element('button', { type: 'button', onclick: () => this.promote(true) }, 'Promote anyway, and lose the writes that only missing nodes have'));
    }
  }

  async compare() {
    this.report('Comparing…');
    const { ok, json, problem } = await request('GET', 'v1/convergence?timeout=5s');
    if (!ok) this.report(problem, 'bad');
    else if (json.converged) this.report(`All replicas agree on ${json.keys.toLocaleString('en')} keys.`, 'good');
    else this.report(json.converged === false ? `They differ: ${json.reason}` : `Not known: ${json.reason}`, 'bad');
  }
}
