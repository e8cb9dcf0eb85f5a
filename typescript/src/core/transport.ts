/** Single HTTP requests. Never follows a redirect, and never retries. */

import { messageOf } from "../errors.js";
import { type Json, parseObject } from "../json.js";
import type { FetchInit } from "../options.js";
import { Exchange } from "./exchange.js";
import { NetworkError } from "./network-error.js";
import type { Request } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";

const MIN_BYTES_PER_MS = 1; // a response that keeps arriving at this rate does not time out

export interface Reply {
  /** 0 for a redirect in a browser. */
  readonly status: number;
  readonly contentType: string;
  /** The header WWW-Authenticate, which a browser hides from a page of another origin. */
  readonly challenge: string;
  /** Empty unless the body is a JSON object. */
  readonly json: Json;
  /** The open connection of an event stream. */
  readonly stream?: Exchange;
}

export class Transport {
  readonly #settings: Settings;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Returns the response, or throws NetworkError or the reason of the scope's signal. */
  async send(node: string, request: Request, timeout: number, scope: Scope): Promise<Reply> {
    const deadline = (): number => Math.min(now() + timeout + (request.hold ?? 0), scope.deadline);
    const token = request.isAnonymous ? "" : (this.#settings.token.value ?? (await this.#loadToken(deadline(), scope)));
    scope.signal?.throwIfAborted();
    request.onSend?.();
    const exchange = new Exchange(scope.signal);
    const url = `${node}${request.path}${request.query ? "?" : ""}${request.query}`;
    const { status, headers } = await exchange.send(this.#settings.fetch, url, this.#init(request, token), deadline());
    const contentType = headers.get("content-type")?.split(";")[0]?.trim().toLowerCase() ?? "";
    const challenge = status === 401 ? (headers.get("www-authenticate") ?? "") : "";
    if (request.isStream && status === 200 && contentType === "text/event-stream") {
      return { status, contentType, challenge, json: {}, stream: exchange };
    }
    return { status, contentType, challenge, json: parseObject(await readBody(exchange, deadline)) };
  }

  async #loadToken(deadline: number, { signal }: Scope): Promise<string> {
    try {
      return await this.#settings.token.load(deadline, signal);
    } catch (cause) {
      signal?.throwIfAborted();
      throw new NetworkError(`the function for the token has failed: ${messageOf(cause)}`, "unsent", { cause });
    }
  }

  #init(request: Request, token: string): Omit<FetchInit, "signal"> {
    // Accept: text/event-stream would turn a 503, with its reason, into an empty stream.
    const headers: Record<string, string> = request.isStream
      ? { accept: "*/*", "accept-encoding": "identity" }
      : { accept: "application/json", ...request.headers };
    if (token) {
      headers.authorization = `Bearer ${token}`;
    }
    return {
      method: request.method,
      headers,
      body: request.body ?? null,
      redirect: "manual",
      // A browser's cache makes a GET wait for an earlier one with the same URL.
      ...(this.#settings.isBrowser && { cache: "no-store" }),
      // Gives the stream a new connection on Bun, and is the default elsewhere. If a reused connection breaks, Bun 1.3
      // repeats the request and appends the new body to the old one, so the watch would skip writes.
      ...(request.isStream && { keepalive: false }),
    };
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
