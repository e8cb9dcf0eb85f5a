// The playground's own feed: the states of its nodes, and the checker's verdict.

import { whileVisible } from './feed.js';

export function followPlay(listener) {
  whileVisible(() => {
    const source = new EventSource('play/events');
    source.onmessage = event => listener(JSON.parse(event.data));
    return source;
  });
}

export async function act(path) {
  const response = await fetch(`play/${path}`, { method: 'POST' });
  return response.ok ? '' : response.text();
}
