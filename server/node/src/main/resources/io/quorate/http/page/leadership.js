// Controls for promotion and the convergence check.

import { request } from './api.js';
import { button, counted, element, setText } from './dom.js';
import { dated, duration, failureText, nodeText } from './format.js';
import { guard } from './guard.js';
import { shortName } from './names.js';
import { missingVoters } from './outage.js';

/** A comparison takes some seconds for each million keys. */
const COMPARISON_TIMEOUT_MS = 120_000;

/** When the replicas last agreed. Empty for a single node. */
function agreementOf({ last_agreement_ms: ms, comparison_reason: reason, followers }) {
  if (ms === undefined || !followers?.length) return '';
  const agreed = ms === null ? 'No comparison has found all replicas equal yet.' : `All replicas last agreed ${duration(ms)} ago.`;
  return reason ? `${agreed} In the latest comparison, ${reason}.` : agreed;
}

export class Leadership {
  constructor(container) {
    this.container = container;
    this.text = element('p', { class: 'note' });
    this.agreement = element('p', { class: 'note' });
    this.promotion = element('button', { type: 'button', hidden: true, onclick: () => this.promote(false) }, 'Promote this node');
    this.forcing = element('button', { type: 'button', hidden: true, onclick: () => this.confirmForce() }, 'Force a promotion…');
    guard.protect(this.promotion);
    guard.protect(this.forcing);
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.more = element('div', { class: 'row' });
    container.append(
      this.text,
      this.agreement,
      element('div', { class: 'row' }, element('button', { type: 'button', onclick: () => this.compare() }, 'Do all replicas agree?'), this.promotion, this.forcing),
      this.feedback,
      this.more);
  }

  report(text, kind = '') {
    this.feedback.textContent = dated(nodeText(text));
    this.feedback.className = `feedback ${kind}`;
    this.more.replaceChildren();
  }

  show({ status }) {
    const explanation =
      status.failover === 'automatic'
        ? status.spare_nodes > 0
          ? `A switchover loses no writes; new writes pause briefly. If ${shortName(status.id)} fails, the others elect a new leader.`
          : 'If one more node fails, too few remain to elect a leader.'
        : `If ${shortName(status.id)} fails, an operator must promote another node.`;
    setText(this.agreement, agreementOf(status));
    if (this.leaderless) this.more.replaceChildren();
    this.leaderless = false;
    this.promotion.hidden = true;
    this.forcing.hidden = true;
    setText(this.text, explanation);
  }

  /** Offers no promotion that the status of this node shows to be hopeless. */
  showNone(status) {
    setText(this.agreement, '');
    const short = missingVoters(status) > 0;
    const manual = status.failover === 'manual';
    // Even a forced leader serves only with the minimum number of followers, which becomes 1 unless it is fixed.
    const followersToServe = status.min_write_quorum_mode === 'fixed' ? status.min_write_quorum : 1;
    const outlook = short
      ? 'A promotion needs as many nodes as an election.'
      : manual
        ? 'Failover is manual: if the leader has failed, promote a node. The promotion is refused if too few nodes respond.'
        : 'The nodes elect one as soon as enough of them are connected.';
    this.leaderless = true;
    setText(this.text, `Writes are unavailable without a leader. ${outlook}`);
    setText(this.promotion, `Promote ${shortName(status.id)}`);
    this.promotion.hidden = short || !manual;
    this.forcing.hidden = !short || status.election.reachable <= followersToServe;
  }

  confirmForce() {
    this.report('A forced promotion can lose confirmed writes. Keep the missing nodes stopped until they can reach the new leader.', 'bad');
    this.offerForce();
  }

  offerForce() {
    this.more.replaceChildren(button('Promote anyway, and lose the writes that only missing nodes have', () => this.promote(true)));
  }

  async promote(force) {
    // A forced promotion has its own confirmation.
    if (force ? guard.blocks(this.more) : !(await guard.confirm(this.more, 'This node will start an election, and replace the leader if it wins.'))) return;
    this.report('Requesting votes…');
    const response = await request('POST', `v1/promote?timeout=5s${force ? '&force=true' : ''}`);
    const { ok, json } = response;
    if (ok) this.report(`${shortName(json.id)} became the leader, with epoch ${json.epoch}.`);
    else this.report(failureText(response, 'The top of the page says which node leads.'), 'bad');
    if (json?.needed > json?.grants && !force) this.offerForce();
  }

  async compare() {
    this.report('Comparing…');
    const { ok, json, problem } = await request('GET', 'v1/convergence?timeout=5s', undefined, {}, AbortSignal.timeout(COMPARISON_TIMEOUT_MS));
    if (!ok) this.report(problem, 'bad');
    else if (json.converged) this.report(`All replicas agreed on ${counted(json.keys, 'key')}.`);
    else this.report(json.converged === false ? `The replicas differed: ${json.reason}` : `Not known: ${json.reason}`, 'bad');
  }
}
