// Draws the nodes and animates sampled writes in slow motion, one at a time.

import { inMs, onWidth, shape, shortIds } from './dom.js';

const ROW = 58;
const SHOWN_MS = 1600;
const PAUSE_MS = 1300;

function stateOf(follower) {
  if (follower.state === 'streaming') return follower.lag > 1000 ? `${follower.lag} behind` : 'up to date';
  return follower.last_contact_ms > 1500 || follower.problem ? 'unreachable' : follower.state.replace('_', ' ');
}

export class ClusterPicture {
  constructor(container, text) {
    this.container = container;
    this.text = text;
    this.width = 0;
    this.nodes = [];
    this.next = null;
    this.reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
    onWidth(container, width => {
      this.width = width;
      this.draw();
    });
    this.play();
  }

  /** Updates the nodes and queues the newest write for animation. */
  show(figures) {
    const { status, writes } = figures;
    const followers = status.followers ?? [];
    const names = shortIds([status.id, ...followers.map(follower => follower.id)]);
    const nodes = followers.map((follower, index) => ({
      id: follower.id,
      name: names[index + 1],
      state: stateOf(follower),
      gone: stateOf(follower) === 'unreachable',
    }));
    const leader = { name: names[0], epoch: status.epoch };
    const before = JSON.stringify([this.leader, this.nodes]);
    this.leader = leader;
    this.nodes = nodes;
    this.next = writes.findLast?.(write => write.ack_us.length === nodes.length) ?? writes.at(-1) ?? null;
    if (before !== JSON.stringify([leader, nodes])) this.draw();
  }

  /** Shows the cluster without a leader. */
  showNone() {
    if (!this.leader) return;
    this.leader = null;
    this.next = null;
    this.draw();
  }

  draw() {
    if (this.width === 0) return;
    const { width, nodes } = this;
    const box = Math.min(190, (width - 60) / 2);
    const height = Math.max(2, nodes.length) * ROW;
    const middle = height / 2;
    const svg = shape('svg', { viewBox: `0 0 ${width} ${height}`, height, role: 'img', 'aria-label': this.describe() });
    this.lines = nodes.map((node, index) => {
      const y = index * ROW + ROW / 2;
      svg.append(shape('line', { class: node.gone || !this.leader ? 'link gone' : 'link', x1: box, y1: middle, x2: width - box, y2: y }));
      return { x1: box, y1: middle, x2: width - box, y2: y };
    });
    svg.append(
      shape('rect', { class: this.leader ? 'box leads' : 'box gone', x: 2, y: middle - 42, width: box - 4, height: 84, rx: 10 }),
      shape('text', { x: 14, y: middle - 14, class: 'strong' }, this.leader ? this.leader.name : 'no leader'),
      shape('text', { x: 14, y: middle + 6, class: 'quiet' }, this.leader ? `leads, epoch ${this.leader.epoch}` : 'electing'));
    this.confirmed = shape('text', { x: 14, y: middle + 28, class: 'good strong' });
    svg.append(this.confirmed);
    this.marks = nodes.map((node, index) => {
      const y = index * ROW;
      const rect = shape('rect', { class: node.gone ? 'box gone' : 'box', x: width - box, y: y + 4, width: box - 2, height: ROW - 8, rx: 10 });
      const state = shape('text', { x: width - box + 12, y: y + 43, class: node.gone ? 'quiet bad' : 'quiet' }, node.state);
      svg.append(
        rect,
        shape('text', { x: width - box + 12, y: y + 25 }, node.name),
        state);
      return { rect, state, plain: rect.getAttribute('class'), label: node.state, style: state.getAttribute('class'), acknowledged: false };
    });
    this.dots = nodes.map(() => shape('circle', { class: 'write', r: 7, visibility: 'hidden' }));
    svg.append(...this.dots);
    this.container.replaceChildren(svg);
  }

  describe() {
    return this.leader
      ? `${this.leader.name} leads. ${this.nodes.map(node => `${node.name}: ${node.state}`).join('. ')}`
      : 'There is no leader.';
  }

  async play() {
    for (;;) {
      const write = this.next;
      this.next = null;
      if (write && this.marks && write.ack_us.length === this.nodes.length) await this.animate(write);
      else await new Promise(done => setTimeout(done, 200));
    }
  }

  /** Animates one write's round trip to each follower, until the slowest has acknowledged. */
  animate(write) {
    const times = write.ack_us.map(us => (us == null ? Infinity : us / 1000));
    const arrived = times.filter(Number.isFinite).sort((a, b) => a - b);
    const slowest = arrived.at(-1) ?? 1;
    const scale = SHOWN_MS / slowest;
    const completes = arrived[write.w - 1];
    const slowed = Math.max(1, Number(scale.toPrecision(1)));
    this.text.textContent = `Write ${write.token}, slowed about ${slowed.toLocaleString('en')} times. It waits for ${write.w} of ${times.length}.`;
    const svg = this.container.firstChild;
    this.confirmed.textContent = write.w === 0 ? '✓ no acks needed' : '';
    this.marks.forEach(mark => {
      mark.acknowledged = false;
      mark.state.textContent = mark.label;
      mark.state.setAttribute('class', mark.style);
      mark.rect.setAttribute('class', mark.plain);
    });
    const begin = performance.now();
    const jump = this.reducedMotion.matches || document.hidden;
    return new Promise(done => {
      const step = () => {
        const passed = jump ? Infinity : (performance.now() - begin) / scale;
        if (svg !== this.container.firstChild) {
          done(); // the picture was redrawn
          return;
        }
        times.forEach((time, index) => {
          const line = this.lines[index];
          const share = passed / time;
          const way = share < 0.5 ? share * 2 : 2 - share * 2;
          const dot = this.dots[index];
          if (share >= 1 || !Number.isFinite(time)) {
            dot.setAttribute('visibility', 'hidden');
            if (share >= 1 && !this.marks[index].acknowledged) this.acknowledge(this.marks[index], time, write.w, completes);
          } else {
            dot.setAttribute('visibility', 'visible');
            dot.setAttribute('cx', line.x1 + (line.x2 - line.x1) * way);
            dot.setAttribute('cy', line.y1 + (line.y2 - line.y1) * way);
          }
        });
        if (passed >= slowest) setTimeout(done, PAUSE_MS);
        else requestAnimationFrame(step);
      };
      step();
    });
  }

  acknowledge(mark, time, w, completes) {
    const inQuorum = w > 0 && time <= completes;
    mark.acknowledged = true;
    mark.state.textContent = inQuorum ? `✓ ${inMs(time)}` : inMs(time);
    mark.state.setAttribute('class', inQuorum ? 'good strong' : 'quiet');
    if (inQuorum) mark.rect.setAttribute('class', 'box counted');
    if (time === completes) this.confirmed.textContent = `✓ ${inMs(time)}`;
  }
}
