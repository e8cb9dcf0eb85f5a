// Plays a saved session, in place of the cluster.

import { unpack } from './recording.js';

const STEP_MS = 100;

/** The longest time that the timeline shows. */
const TIMELINE_MS = 600_000;

/** Its format is documented in SessionLog.java. */
const { parts, endMs } = JSON.parse(document.getElementById('recording').textContent);
const beginMs = parts[0]?.fromMs ?? 0;
const listeners = { figures: [], play: [], events: [] };
let nowMs = beginMs;
let onFiguresMissing = () => {};
let lastFigures = 0;

/** The unpacked events that are yet to be played, and the index of the part after them. */
let upcoming = [];
let nextPart = 0;

/** The time to which the user has moved the slider; null once the replay is there. */
let targetMs = beginMs;

function deliver([at, kind, event]) {
  if (kind === 'figures') lastFigures = at;
  listeners[kind].forEach(listener => listener(event));
}

async function jump(target) {
  const partAt = ms => Math.max(0, parts.findLastIndex(part => part.fromMs <= ms));
  nextPart = partAt(target) + 1;
  const recorded = (await Promise.all(parts.slice(partAt(target - TIMELINE_MS), nextPart).map(unpack))).flat();
  // Before the first event of a kind, there is nothing to replace what the page shows.
  const firstTimes = Object.keys(listeners).map(kind => recorded.find(event => event[1] === kind)?.[0] ?? 0);
  nowMs = Math.max(target, ...firstTimes);
  const past = recorded.filter(([at]) => at <= nowMs);
  upcoming = recorded.slice(past.length);
  // Each report of events covers only some seconds. The other kinds are complete.
  past.filter(([, kind]) => kind === 'events').forEach(deliver);
  for (const kind of ['figures', 'play']) {
    const newest = past.findLast(event => event[1] === kind);
    if (newest) deliver(newest);
  }
}

async function advance(stepMs) {
  if (targetMs !== null) {
    const target = targetMs;
    targetMs = null;
    await jump(target);
  }
  nowMs = Math.min(endMs, nowMs + stepMs);
  if (upcoming.length === 0 && nextPart < parts.length) upcoming = await unpack(parts[nextPart++]);
  while (upcoming.length > 0 && upcoming[0][0] <= nowMs) deliver(upcoming.shift());
  if (nowMs - lastFigures > 1500 && nowMs < endMs) onFiguresMissing(nowMs - lastFigures);
}

export function follow(listener, missing) {
  listeners.figures.push(listener);
  onFiguresMissing = missing;
}

export function followPlay(listener) {
  listeners.play.push(listener);
}

export function followEvents(listener) {
  listeners.events.push(listener);
}

export async function act() {
  return 'This is a recording.';
}

export async function request(method, path) {
  if (path === 'v1/status') return { ok: true, status: 200, json: { leader: null }, problem: '' }; // figures are missing
  return { ok: false, status: 0, json: null, problem: 'This is a recording.' };
}

export function readNewest(path) {
  return request('GET', path);
}

export async function openStream() {
  return { body: null, problem: 'This is a recording.' };
}

export function keyPath(key) {
  return key;
}

function inMinutes(ms) {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** Each chart gets a document tree of its own, because it has the same ids as the replay's. */
function showCharts() {
  for (const host of document.querySelectorAll('#work .still')) {
    host.attachShadow({ mode: 'open' }).append(document.querySelector('style').cloneNode(true), host.firstChild.content);
  }
}

export async function showPlayer(header) {
  showCharts();
  // A recording has neither activity nor keys.
  header.querySelectorAll('[data-view=activity], [data-view=keys]').forEach(link => link.remove());
  const container = header.appendChild(document.createElement('div'));
  container.className = 'player';
  const clock = document.createElement('output');
  const slider = document.createElement('input');
  slider.type = 'range';
  slider.min = beginMs;
  slider.max = endMs;
  slider.setAttribute('aria-label', 'Time in the recording');
  slider.addEventListener('input', () => (targetMs = Number(slider.value)));
  container.append(beginMs > 0 ? `A saved session, without its first ${Math.round(beginMs / 60_000)} min ` : 'A saved session ', slider, clock);
  for (;;) {
    await advance(slider.matches(':active') ? 0 : STEP_MS);
    if (targetMs === null) slider.value = nowMs;
    clock.textContent = `${inMinutes(nowMs)} of ${inMinutes(endMs)} min`;
    await new Promise(done => setTimeout(done, STEP_MS));
  }
}
