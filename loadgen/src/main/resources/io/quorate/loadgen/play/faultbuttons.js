// The buttons with which an exercise breaks the leader, and undoes that.

import { button, element, setText } from './dom.js';
import { shortName } from './names.js';

/**
 * @typedef {object} PlayNode
 * @property {string} id
 * @property {string} name for the playground's routes
 * @property {'runs' | 'paused' | 'stopped'} state
 * @property {string[]} cut_from the names of the nodes that this one cannot reach
 */

/** @typedef {(path: string) => Promise<void>} Act sends an action to the playground */

/** A button whose target changes. It is never replaced or `disabled`, because it would lose the keyboard's focus. */
class FaultButton {
  /** @type {PlayNode | undefined} */
  #target;

  /**
   * @param {string} name
   * @param {(target: PlayNode) => Promise<void>} run
   */
  constructor(name, run) {
    this.element = button('', () => {
      const target = this.#target;
      this.#target = undefined; // a double click acts once
      if (target) {
        void run(target);
      }
    });
    this.element.dataset['fault'] = name;
  }

  /**
   * @param {PlayNode | undefined} target
   * @param {string} label
   */
  show(target, label) {
    this.#target = target;
    this.element.setAttribute('aria-disabled', String(target === undefined));
    setText(this.element, label);
  }
}

/** @param {PlayNode | undefined} node */
function nameOf(node) {
  return node ? shortName(node.id) : 'the node';
}

export class FaultButtons {
  /** @param {Act} act */
  constructor(act) {
    this.kill = new FaultButton('kill', node => act(`nodes/${node.name}/kill`));
    this.start = new FaultButton('start', node => act(`nodes/${node.name}/start`));
    this.cut = new FaultButton('cut', node => act(`links/${node.name}/all/cut`));
    this.repair = new FaultButton('repair', node => act(`links/${node.name}/all/mend`));
    this.crashRow = element('div', { class: 'row' }, this.kill.element, this.start.element);
    this.partitionRow = element('div', { class: 'row' }, this.cut.element, this.repair.element);
    this.show([], undefined);
  }

  /**
   * @param {PlayNode[]} nodes
   * @param {string | undefined} leaderId
   */
  show(nodes, leaderId) {
    const leader = nodes.find(node => node.id === leaderId && node.state !== 'stopped');
    const stopped = nodes.find(node => node.state === 'stopped');
    const mostCuts = Math.max(1, ...nodes.map(node => node.cut_from.length));
    const mostIsolated = nodes.find(node => node.cut_from.length === mostCuts);
    const leaderHasLinks = leader !== undefined && leader.cut_from.length < nodes.length - 1;
    this.kill.show(leader, 'Kill the leader');
    this.start.show(stopped, `Start ${nameOf(stopped)}`);
    this.cut.show(leaderHasLinks ? leader : undefined, 'Cut off the leader');
    this.repair.show(mostIsolated, `Reconnect ${nameOf(mostIsolated)}`);
  }
}
