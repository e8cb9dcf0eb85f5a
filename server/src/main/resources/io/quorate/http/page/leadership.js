// Controls for switchover, promotion and the convergence check.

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
    this.list = element('ul', {});
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.more = element('div', { class: 'row' });
    container.append(
      this.tolerance,
      this.text,
      this.list,
      element('div', { class: 'row' }, element('button', { type: 'button', onclick: () => this.compare() }, 'Do all replicas agree?')),
      this.feedback,
      this.more);
  }

  report(text, kind = '') {
    this.feedback.textContent = text;
    this.feedback.className = `feedback ${kind}`;
    this.more.replaceChildren();
  }

  show({ status }) {
    const ids = (status.followers ?? []).map(follower => follower.id);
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
    if (this.text.textContent !== explanation) this.text.textContent = explanation;
    if (this.shown === ids.join()) return;
    this.shown = ids.join();
    this.list.replaceChildren(...ids.map(id =>
      element('li', {}, element('span', {}, id), element('button', { type: 'button', onclick: () => this.switchOver(id) }, 'Make leader'))));
  }

  showNone() {
    this.leaderless = true;
    if (this.shown === null) return;
    this.shown = null;
    this.tolerance.textContent = '';
    this.text.textContent = 'There is no leader, so writes are unavailable. If the nodes do not elect one, promote a node. This is safe: the promotion is refused if too few nodes respond.';
    this.list.replaceChildren(element('li', {}, element('span', {}, 'This node'), element('button', { type: 'button', onclick: () => this.promote(false) }, 'Promote')));
  }

  async switchOver(id) {
    this.report(`Transferring leadership to ${id}. No write is lost; new writes pause briefly.`);
    const { ok, json, problem } = await request('POST', `v1/switchover?to=${encodeURIComponent(id)}`);
    this.report(ok ? `${json.to} leads now. Writes waited ${Math.round(json.paused_ms)} ms.` : problem, ok ? 'good' : 'bad');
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
