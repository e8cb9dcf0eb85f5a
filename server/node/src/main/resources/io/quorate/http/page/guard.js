// Prevents accidental changes. Only a lab's cluster, which injects a delay, changes at the first click.

import { button, byId, element } from './dom.js';

/** @returns {Storage | null} null if the browser blocks storage */
export function storage() {
  try {
    return localStorage;
  } catch {
    return null;
  }
}

export function injectsDelay(config) {
  return [config, ...Object.values(config.followers ?? {})].some(link => link.max_delay_ms > 0);
}

/** The first click of a double click may put another button under the pointer, which the second must not press. */
function ignoreStraySecondClicks() {
  let first = null;
  addEventListener('click', event => {
    const control = event.target.closest?.('button, a');
    if (event.detail <= 1) {
      first = control;
    } else if (control && control !== first) {
      event.preventDefault();
      event.stopPropagation();
    }
  }, { capture: true });
}

class Guard {
  constructor() {
    /** @type {'unknown' | 'lab' | 'locked' | 'unlocked'} */
    this.state = 'unknown';
    this.notice = element('span', { class: 'quiet', role: 'status' });
    this.toggle = button('', () => this.enter(this.state === 'locked' ? 'unlocked' : 'locked'));
    this.question = element('div', { class: 'question', role: 'alert' });
    // The focus stays on the control that raised the question, so Escape must work there too.
    addEventListener('keydown', event => event.key === 'Escape' && this.settle(false));
    ignoreStraySecondClicks();
  }

  get isLab() {
    return this.state === 'lab';
  }

  get isLocked() {
    return !this.isLab && this.state !== 'unlocked';
  }

  /** The first config decides. Without a leader there is no config: the controls are locked until one arrives. */
  start({ config, status } = {}) {
    if (status) this.mark = `quorate-changed ${status.cluster_id}`;
    this.storeMark();
    if (this.hasConfig) return;
    this.hasConfig = config != null;
    if (config && injectsDelay(config) && !this.hasChanged && !storage()?.getItem(this.mark)) this.enter('lab');
    else if (this.state === 'unknown') this.enter('locked');
  }

  /** Marks a guarded cluster that this browser has changed, so that a confirmed delay does not make a lab of it. */
  storeMark() {
    if (!this.hasChanged || this.mark === this.storedMark) return;
    this.storedMark = this.mark;
    storage()?.setItem(this.mark, 'yes');
  }

  enter(state) {
    this.state = state;
    this.settle(false);
    this.notice.textContent = this.isLocked ? 'The controls are locked, because this cluster may be in use.' : 'Each change needs your confirmation.';
    this.toggle.textContent = this.isLocked ? 'Unlock' : 'Lock';
    document.body.classList.toggle('locked', this.isLocked);
    document.querySelectorAll('.guarded').forEach(control => this.protect(control));
    if (this.isLab) byId('guard').replaceChildren();
    else if (!this.toggle.isConnected) byId('guard').append(this.toggle, this.notice);
    dispatchEvent(new Event('lockchange'));
  }

  /**
   * Makes a button look locked whenever the controls are. The button keeps the focus, and a click explains the lock.
   * @param {Element} control
   */
  protect(control) {
    control.classList.add('guarded');
    control.setAttribute('aria-disabled', String(this.isLocked));
    return control;
  }

  /** Whether the controls are locked. If they are, says so below the anchor. */
  blocks(anchor) {
    if (this.isLocked) this.display(anchor, 'Nothing has changed: unlock the controls first, at the top of the page.');
    return this.isLocked;
  }

  /** Resolves to whether the user wants this effect. A newer question cancels it, so that a slider can keep moving. */
  async confirm(anchor, effect) {
    if (this.isLab) return true;
    if (this.blocks(anchor)) return false;
    this.display(anchor, effect, button('Confirm', () => this.settle(true), 'bad'), button('Cancel', () => this.settle(false)));
    return new Promise(resolve => (this.resolve = resolve));
  }

  display(anchor, text, ...choices) {
    this.settle(false);
    this.opener = document.activeElement;
    this.question.replaceChildren(element('p', { class: 'feedback' }, text), element('div', { class: 'row' }, ...choices));
    anchor.after(this.question);
    this.question.scrollIntoView({ block: 'nearest' });
  }

  settle(confirmed) {
    if (this.question.contains(document.activeElement)) this.opener?.focus({ preventScroll: true });
    this.question.remove();
    this.resolve?.(confirmed);
    this.hasChanged ||= confirmed;
    this.storeMark();
  }
}

export const guard = new Guard();
