// Requests to this node, which forwards leader-only requests to the leader.

/** Sends a request. Resolves to the status, the parsed JSON and the error text, if any. */
export async function request(method, path, body, headers) {
  try {
    const response = await fetch(path, {
      method,
      body,
      headers: { Accept: 'application/json', 'Follower-Writes': 'forward', ...headers },
    });
    const text = await response.text();
    let json = null;
    try {
      json = JSON.parse(text);
    } catch {
      // Not JSON: the raw text is shown instead.
    }
    return { ok: response.ok, status: response.status, json, problem: json?.detail ?? text };
  } catch (error) {
    return { ok: false, status: 0, json: null, problem: `no response: ${error.message}` };
  }
}

/** Reads the confirmed state or, if no leader serves it, this node's own. The result then has `local`. */
export async function readNewest(path, parameters) {
  const read = consistency => request('GET', `${path}?${new URLSearchParams({ ...parameters, consistency, timeout: '2s' })}`);
  const confirmed = await read('confirmed');
  return confirmed.status >= 500 ? { ...(await read('local')), local: true } : confirmed;
}

/** Apache httpd refuses an encoded slash, so slashes are encoded only where a browser or proxy would change the path. */
export function keyPath(key) {
  const encoded = encodeURIComponent(key);
  return `v1/kv/${/^\/|\/\/|(^|\/)\.\.?(\/|$)/.test(key) ? encoded : encoded.replaceAll('%2F', '/')}`;
}
