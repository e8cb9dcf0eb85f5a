// Animates sampled writes on the cluster picture in slow motion, one at a time.

import { counted, inMs } from './dom.js';
import { timeToSpan } from './zones.js';

const SHOWN_MS = 1600;
const PAUSE_MS = 1300;

export class Journey {
  constructor(text) {
    this.text = text;
    this.next = null;
    this.reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
    this.isPlaying = false;
  }

  /** Sets the shapes to animate: a lane for each follower, by id, and the leader's confirmation. */
  setStage(stage) {
    this.stage = stage;
    for (const lane of stage.lanes.values()) {
      lane.plain = [lane.state.textContent, lane.state.getAttribute('class'), lane.rect.getAttribute('class')];
    }
  }

  /** Sets the write to show next. Its acknowledgements are in the order of these followers. */
  queue(write, followers) {
    this.next = write ? { write, followers } : null;
    if (!this.isPlaying) this.play();
  }

  async play() {
    this.isPlaying = true;
    while (this.next) {
      const { write, followers } = this.next;
      this.next = null;
      const lanes = followers.map(id => this.stage?.lanes.get(id));
      if (this.stage && lanes.every(Boolean)) await this.animate(write, lanes);
    }
    this.isPlaying = false;
  }

  /** Animates one write's round trip to each follower, until the slowest has acknowledged. */
  animate(write, lanes) {
    const { stage } = this;
    const times = write.ack_us.map(us => (us == null ? Infinity : us / 1000));
    const arrived = times.filter(Number.isFinite).sort((a, b) => a - b);
    const slowest = arrived.at(-1) ?? 1;
    const scale = SHOWN_MS / slowest;
    const copies = [{ zone: stage.leaderZone, time: 0 }, ...lanes.map((lane, index) => ({ zone: lane.zone, time: times[index] }))];
    const completes = Math.max(arrived[write.w - 1], write.zones ? timeToSpan(write.zones, copies) : 0);
    const slowed = Math.max(1, Number(scale.toPrecision(1)));
    this.text.textContent = `Write ${write.token}${slowed > 1 ? `, slowed about ${slowed.toLocaleString('en')} times` : ''}. It waits for ${write.w} of ${counted(times.length, 'follower')}${write.zones ? `, in ${write.zones} zones` : ''}.`;
    stage.confirmed.textContent = write.w === 0 ? '✓ at once' : '';
    lanes.forEach(lane => this.label(lane, ...lane.plain));
    const pending = new Set(times.keys());
    const begin = performance.now();
    // A picture outside the document is drawn for a saved session.
    const jump = this.reducedMotion.matches || document.hidden || !this.text.isConnected;
    return new Promise(done => {
      const step = () => {
        if (stage !== this.stage) {
          done(); // the picture was redrawn
          return;
        }
        const passed = jump ? Infinity : (performance.now() - begin) / scale;
        for (const index of pending) {
          const [lane, time] = [lanes[index], times[index]];
          const share = passed / time;
          const travels = Number.isFinite(time) && share < 1;
          lane.dot.setAttribute('visibility', travels ? 'visible' : 'hidden');
          if (travels) {
            const way = share < 0.5 ? share * 2 : 2 - share * 2;
            lane.dot.setAttribute('cx', lane.x1 + (lane.x2 - lane.x1) * way);
            lane.dot.setAttribute('cy', lane.y1 + (lane.y2 - lane.y1) * way);
          } else {
            pending.delete(index);
            if (Number.isFinite(time)) this.acknowledge(lane, time, completes);
          }
        }
        if (pending.size === 0) setTimeout(done, PAUSE_MS);
        else requestAnimationFrame(step);
      };
      step();
    });
  }

  label(lane, text, textClass, boxClass) {
    lane.state.textContent = text;
    lane.state.setAttribute('class', textClass);
    lane.rect.setAttribute('class', boxClass);
  }

  /** @param completes the time of the acknowledgement that completed the quorum, if any did */
  acknowledge(lane, time, completes) {
    if (lane.rect.classList.contains('gone')) return; // it has failed since
    if (time <= completes) this.label(lane, `✓ ${inMs(time)}`, 'good strong', 'box counted');
    else this.label(lane, inMs(time), 'quiet', 'box');
    if (time === completes) this.stage.confirmed.textContent = `✓ ${inMs(time)}`;
  }
}
