// Draws the nodes and their links. Each node opens a menu of actions; in a playground, each link can be cut.

import { onWidth, shape, textWidth } from './dom.js';
import { Journey } from './journey.js';
import { NodeMenu } from './menu.js';
import { compareIds, learnNames, shortName } from './names.js';

const ROW = 58;
const ZONE_LINE = 16;
const NAME_SIZES = [15, 13, 12, 11];
const SCISSORS = 'M-3 2L5 -8M3 2L-5 -8M-2 4.5a2.5 2.5 0 1 0 0 .1M7 4.5a2.5 2.5 0 1 0 0 .1';

/** The space beside the followers in which cuts between two of them are drawn. */
const CUT_MARGIN = 22;

function stateOf(follower) {
  // No count, because each change of the text redraws the picture and ends the animation.
  if (follower.state === 'streaming') return follower.behind ? 'behind' : 'up to date';
  if (follower.starting) return 'starting';
  return follower.last_contact_ms > 1500 || follower.problem ? 'unreachable' : follower.state.replace('probing', 'connecting').replace('_', ' ');
}

/** Elides a text that is too wide: first the end that all its siblings share, then its beginning. */
function elided(text, siblings, width, size) {
  const part = (from, to) => `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
  let [from, to] = [0, text.length];
  while (to - from > 1 && textWidth(part(from, to), size) > width) {
    if (siblings.every(sibling => sibling.endsWith(text.slice(to - 1)))) to--;
    else from++;
  }
  return part(from, to);
}

/** A group of shapes that works like a button. */
function control(attributes, activate, ...shapes) {
  const onkeydown = event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    activate();
  };
  return shape('g', { class: 'control', role: 'button', tabindex: 0, onclick: activate, onkeydown, ...attributes }, ...shapes);
}

export class ClusterPicture {
  /** @param {(id: string) => void} handOver makes a follower the leader */
  constructor(container, text, handOver) {
    this.container = container;
    this.handOver = handOver;
    this.width = 0;
    this.leader = null;
    /** The nodes that the last leader reported, itself included. */
    this.reported = new Map();
    this.zones = new Map();
    this.names = new Map();
    /** Whether each member responds to this node, by id. Without a leader, nothing else is known of them. */
    this.responds = new Map();
    this.faults = null;
    this.svg = container.appendChild(shape('svg', {}));
    this.menu = new NodeMenu(container, id => this.focus(id));
    this.journey = new Journey(text);
    onWidth(container, width => this.setWidth(width));
  }

  setWidth(width) {
    this.width = width;
    this.update();
  }

  show({ status, writes }) {
    const followers = status.followers ?? [];
    this.isStale = false;
    this.leader = { id: status.id, epoch: status.epoch };
    this.zones = new Map([status, ...followers].map(node => [node.id, node.zone]));
    this.names = new Map(followers.map(follower => [follower.id, follower.name]));
    this.reported = new Map([[status.id, 'leads'], ...followers.map(follower => [follower.id, stateOf(follower)])]);
    this.update();
    this.journey.queue(writes.findLast(write => write.ack_us.length === followers.length), followers.map(follower => follower.id));
  }

  showMembers(members) {
    this.responds = new Map(members.map(({ id, state }) => [id, state !== 'unreachable']));
  }

  /** Marks the states as old, until the leader reports again. */
  markStale() {
    this.isStale = true;
    this.journey.queue(null, []);
    this.update();
  }

  /** Shows the cluster without a leader. */
  showNone() {
    this.leader = null;
    this.journey.queue(null, []);
    this.journey.text.textContent = '';
    this.update();
  }

  /**
   * Adds a playground's faults.
   * @param faults has `nodes`, by id, each with `state` and the ids it is `cutFrom`; `actions(id)`; `remedy()`; and `toggle(id, id)`
   */
  showFaults(faults) {
    this.faults = faults;
    learnNames(faults.nodes.keys());
    this.update();
  }

  nodes() {
    const members = this.leader || this.responds.size === 0 || this.faults ? this.reported : this.responds;
    const ids = [...new Set([...members.keys(), ...(this.faults?.nodes.keys() ?? [])])].sort(compareIds);
    return ids.map(id => {
      const { state: process = 'runs', cutFrom = [] } = this.faults?.nodes.get(id) ?? {};
      const leads = id === this.leader?.id;
      const withoutLeader = this.responds.get(id) === false ? 'unreachable' : 'has no leader';
      const reported = leads ? `leads, epoch ${this.leader.epoch}` : this.leader ? this.reported.get(id) ?? 'unreachable' : withoutLeader;
      const known = this.isStale && this.leader ? `was ${leads ? 'the leader' : reported}` : reported;
      const state = process === 'runs' ? known : process;
      return { id, name: shortName(this.names.get(id) ?? id), zone: this.zones.get(id), leads, state, gone: process !== 'runs' || reported === 'unreachable', cutFrom };
    });
  }

  /** Redraws only on a change, so that animations and clicks are not interrupted. */
  update() {
    const nodes = this.nodes();
    const drawn = JSON.stringify([this.width, nodes, this.faults != null]);
    if (this.width === 0 || drawn === this.drawn) return;
    this.drawn = drawn;
    const focused = this.svg.contains(document.activeElement) ? document.activeElement.dataset : {};
    const svg = this.draw(nodes);
    this.svg.replaceWith(svg);
    this.svg = svg;
    if (focused.node) this.focus(focused.node);
    if (focused.link) this.find('link', focused.link)?.focus();
  }

  find(kind, id) {
    return [...this.svg.querySelectorAll('.control')].find(one => one.dataset[kind] === id);
  }

  focus(id) {
    this.find('node', id)?.focus();
  }

  draw(nodes) {
    const leader = nodes.find(node => node.leads);
    const rows = nodes.filter(node => !node.leads);
    const width = this.width - (this.faults ? CUT_MARGIN : 0);
    const box = Math.min(190, (width - 64) / 2);
    const zoneLine = nodes.some(node => node.zone) ? ZONE_LINE : 0;
    const row = ROW + zoneLine;
    const height = Math.max(2, rows.length) * row;
    const middle = height / 2;
    const svg = shape('svg', { viewBox: `0 0 ${this.width} ${height}`, height, role: 'group', 'aria-label': 'The nodes of the cluster' });
    const lanes = new Map(rows.map((node, index) => [node.id, { x1: box, y1: middle, x2: width - box, y2: (index + 0.5) * row }]));
    for (const node of rows) {
      const gone = !leader || leader.gone || node.gone || node.cutFrom.includes(leader.id);
      svg.append(shape('line', { class: gone ? 'link gone' : 'link', ...lanes.get(node.id) }));
      for (const other of node.cutFrom.filter(id => lanes.has(id) && id > node.id)) {
        const [from, to] = [lanes.get(node.id).y2, lanes.get(other).y2];
        const bulge = width + Math.min(2 * CUT_MARGIN - 6, 8 + Math.abs(to - from) / 7);
        svg.append(shape('path', { class: 'link gone', fill: 'none', d: `M${width} ${from}Q${bulge} ${(from + to) / 2} ${width} ${to}` }));
      }
    }
    const confirmed = shape('text', { x: 10, y: middle + 28 + zoneLine, class: 'good strong' });
    const frame = { x: 2, y: middle - 42, width: box - 2, height: 84 + zoneLine };
    svg.append(leader ? this.box(leader, nodes, frame).group : shape('g', {},
      shape('rect', { class: 'box gone', rx: 10, ...frame }),
      shape('text', { x: 14, y: middle + 5, class: 'strong' }, 'no leader')), confirmed);
    for (const node of rows) {
      const lane = lanes.get(node.id);
      if (leader && this.faults?.nodes.has(node.id)) svg.append(this.scissors(leader, node, lane));
      Object.assign(lane, this.box(node, nodes, { x: width - box, y: lane.y2 - row / 2 + 4, width: box - 2, height: row - 8 }));
      lane.zone = node.zone;
      lane.dot = shape('circle', { class: 'write', r: 7, visibility: 'hidden' });
      svg.append(lane.group, lane.dot);
    }
    this.journey.setStage({ lanes, confirmed, leaderZone: leader?.zone });
    return svg;
  }

  box(node, nodes, frame) {
    const rect = shape('rect', { class: `box${node.leads ? ' leads' : ''}${node.gone ? ' gone' : ''}`, rx: 10, ...frame });
    const [x, y, width] = [frame.x + 8, frame.y + (node.leads ? 26 : 20), frame.width - 14];
    const names = nodes.map(one => one.name);
    const size = NAME_SIZES.find(px => names.every(name => textWidth(name, px) <= width)) ?? NAME_SIZES.at(-1);
    const name = shape('text', { x, y }, elided(node.name, names, width, size));
    name.style.fontSize = `${size}px`;
    const stateText = textWidth(node.state, 13) <= width ? node.state : node.state.replace(/, epoch .*/, '');
    const state = shape('text', { x, y: y + 19, class: node.gone ? 'quiet bad' : 'quiet' }, stateText);
    const zone = node.zone ? shape('text', { x, y: y + 19 + ZONE_LINE, class: 'quiet' }, elided(`zone ${node.zone}`, nodes.map(one => one.zone ?? ''), width - 14, 13)) : null;
    const outline = [shape('title', {}, node.id), rect];
    const label = `${node.name}, ${node.zone ? `zone ${node.zone}, ` : ''}${node.state}`;
    if (node.leads && !this.faults) return { group: shape('g', { role: 'img', 'aria-label': label }, ...outline, name, state, zone) };
    const open = () => this.menu.open(node, this.actions(node), frame, node.leads);
    const dots = shape('text', { x: frame.x + frame.width - 6, y: frame.y + frame.height - 4, 'text-anchor': 'end', class: 'strong' }, '⋯');
    // The texts change with each animated write, so they are not part of the button, whose name stays.
    const group = shape('g', {},
      control({ 'data-node': node.id, 'aria-haspopup': 'menu', 'aria-label': label }, open, ...outline),
      shape('g', { 'aria-hidden': 'true', 'pointer-events': 'none' }, name, state, zone, dots));
    return { group, rect, state };
  }

  actions(node) {
    const handOver = this.leader && !node.leads && !node.gone ? [{ name: 'lead', text: 'Make leader', run: () => this.handOver(node.id) }] : [];
    return [...handOver, ...(this.faults?.actions(node.id) ?? [])];
  }

  /** The button on the link from the leader to a follower. */
  scissors(leader, node, { x1, y1, x2, y2 }) {
    const cut = node.cutFrom.includes(leader.id);
    const cx = x2 - Math.min(46, (x2 - x1) * 0.25);
    const cy = y1 + ((y2 - y1) * (cx - x1)) / (x2 - x1);
    const label = `${cut ? 'Repair' : 'Cut'} the link between ${leader.name} and ${node.name}`;
    return control({ 'data-link': node.id, 'aria-label': label }, () => this.faults.toggle(leader.id, node.id),
      shape('title', {}, label),
      shape('circle', { cx, cy, r: 21, fill: 'transparent' }),
      shape('circle', { class: cut ? 'box cut' : 'box', cx, cy, r: 14 }),
      shape('path', { class: 'icon', transform: `translate(${cx} ${cy})`, d: cut ? 'M-6 0h12M0 -6v12' : SCISSORS }));
  }
}
