// Requests to this node, which forwards leader-only requests to the leader.

/** Sends a request. Resolves to the status, the parsed JSON and the error text, if any. */
export async function request(method, path, body) {
  try {
    const response = await fetch(path, {
      method,
      body,
      headers: { Accept: 'application/json', 'Follower-Writes': 'forward' },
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

export function keyPath(key) {
  return `v1/kv/${encodeURIComponent(key)}`;
}
