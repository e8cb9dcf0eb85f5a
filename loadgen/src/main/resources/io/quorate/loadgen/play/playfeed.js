// The playground's own feed: the states of its nodes, and the checker's verdict.

import { whileVisible } from './feed.js';

export function followPlay(listener) {
  whileVisible(() => {
    const source = new EventSource('play/events');
    source.onmessage = event => listener(JSON.parse(event.data));
    return source;
  });
}

/** Resolves to why the action failed; empty on success. */
export async function act(path) {
  try {
    const response = await fetch(`play/${path}`, { method: 'POST' });
    return response.ok ? '' : await response.text();
  } catch {
    return 'The playground does not respond. Run quorate play again.';
  }
}
