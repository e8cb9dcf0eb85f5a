// Saves the session as one file: the student's predictions and charts, and then the playground's recording.

import { AttemptCharts } from './attemptcharts.js';
import { element } from './dom.js';
import { readNote } from './notebook.js';
import { send } from './playfeed.js';

/** @import { Attempt, Recording } from './recording.js' */

/** @typedef {{title: string, question: Node, needs: string[]}} Exercise */

/** Where the playground's file has a place for the exercises. */
const PLACE = '<!-- exercises -->';
const DOWNLOAD_LIMIT_MS = 60_000;

/**
 * @param {Exercise[]} exercises in the order of their numbers
 * @returns {Promise<string>} why the session was not saved; empty on success
 */
export async function saveSession(exercises) {
  const { ok, text } = await send('GET', 'session.html');
  if (!ok) {
    return text;
  }
  const page = new DOMParser().parseFromString(text, 'text/html');
  /** @type {unknown} */
  const json = JSON.parse(page.querySelector('#recording')?.textContent ?? '');
  const recording = /** @type {Recording} */ (json);
  const work = element('article', { id: 'work' }, element('h1', {}, 'Predictions and charts'));
  for (const [index, exercise] of exercises.entries()) {
    const attempts = recording.attempts.filter(attempt => attempt.exercise === index + 1);
    const charts = await Promise.all(attempts.map(attempt => figureOf(attempt, exercise, recording, page)));
    work.append(workOn(exercise, charts));
  }
  const url = URL.createObjectURL(new Blob([text.replace(PLACE, () => work.outerHTML)], { type: 'text/html' }));
  element('a', { href: url, download: 'quorate-session.html' }).click();
  setTimeout(() => URL.revokeObjectURL(url), DOWNLOAD_LIMIT_MS);
  return '';
}

/**
 * @param {Attempt} attempt
 * @param {Exercise} exercise
 * @param {Recording} recording
 * @param {Document} page
 */
async function figureOf(attempt, { needs }, recording, page) {
  const charts = new AttemptCharts(attempt, page);
  await charts.read(recording);
  // The content of a template is inert, so its ids do not collide with those of the replay.
  const template = element('template', {});
  template.content.append(charts.draw(needs));
  const caption = element('figcaption', { class: 'note' }, charts.caption());
  return element('figure', {}, element('div', { class: 'still' }, template), caption);
}

/**
 * @param {Exercise} exercise
 * @param {HTMLElement[]} charts
 */
function workOn({ title, question }, charts) {
  const prediction = readNote(title, 'prediction')?.trim();
  return element(
    'section',
    {},
    element('h2', {}, title),
    question,
    prediction ? element('blockquote', {}, prediction) : element('p', { class: 'note' }, 'No prediction.'),
    ...(charts.length > 0
      ? charts
      : [element('p', { class: 'note' }, 'No chart: the exercise was not done since the playground was started.')]),
  );
}
