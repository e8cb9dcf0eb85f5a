/** A request on a socket, and the caller that waits for its response. */

import type { Request } from "../core/requests.js";
import type { Scope } from "../core/scope.js";
import { MIN_BYTES_PER_MS, type Reply } from "../core/sender.js";
import { ignore, onAbort } from "../core/signals.js";
import { now } from "../core/time.js";

export class Exchange {
  readonly started = now();
  /** False once the caller has its result. The response may still be to come. */
  isOpen = true;
  #receivedBefore = 0;
  #stopListening = ignore;

  constructor(
    readonly request: Request,
    readonly token: string,
    private readonly timeout: number,
    readonly scope: Scope,
    private readonly resolve: (reply: Reply) => void,
    private readonly reject: (error: unknown) => void,
  ) {}

  /** Joins a connection that has received so many bytes, in place of any earlier connection. */
  attach(received: number, onAborted: (exchange: Exchange, reason: unknown) => void): void {
    this.#receivedBefore = received;
    if (this.scope.signal) {
      this.#stopListening();
      this.#stopListening = onAbort(this.scope.signal, (reason) => onAborted(this, reason));
    }
  }

  /** The wait is extended while the connection delivers this response, or those before it, fast enough. */
  deadline(received: number, lastReceived: number): number {
    const earned = (received - this.#receivedBefore) / MIN_BYTES_PER_MS;
    const extension = Math.max(Math.min(earned, lastReceived - this.started), 0);
    return Math.min(this.started + this.timeout + extension, this.scope.deadline);
  }

  complete(reply: Reply): void {
    this.#end();
    this.resolve(reply);
  }

  fail(error: unknown): void {
    this.#end();
    this.reject(error);
  }

  #end(): void {
    this.isOpen = false;
    this.#stopListening();
  }
}
