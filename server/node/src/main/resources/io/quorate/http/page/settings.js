// Controls for the write quorum, the injected delays and a small write load.

import { request, keyPath } from './api.js';
import { describeDelays } from './comparison.js';
import { counted, element, inMs, setText } from './dom.js';
import { nodeText, sentence } from './format.js';
import { guard, injectsDelay } from './guard.js';
import { shortName } from './names.js';
import { connectedFollowers } from './outage.js';

/** The steps of the delay sliders, in milliseconds. */
const STEPS = [0, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

const EVERY_MS = 50;

/** How long the failure of a change is shown. The controls show the real settings afterwards, too. */
const PROBLEM_SHOWN_MS = 8000;

/** Keeps the choice under "Delay of" through a reload. Otherwise the next move of a slider would change all links. */
const CHOSEN_LINK = 'quorate delay of';

function storedLink() {
  try {
    return sessionStorage.getItem(CHOSEN_LINK) ?? '';
  } catch {
    return '';
  }
}

function storeLink(id) {
  try {
    sessionStorage.setItem(CHOSEN_LINK, id);
  } catch {
    // The browser blocks storage, so the choice lasts until a reload.
  }
}

function nearest(ms) {
  return STEPS.reduce((best, step, index) => (Math.abs(step - ms) < Math.abs(STEPS[best] - ms) ? index : best), 0);
}

function slider(label, max, changed, format, name = label) {
  const output = element('output', {});
  const input = element('input', { type: 'range', 'aria-label': name, min: 0, max: max, value: 0, oninput: () => updateOutput(), onchange: () => changed(Number(input.value)) });
  const updateOutput = () => {
    output.textContent = format(Number(input.value));
    input.setAttribute('aria-valuetext', output.textContent);
  };
  const row = element('label', { class: 'setting' }, element('span', {}, label), output, input);
  return {
    row,
    input,
    /** Shows a value, unless the user is dragging the slider. The optional text gives the exact value. */
    set(value, text) {
      if (input.matches(':active')) return;
      input.value = value;
      updateOutput();
      if (text) output.textContent = text;
    },
  };
}

/** @param connected how many of the followers can acknowledge a write now */
function quorumEffect(w, followers, connected) {
  const needed = w === 'auto' ? Math.floor((followers + 1) / 2) : w;
  const wait = `Writes that name no w will wait for ${w === 'auto' ? 'a majority of the nodes' : `${w} of ${counted(followers, 'follower')}`}.`;
  if (needed > connected) return `This stops writes now: ${counted(connected, 'follower is', 'followers are')} connected. ${wait}`;
  if (needed === 0) return `${wait} A failover can lose such writes.`;
  if (needed === connected) return `${wait} One ${connected < followers ? 'more ' : ''}failed follower will stop them.`;
  return needed < Math.floor(followers / 2) ? `${wait} The cluster may then tolerate fewer failed nodes.` : wait;
}

function delayEffect(settings, config) {
  const [follower, { min_delay_ms: min, max_delay_ms: max }] = Object.entries(settings.followers ?? { 'every follower': settings })[0];
  const effects = [max === 0
    ? `Writes will reach ${follower} without an injected delay.`
    : `The writes of all clients will reach ${follower} ${min === max ? '' : `${inMs(min)} to `}${inMs(max)} later.`];
  if (!settings.followers && Object.keys(config.followers ?? {}).length > 0) effects.push('The delays of individual followers will be removed.');
  if (max > 0 && !injectsDelay(config)) effects.push('While a delay is injected, other browsers open this page unlocked.');
  return effects.join(' ');
}

/** One line, because the server's explanation of an outage would push the controls that end it off the screen. */
function describeFailure({ status, json, problem }) {
  if (status > 0 && status < 500) return sentence(`not changed: ${nodeText(problem)}`);
  if (json == null || json.code === 'change_unconfirmed' || json.code === 'outcome_unknown') return 'The outcome is unknown: the change was not confirmed.';
  return 'Not changed: no leader is serving.';
}

export class Settings {
  constructor(form) {
    this.problem = element('p', { class: 'feedback bad', role: 'alert' });
    this.quorum = slider('Write quorum w: wait for', 1, w => this.propose(this.quorum.row, () => ({ write_quorum: w })), w => `${w} of ${counted(Number(this.quorum.input.max), 'follower')}`);
    this.automatic = element('input', { type: 'checkbox', onchange: () => this.propose(this.automaticRow, config => ({ write_quorum: this.automatic.checked ? 'auto' : config.write_quorum })) });
    this.automaticRow = element('label', { class: 'row' }, this.automatic, element('span', {}, 'Choose w from the number of nodes'));
    this.links = element('select', { 'aria-label': 'Links', onchange: () => this.chooseLink(this.links.value) }, element('option', { value: '' }, 'all links'));
    this.minDelay = slider('Injected delay, from', STEPS.length - 1, () => this.changeDelays(this.minDelay), index => inMs(STEPS[index]));
    this.maxDelay = slider('to', STEPS.length - 1, () => this.changeDelays(this.maxDelay), index => inMs(STEPS[index]), 'Injected delay, up to');
    this.ownDelays = element('small', { id: 'own-delays' });
    this.delayGroup = element('div', { class: 'delays', 'data-views': 'lab' }, element('div', { class: 'row' }, element('span', {}, 'Delay of'), this.links, this.ownDelays), this.minDelay.row, this.maxDelay.row);
    this.refusal = element('p', { class: 'feedback bad' });
    this.traffic = element('input', { type: 'checkbox', onchange: () => this.write() });
    form.addEventListener('submit', event => event.preventDefault());
    form.append(
      element('p', { class: 'note lock-note' }, 'Locked. To change a setting, select Unlock at the top.'),
      this.quorum.row,
      this.automaticRow,
      this.delayGroup,
      element('label', { class: 'row', 'data-views': 'lab' }, this.traffic, element('span', {}, 'Write 20 times a second from this page')),
      this.refusal,
      this.problem);
    const showLock = () => {
      form.querySelectorAll('input, select').forEach(input => (input.disabled = guard.isLocked));
      if (guard.isLocked) this.traffic.checked = false;
    };
    addEventListener('lockchange', showLock);
    showLock();
  }

  show({ status, config }) {
    if (this.changing) return; // the controls would jump back
    this.config = config;
    const ids = (status.followers ?? []).map(follower => follower.id);
    this.quorum.input.max = ids.length;
    this.connected = connectedFollowers(status);
    this.isAutomatic = status.write_quorum_mode === 'automatic';
    this.automaticRow.style.display = status.durability.data_dir && ids.length > 0 ? '' : 'none';
    if (ids.join() !== [...this.links.options].slice(1).map(option => option.value).join()) {
      const chosen = this.links.value || storedLink();
      this.links.replaceChildren(element('option', { value: '' }, 'all links'), ...status.followers.map(({ id, name }) => element('option', { value: id }, shortName(name))));
      this.chooseLink(ids.includes(chosen) ? chosen : '');
    }
    this.showValues();
  }

  /** @param {string} id of the follower whose delay the sliders set; empty for all links */
  chooseLink(id) {
    this.links.value = id;
    storeLink(id);
    this.showValues();
  }

  /** Sets the controls to the last known settings. */
  showValues() {
    if (!this.config) return;
    if (!this.isProposing(this.quorum.row)) this.quorum.set(this.config.write_quorum);
    if (!this.isProposing(this.automaticRow)) this.automatic.checked = this.isAutomatic;
    const exceptions = Object.entries(this.config.followers ?? {})
      .filter(([id]) => id !== this.links.value)
      .map(([id, link]) => `${shortName(id)} has ${describeDelays([[link.min_delay_ms, link.max_delay_ms]])}`);
    setText(this.ownDelays, exceptions.length > 0 ? `but ${exceptions.join(', ')}` : '');
    const own = this.config.followers?.[this.links.value] ?? this.config;
    if (!this.isProposing(this.minDelay.row)) this.minDelay.set(nearest(own.min_delay_ms), inMs(own.min_delay_ms));
    if (!this.isProposing(this.maxDelay.row)) this.maxDelay.set(nearest(own.max_delay_ms), inMs(own.max_delay_ms));
  }

  /** Whether this row's control waits for a confirmation. All other controls show the cluster's settings. */
  isProposing(row) {
    return this.proposed != null && this.proposedRow === row;
  }

  /** Applies the moved slider, and pushes the other bound along if the two would cross. */
  changeDelays(moved) {
    const chosen = STEPS[Number(moved.input.value)];
    const link = this.links.value;
    this.propose(moved.row, config => {
      const now = config.followers?.[link] ?? config;
      const delays = moved === this.minDelay
        ? { min_delay_ms: chosen, max_delay_ms: Math.max(chosen, now.max_delay_ms) }
        : { min_delay_ms: Math.min(chosen, now.min_delay_ms), max_delay_ms: chosen };
      return link ? { followers: { [link]: delays } } : delays;
    });
  }

  /** Outside a lab, sends only what the user has confirmed. After a cancellation, the controls return to the settings. */
  async propose(row, settingsFor) {
    if (guard.isLab) {
      this.change(settingsFor);
    } else if (this.config) {
      const settings = (this.proposed = settingsFor(this.config));
      this.proposedRow = row;
      const effect = 'write_quorum' in settings ? quorumEffect(settings.write_quorum, Number(this.quorum.input.max), this.connected) : delayEffect(settings, this.config);
      if (await guard.confirm(row, effect)) this.change(() => settings);
      if (this.proposed === settings) this.proposed = null;
      if (!this.changing) this.showValues();
    }
  }

  /** Sends changes in order, each derived from the result of the one before, so that one slider cannot undo another. */
  async change(settingsFor) {
    const changing = Promise.resolve(this.changing).then(async () => {
      const settings = settingsFor(this.config ?? {});
      const response = await request('PATCH', 'v1/config', JSON.stringify(settings));
      if (response.ok) this.config = response.json;
      if (response.ok && 'write_quorum' in settings) this.isAutomatic = settings.write_quorum === 'auto';
      this.showProblem(response.ok ? '' : describeFailure(response));
    });
    this.changing = changing;
    await changing;
    if (this.changing !== changing) return;
    this.changing = null;
    this.showValues(); // during an outage, no status would correct a refused value
  }

  showProblem(text) {
    this.problem.textContent = text;
    clearTimeout(this.problemTimer);
    this.problemTimer = setTimeout(() => (this.problem.textContent = ''), PROBLEM_SHOWN_MS);
  }

  async write() {
    const run = (this.run = {});
    const effect = 'This page will keep overwriting the keys page/0 to page/19.';
    if (this.traffic.checked && !(await guard.confirm(this.refusal, effect)) && this.run === run) this.traffic.checked = false;
    for (let number = 0; this.traffic.checked && this.run === run; number++) {
      const response = await request('PUT', keyPath(`page/${number % 20}`), `written at ${new Date().toISOString()}`);
      this.refusal.textContent = response.ok ? '' : response.problem;
      await new Promise(done => setTimeout(done, EVERY_MS));
    }
    this.refusal.textContent = '';
  }
}
