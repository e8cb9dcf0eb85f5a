/** Sends requests through `fetch`. */

import { type Request, targetOf } from "../core/requests.js";
import type { Scope } from "../core/scope.js";
import { mediaType, MIN_BYTES_PER_MS, opensStream, type Reply, type Sender, STREAM_HEADERS } from "../core/sender.js";
import { now } from "../core/time.js";
import { parseObject } from "../json.js";
import type { Fetch, FetchInit } from "../options.js";
import { Exchange } from "./exchange.js";
import { Http2Guard } from "./http2.js";

export class FetchSender implements Sender {
  readonly mayResend: boolean;
  readonly #fetch: Fetch;
  readonly #http2 = new Http2Guard();
  #hasCacheOption: boolean | undefined;

  /** Without `custom`, looks the global `fetch` up for each request, because tracing libraries and tests replace it. */
  constructor(custom: Fetch | undefined, mayResend: boolean) {
    this.mayResend = mayResend;
    this.#fetch = async (url, init) => (custom ? custom(url, init) : fetch(url, { ...init, ...this.#http2.init }));
  }

  async send(node: string, request: Request, token: string, timeout: number, scope: Scope): Promise<Reply> {
    const started = now();
    this.#http2.watch(node);
    try {
      return await this.#exchange(node + targetOf(request), request, token, timeout, scope);
    } catch (error) {
      // The silence of a request that the node may hold says nothing, until the request has timed out.
      if (now() >= started + (request.hold ?? 0)) {
        this.#http2.onNoResponse(node, started);
      }
      throw error;
    }
  }

  close(): void {
    this.#http2.close();
  }

  async #exchange(url: string, request: Request, token: string, timeout: number, scope: Scope): Promise<Reply> {
    const deadline = (): number => Math.min(now() + timeout, scope.deadline);
    const exchange = new Exchange(scope.signal);
    const { status, headers } = await exchange.send(this.#fetch, url, this.#init(request, token), deadline());
    const contentType = mediaType(headers.get("content-type") ?? "");
    if (opensStream(request, status, contentType)) {
      return { status, contentType, isDirect: false, json: {}, stream: exchange };
    }
    return { status, contentType, isDirect: false, json: parseObject(await readBody(exchange, deadline)) };
  }

  #init(request: Request, token: string): Omit<FetchInit, "signal"> {
    const headers: Record<string, string> = request.isStream
      ? { ...STREAM_HEADERS }
      : { accept: "application/json", ...request.headers };
    if (token) {
      headers.authorization = `Bearer ${token}`;
    }
    this.#hasCacheOption ??= hasCacheOption();
    return {
      method: request.method,
      headers,
      body: request.body ?? null,
      redirect: "manual",
      // Next.js would keep a response, whatever its Cache-Control. A browser's cache would make a GET wait for an
      // earlier one with the same URL.
      ...(this.#hasCacheOption && { cache: "no-store" }),
      // Gives the stream a new connection on Bun, and is the default elsewhere. If a reused connection breaks, Bun 1.3
      // repeats the request and appends the new body to the old one, so the watch would skip writes.
      ...(request.isStream && { keepalive: false }),
    };
  }
}

/** A Cloudflare Worker with an early compatibility date throws for any value of `cache`. */
function hasCacheOption(): boolean {
  try {
    if ("Request" in globalThis) {
      new globalThis.Request("http://localhost", { cache: "no-store" });
    }
    return true;
  } catch {
    return false;
  }
}

async function readBody(exchange: Exchange, latest: () => number): Promise<string> {
  let body = "";
  let deadline = latest();
  for (let part = await exchange.read(deadline); part !== undefined; part = await exchange.read(deadline)) {
    body += part;
    deadline = Math.min(deadline + part.length / MIN_BYTES_PER_MS, latest());
  }
  return body;
}
