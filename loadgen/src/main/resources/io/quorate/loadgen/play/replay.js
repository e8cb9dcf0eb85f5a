// Plays a saved session, in place of the cluster.

const STEP_MS = 100;
const recorded = JSON.parse(document.getElementById('recording').textContent);
const endMs = recorded.at(-1)?.[0] ?? 0;
const listeners = { figures: [], play: [] };
let nowMs = recorded[0]?.[0] ?? 0;
let next = 0;
let onFiguresMissing = () => {};
let lastFigures = 0;

function deliver([at, kind, event]) {
  if (kind === 'figures') lastFigures = at;
  listeners[kind].forEach(listener => listener(event));
}

function jump(to) {
  nowMs = to;
  next = recorded.findIndex(([at]) => at > to);
  if (next < 0) next = recorded.length;
  for (const kind of Object.keys(listeners)) {
    const newest = recorded.slice(0, next).findLast(event => event[1] === kind);
    if (newest) deliver(newest);
  }
}

export function follow(listener, missing) {
  listeners.figures.push(listener);
  onFiguresMissing = missing;
}

export function followPlay(listener) {
  listeners.play.push(listener);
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

export function keyPath(key) {
  return key;
}

export function showPlayer(container) {
  const clock = document.createElement('output');
  const slider = document.createElement('input');
  slider.type = 'range';
  slider.max = endMs;
  slider.setAttribute('aria-label', 'Time in the recording');
  slider.addEventListener('input', () => jump(Number(slider.value)));
  container.append('A saved session ', slider, clock);
  setInterval(() => {
    if (!slider.matches(':active') && nowMs < endMs) nowMs += STEP_MS;
    slider.value = nowMs;
    clock.textContent = `${Math.round(nowMs / 1000)} of ${Math.round(endMs / 1000)} s`;
    while (next < recorded.length && recorded[next][0] <= nowMs) deliver(recorded[next++]);
    if (nowMs - lastFigures > 1500 && nowMs < endMs) onFiguresMissing(nowMs - lastFigures);
  }, STEP_MS);
}
