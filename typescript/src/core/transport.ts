/** Single HTTP requests. Never follows a redirect, and never retries. */

import { messageOf } from "../errors.js";
import { FetchSender } from "../fetch/sender.js";
import { NetworkError } from "./network-error.js";
import type { Request } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Reply, Sender } from "./sender.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";

export class Transport {
  readonly #settings: Settings;
  readonly #fetch: Sender;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#fetch = new FetchSender(settings.fetch, settings.mayResend);
  }

  /** Whether requests have a token, now or once its function returns one. */
  get hasToken(): boolean {
    return this.#settings.token.canChange || this.#settings.token.value !== "";
  }

  /** Returns the response, or throws NetworkError or the reason of the scope's signal. */
  send(node: string, request: Request, timeout: number, scope: Scope): Promise<Reply> {
    const limit = timeout + (request.hold ?? 0);
    const token = request.isAnonymous ? "" : this.#settings.token.value;
    if (token !== undefined) {
      return this.#sendWith(node, request, token, limit, scope);
    }
    const loading = this.#loadToken(Math.min(now() + limit, scope.deadline), scope);
    return loading.then((loaded) => this.#sendWith(node, request, loaded, limit, scope));
  }

  /** Never throws. */
  async reloadToken(deadline: number, signal: AbortSignal): Promise<void> {
    const { token, warn } = this.#settings;
    if (token.canChange && !signal.aborted) {
      await token.reload(deadline, signal, warn);
    }
  }

  /** Requests in flight still get their responses. */
  close(): void {
    this.#settings.sockets?.close();
    this.#fetch.close();
  }

  #sendWith(node: string, request: Request, token: string, timeout: number, scope: Scope): Promise<Reply> {
    scope.signal?.throwIfAborted();
    const { sockets } = this.#settings;
    const sender = sockets?.isUsable ? sockets : this.#fetch;
    request.onSend?.(sender.mayResend);
    return sender.send(node, request, token, timeout, scope);
  }

  async #loadToken(deadline: number, { signal }: Scope): Promise<string> {
    try {
      return await this.#settings.token.load(deadline, signal);
    } catch (cause) {
      signal?.throwIfAborted();
      throw new NetworkError(`the function for the token has failed: ${messageOf(cause)}`, "unsent", { cause });
    }
  }
}
