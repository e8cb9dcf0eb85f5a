// Faults at the press of a button, and the checker's verdict.

import { element, inMs, onWidth, shape } from './dom.js';
import { act, followPlay } from './playfeed.js';

const ACTIONS = { runs: [['pause', 'Pause'], ['kill', 'Kill'], ['empty', 'Empty disk']], paused: [['resume', 'Resume'], ['kill', 'Kill']], stopped: [['start', 'Start'], ['empty', 'Start empty']] };
const STATES = { runs: 'runs', paused: 'paused', stopped: 'stopped' };
const BAR = 30;

/** Draws the timeline of a finding. */
function findingFigure(violation) {
  const { kind, operations, events, what } = violation;
  const caption = {
    stale: 'A local read was stale. Local reads may be; min_version prevents it.',
    lost: 'A write with w=0 was read and then lost. It had not waited for any follower.',
    forced: 'A forced promotion lost this write. It had too few votes.',
    broken: `A promise was broken: ${what}`,
  }[kind];
  const figure = element('figure', { class: 'story', 'data-kind': kind }, element('figcaption', {}, caption));
  const container = element('div', {});
  figure.append(container);
  onWidth(container, width => {
    const height = operations.length * 2 * BAR + (events.length ? 24 : 0) + 6;
    const maxMs = Math.max(1, ...operations.map(one => one.to_ms)) * 1.02;
    const x = ms => (ms / maxMs) * width;
    const svg = shape('svg', { viewBox: `0 0 ${width} ${height}`, height, role: 'img', 'aria-label': caption });
    operations.forEach((one, row) => {
      const y = row * 2 * BAR;
      const seen = one.value == null ? 'nothing' : `“${one.value}”${one.token ? ` as ${one.token}` : ''}`;
      svg.append(
        shape('text', { x: 0, y: y + 16 }, `${one.kind === 'write' ? 'wrote' : 'read'} ${seen} at ${one.node}`),
        shape('rect', { class: one.kind === 'write' ? 'bar' : 'bar late', x: Math.min(x(one.from_ms), width - 6), y: y + 23, width: Math.max(6, x(one.to_ms) - x(one.from_ms)), height: 12, rx: 4 },
          shape('title', {}, `${inMs(one.from_ms)} to ${inMs(one.to_ms)}`)));
    });
    events.forEach(event => {
      const at = x(event.at_ms);
      svg.append(
        shape('line', { class: 'event', x1: at, x2: at, y1: 0, y2: height - 20 }),
        shape('text', { class: 'quiet', x: at, y: height - 5, 'text-anchor': at > width / 2 ? 'end' : 'start' }, event.text));
    });
    container.replaceChildren(svg);
  });
  return figure;
}

class Playground {
  constructor() {
    this.verdict = element('p', { class: 'verdict', id: 'verdict', role: 'status' }, 'The checker is waiting for responses…');
    this.details = element('p', { class: 'note' });
    this.nodes = element('ul', { class: 'nodes' });
    this.problem = element('p', { class: 'feedback bad', role: 'alert' });
    this.stories = element('div', { class: 'stories' });
    this.section = element('section', { class: 'play', 'aria-label': 'Playground' },
      this.verdict, this.details, this.nodes, this.problem, this.stories,
      element('p', {}, element('a', { href: 'play/session.html', download: 'quorate-session.html' }, 'Save this session as one file')));
    document.querySelector('main').prepend(this.section);
  }

  async act(path) {
    this.problem.textContent = await act(path);
  }

  show(play) {
    const { operations, confirmed, broken, forced, lost, stale, shown, nodes } = play;
    const count = number => number.toLocaleString('en');
    const summary = broken > 0
      ? `✗ ${count(broken)} of ${count(operations)} operations broke a promise`
      : confirmed === 0
        ? 'No write has been confirmed yet'
        : `✓ ${count(operations)} operations are linearizable; of ${count(confirmed)} confirmed writes, 0 are lost`;
    if (this.verdict.textContent !== summary) this.verdict.textContent = summary;
    this.verdict.className = broken > 0 || confirmed === 0 ? 'verdict broken' : 'verdict';
    this.details.textContent = `Without a promise: ${count(stale)} local reads were stale, and ${count(lost)} operations show that a write with w=0 was lost${forced ? `, ${count(forced)} that a forced promotion lost one` : ''}.`;
    const state = JSON.stringify(nodes);
    if (state !== this.state) {
      this.state = state;
      this.nodes.replaceChildren(...nodes.map(node => this.node(node, nodes)));
    }
    const stories = JSON.stringify(shown);
    if (stories !== this.renderedStories) {
      this.renderedStories = stories;
      this.stories.replaceChildren(...shown.map(findingFigure));
    }
  }

  node(node, all) {
    const buttons = ACTIONS[node.state].map(([what, text]) =>
      element('button', { type: 'button', 'data-act': `${node.name} ${what}`, onclick: () => this.act(`nodes/${node.name}/${what}`) }, text));
    const others = all.filter(other => other.name !== node.name);
    const links = element('select', { 'aria-label': `Links of ${node.name}`, onchange: () => {
      const other = links.value;
      const isCut = other === 'all' ? node.cut_from.length > 0 : node.cut_from.includes(other);
      this.act(`links/${node.name}/${other}/${isCut ? 'mend' : 'cut'}`);
    } },
      element('option', { value: '' }, 'Cut a link…'),
      element('option', { value: 'all' }, node.cut_from.length ? 'repair all links' : 'cut all links'),
      ...others.map(other => element('option', { value: other.name }, `${node.cut_from.includes(other.name) ? 'repair link to' : 'cut link to'} ${other.id}`)));
    return element('li', { class: node.state },
      element('strong', {}, node.id),
      element('span', { class: 'quiet' }, ` ${STATES[node.state]}${node.cut_from.length ? `, ${node.cut_from.length} links cut` : ''}`),
      element('div', { class: 'row' }, ...buttons, links));
  }
}

const playground = new Playground();
followPlay(play => playground.show(play));
if (typeof showPlayer === 'function') showPlayer(playground.section.insertAdjacentElement('afterbegin', element('div', { class: 'player' })));
