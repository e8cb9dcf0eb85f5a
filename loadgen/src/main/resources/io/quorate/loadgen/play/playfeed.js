// The playground's own feed: the states of its nodes, and the checker's verdict.

import { whileVisible } from './feed.js';
import { currentView } from './views.js';

export function followPlay(listener) {
  whileVisible(() => {
    const source = new EventSource('play/events');
    source.onmessage = event => listener(JSON.parse(event.data));
    return source;
  });
}

/**
 * @param {string} method
 * @param {string} path
 * @returns {Promise<{ok: boolean, text: string}>} the text is the response's body, or why there is none
 */
export async function send(method, path) {
  try {
    const response = await fetch(`play/${path}`, { method });
    return { ok: response.ok, text: await response.text() };
  } catch {
    return { ok: false, text: 'The playground does not respond. Run quorate play again.' };
  }
}

/** Names this window's exercise, because several may be open. A visit to another view does not leave an exercise. */
function exerciseQuery() {
  const number = /^#exercise-(\d+)$/.exec(location.hash)?.[1];
  return currentView() === 'lab' ? `?exercise=${number ?? 'none'}` : '';
}

/** Resolves to why the action failed; empty on success. */
export async function act(path) {
  const { ok, text } = await send('POST', path + exerciseQuery());
  return ok ? '' : text;
}
