// Saves the session as one file: the student's predictions and charts, and then the playground's recording.

import { element } from './dom.js';
import { timestamp } from './format.js';
import { readNote } from './notebook.js';
import { send } from './playfeed.js';

/** @typedef {{title: string, question: Node}} Exercise */

/** Where the playground's file has a place for the exercises. */
const PLACE = '<!-- exercises -->';
const DOWNLOAD_LIMIT_MS = 60_000;

/**
 * @param {Exercise[]} exercises
 * @returns {Promise<string>} why the session was not saved; empty on success
 */
export async function saveSession(exercises) {
  const { ok, text } = await send('GET', 'session.html');
  if (!ok) {
    return text;
  }
  const work = element(
    'article',
    { id: 'work' },
    element('h1', {}, 'Predictions and charts'),
    ...exercises.map(workOn),
  );
  const url = URL.createObjectURL(new Blob([text.replace(PLACE, () => work.outerHTML)], { type: 'text/html' }));
  element('a', { href: url, download: 'quorate-session.html' }).click();
  setTimeout(() => URL.revokeObjectURL(url), DOWNLOAD_LIMIT_MS);
  return '';
}

/** @param {Exercise} exercise */
function workOn({ title, question }) {
  const prediction = readNote(title, 'prediction')?.trim();
  const charts = (readNote(title, 'charts') ?? []).map(({ takenMs, html }) => {
    // The content of a template is inert, so its ids do not collide with those of the replay.
    const template = element('template', {});
    template.innerHTML = html;
    const caption = element('figcaption', { class: 'note' }, `As of ${timestamp(takenMs)}`);
    return element('figure', {}, element('div', { class: 'still' }, template), caption);
  });
  return element(
    'section',
    {},
    element('h2', {}, title),
    question,
    prediction ? element('blockquote', {}, prediction) : element('p', { class: 'note' }, 'No prediction.'),
    ...(charts.length > 0 ? charts : [element('p', { class: 'note' }, 'No chart: the exercise was not done.')]),
  );
}
