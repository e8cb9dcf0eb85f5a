// Adds faults to the cluster picture and the timeline, and shows the checker's verdict.

import { counted, element, inMs, onWidth, setText, shape, textWidth } from './dom.js';
import { FaultButtons } from './faultbuttons.js';
import { guard } from './guard.js';
import { health, picture, reportAction, timeline } from './main.js';
import { shortName, withShortNames } from './names.js';
import { act, followPlay } from './playfeed.js';
import { setDefaultView } from './views.js';

const ACTIONS = { runs: [['pause', 'Pause'], ['kill', 'Kill'], ['empty', 'Empty disk']], paused: [['resume', 'Resume'], ['kill', 'Kill']], stopped: [['start', 'Start'], ['empty', 'Start empty']] };
const BAR = 30;
const EVENT_LINE = 18;

/** Draws the timeline of a finding. */
function findingFigure(violation) {
  const { kind, operations, events, what } = violation;
  const caption = {
    stale: 'A local read was stale. Local reads may be; min_version prevents it.',
    lost: 'A write with w=0 was acknowledged and then lost. It had not waited for any follower.',
    forced: 'A forced promotion lost this write. It had too few votes.',
    broken: `A promise was broken: ${withShortNames(what)}`,
  }[kind];
  const figure = element('figure', { class: 'story', 'data-kind': kind }, element('figcaption', {}, caption));
  const container = element('div', {});
  figure.append(container);
  onWidth(container, width => {
    const height = operations.length * 2 * BAR + events.length * EVENT_LINE + 6;
    const maxMs = Math.max(1, ...operations.map(one => one.to_ms)) * 1.02;
    const x = ms => (ms / maxMs) * width;
    const svg = shape('svg', { viewBox: `0 0 ${width} ${height}`, height, role: 'img', 'aria-label': caption });
    operations.forEach((one, row) => {
      const y = row * 2 * BAR;
      const seen = one.value == null ? 'nothing' : `“${one.value}”${one.token ? ` as ${one.token}` : ''}`;
      svg.append(
        shape('text', { x: 0, y: y + 16, class: width < 420 && 'small' }, `${one.kind === 'write' ? 'wrote' : 'read'} ${seen} at ${withShortNames(one.node)}`),
        shape('rect', { class: one.kind === 'write' ? 'bar' : 'bar late', x: Math.min(x(one.from_ms), width - 6), y: y + 23, width: Math.max(6, x(one.to_ms) - x(one.from_ms)), height: 12, rx: 4 },
          shape('title', {}, `${inMs(one.from_ms)} to ${inMs(one.to_ms)}`)));
    });
    events.forEach((event, row) => {
      const at = x(event.at_ms);
      const text = withShortNames(event.text);
      const y = operations.length * 2 * BAR + row * EVENT_LINE;
      svg.prepend(
        shape('line', { class: 'event', x1: at, x2: at, y1: 0, y2: y }),
        shape('text', { class: 'quiet', x: Math.max(0, Math.min(at, width - textWidth(text, 13))), y: y + 14 }, text));
    });
    container.replaceChildren(svg);
  });
  return figure;
}

/** The checker's headline and its class. The checker misses a lost write that is overwritten before anybody reads it. */
export function verdictOf({ operations, confirmed, broken, forced, lost }) {
  if (broken > 0) return [`✗ ${broken.toLocaleString('en')} of ${counted(operations, 'operation')} broke a promise`, 'broken'];
  const kept = `of ${counted(confirmed, 'confirmed write')}, ${forced > 0 ? `a forced promotion lost at least ${forced}` : '0 are lost'}`;
  if (lost > 0) return [`⚠ At least ${counted(lost, 'write with w=0 is', 'writes with w=0 are')} lost without a promise; ${kept}`, 'lossy'];
  if (forced > 0) return [`⚠ Lost without a promise: ${kept}`, 'lossy'];
  if (confirmed === 0) return ['No write has been confirmed yet', 'waiting'];
  return [`✓ ${counted(operations, 'operation is', 'operations are')} linearizable; ${kept}`, ''];
}

/** The nodes of a playground's event by id, as the cluster picture needs them. */
export function nodesById({ nodes }) {
  const ids = new Map(nodes.map(node => [node.name, node.id]));
  return new Map(nodes.map(node => [node.id, { ...node, cutFrom: node.cut_from.map(name => ids.get(name)) }]));
}

class Playground {
  constructor() {
    this.verdict = element('p', { class: 'verdict', id: 'verdict', role: 'status' }, 'The checker is waiting for responses…');
    this.details = element('p', { class: 'note' });
    this.stories = element('div', { class: 'stories' });
    document.querySelector('header').append(this.verdict);
    document.querySelector('main').append(element('section', { class: 'play', 'data-views': 'lab', 'aria-labelledby': 'checker-title' },
      element('h2', { id: 'checker-title' }, 'What clients saw'), this.details, this.stories));
  }

  async act(path) {
    reportAction(await act(path), 'bad');
  }

  show(play) {
    const { lost, stale, shown, nodes } = play;
    const [summary, kind] = verdictOf(play);
    setText(this.verdict, summary);
    this.verdict.className = `verdict ${kind}`;
    this.details.textContent = `Without a promise: ${counted(stale, 'stale local read')}, and ${counted(lost, 'lost write')} with w=0.`;
    this.nodes = nodesById(play);
    picture.showFaults(this);
    faultButtons.show(nodes, picture.leader?.id);
    timeline.clearBefore(play.began_ms);
    timeline.showFaults(play.faults);
    const stories = JSON.stringify(shown);
    if (stories !== this.renderedStories) {
      this.renderedStories = stories;
      this.stories.replaceChildren(...shown.map(findingFigure));
    }
  }

  /** What undoes the current faults, such as "start or resume". */
  remedy() {
    const verbs = [...this.nodes.values()].flatMap(({ state, cutFrom }) => [{ stopped: 'start', paused: 'resume' }[state], cutFrom.length > 0 && 'reconnect']);
    return [...new Set(verbs.filter(Boolean))].join(' or ');
  }

  /** Cuts the link between two nodes, or repairs it. */
  toggle(id, otherId) {
    const { name, cutFrom } = this.nodes.get(id);
    this.act(`links/${name}/${this.nodes.get(otherId).name}/${cutFrom.includes(otherId) ? 'mend' : 'cut'}`);
  }

  /** The entries of a node's menu. */
  actions(id) {
    const node = this.nodes.get(id);
    if (!node) return [];
    const ids = [...this.nodes.keys()];
    const links = (group, verb, cut) => {
      const others = ids.filter(other => other !== id && node.cutFrom.includes(other) === cut);
      const all = { name: `${verb} all`, text: 'all', group, run: () => this.act(`links/${node.name}/all/${verb}`) };
      const each = others.map(other => ({ name: `${verb} ${other}`, text: shortName(other), group, run: () => this.toggle(id, other) }));
      return others.length > 1 ? [all, ...each] : each;
    };
    return [
      ...ACTIONS[node.state].map(([name, text]) => ({ name, text, run: () => this.act(`nodes/${node.name}/${name}`) })),
      ...links('Cut the link to', 'cut', false),
      ...links('Repair the link to', 'mend', true),
    ];
  }
}

guard.enter('lab');
// The list would push the buttons away at each fault that the student causes.
health.showProblems(false);
setDefaultView('lab');
const playground = new Playground();
export const faultButtons = new FaultButtons(path => playground.act(path));
const listeners = [play => playground.show(play)];

/** Shares the feed, because a browser has only six connections to the playground for all its tabs. */
export function onPlay(listener) {
  listeners.push(listener);
}

followPlay(play => listeners.forEach(listener => listener(play)));
