// Requests to this node, which forwards leader-only requests to the leader.

/** A node responds to a read within the read's timeout, unless the node is frozen. */
const READ_TIMEOUT_MS = 30_000;

/** Above the default timeouts of writes and of administrative changes, within which a working node responds. */
const CHANGE_TIMEOUT_MS = 15_000;

/**
 * Sends a request. Resolves to the status, the parsed JSON and the error text, if any.
 * @param {string} method
 * @param {string} path
 * @param {BodyInit} [body]
 * @param {Record<string, string>} [headers]
 * @param {AbortSignal} [signal]
 * @returns {Promise<{ok: boolean, status: number, json: unknown, problem: string}>}
 */
export async function request(method, path, body, headers, signal = AbortSignal.timeout(CHANGE_TIMEOUT_MS)) {
  try {
    const response = await fetch(path, {
      method,
      body,
      signal,
      headers: { Accept: 'application/json', 'Follower-Writes': 'forward', ...headers },
    });
    const text = await response.text();
    let json = null;
    try {
      json = JSON.parse(text);
    } catch {
      // Not JSON: the raw text is shown instead.
    }
    const isProxyPage = response.headers.get('Content-Type')?.startsWith('text/html');
    const problem = json?.detail ?? (isProxyPage ? `a proxy responded with status ${response.status}` : text);
    return { ok: response.ok, status: response.status, json, problem };
  } catch {
    return { ok: false, status: 0, json: null, problem: 'no response from this node' };
  }
}

/**
 * Opens a watch. Without a stream, resolves to the error text and, after a 410, to the node's oldest revision.
 * @param {string} path
 * @param {AbortSignal} signal
 * @returns {Promise<{body: ReadableStream<Uint8Array<ArrayBuffer>> | null, problem: string, oldest?: string}>}
 */
export async function openStream(path, signal) {
  try {
    const response = await fetch(path, { signal, cache: 'no-store' });
    if (response.ok) return { body: response.body, problem: '' };
    const json = await response.json().catch(() => null);
    return { body: null, problem: json?.detail ?? `the response has status ${response.status}`, oldest: json?.oldest };
  } catch {
    return { body: null, problem: 'no response from this node' };
  }
}

/**
 * Reads the confirmed state or, if no leader serves it, this node's own. The result then has `local`.
 * @param {string} path
 * @param {Record<string, string | number | boolean>} [parameters]
 * @returns {Promise<{ok: boolean, status: number, json: unknown, problem: string, local?: boolean}>}
 */
export async function readNewest(path, parameters) {
  const read = consistency => request('GET', `${path}?${new URLSearchParams({ ...parameters, consistency, timeout: '2s' })}`, undefined, {}, AbortSignal.timeout(READ_TIMEOUT_MS));
  const confirmed = await read('confirmed');
  return confirmed.status >= 500 ? { ...(await read('local')), local: true } : confirmed;
}

/** Apache httpd refuses an encoded slash, so slashes are encoded only where a browser or proxy would change the path. */
export function keyPath(key) {
  const encoded = encodeURIComponent(key);
  return `v1/kv/${/^\/|\/\/|(^|\/)\.\.?(\/|$)/.test(key) ? encoded : encoded.replaceAll('%2F', '/')}`;
}
