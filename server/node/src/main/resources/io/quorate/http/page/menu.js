// The menu of actions that opens on a node of the cluster picture.

import { element, onWidth } from './dom.js';
import { guard } from './guard.js';

export class NodeMenu {
  /** @param {(id: string) => void} refocus gives the focus back to a node */
  constructor(container, refocus) {
    this.container = container;
    this.refocus = refocus;
    this.menu = element('div', { class: 'menu', role: 'menu', hidden: true, onkeydown: event => this.onKey(event) });
    container.append(this.menu);
    onWidth(container, width => {
      if (width !== this.width) this.menu.hidden = true;
      this.width = width;
    });
    document.addEventListener('pointerdown', event => {
      if (!this.menu.contains(event.target)) this.menu.hidden = true;
    });
  }

  /**
   * @param actions each with `name`, `text`, `run` and perhaps the title of its `group`
   * @param frame the node's place in the picture
   * @param onLeft whether the node is at the left edge
   */
  open({ id, name: title }, actions, frame, onLeft) {
    this.id = id;
    const items = actions.flatMap(({ name, text, run, group }, index) => [
      group && group !== actions[index - 1]?.group ? element('p', { class: 'quiet' }, group) : null,
      element('button', { type: 'button', role: 'menuitem', tabindex: -1, 'data-act': name, onclick: () => this.close(run) }, text),
    ]);
    const none = element('button', { type: 'button', role: 'menuitem', 'aria-disabled': 'true', onclick: () => this.close() }, 'Nothing to do now');
    this.menu.setAttribute('aria-label', title);
    this.menu.replaceChildren(element('p', { class: 'strong' }, title), ...(actions.length ? items.filter(Boolean) : [none]));
    this.menu.querySelectorAll('[data-act]').forEach(item => guard.protect(item));
    this.menu.hidden = false;
    const clamp = (value, max) => `${Math.max(0, Math.min(value, max))}px`;
    const { offsetWidth: width, offsetHeight: height } = this.menu;
    this.menu.style.left = clamp(onLeft ? frame.x + frame.width + 6 : frame.x - width - 6, this.container.clientWidth - width);
    this.menu.style.top = clamp(frame.y, this.container.clientHeight - height);
    this.menu.querySelector('button').focus();
  }

  close(run) {
    this.menu.hidden = true;
    this.refocus(this.id);
    run?.();
  }

  onKey(event) {
    const buttons = [...this.menu.querySelectorAll('button')];
    const at = buttons.indexOf(document.activeElement);
    const next = { ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (next !== undefined) buttons.at(next % buttons.length).focus();
    else if (event.key === 'Escape' || event.key === 'Tab') this.close();
    else return;
    event.preventDefault();
  }
}
