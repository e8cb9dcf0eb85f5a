/** One call of `fetch`, from the request to the end of the response's body. */

import type { BodyReader, Fetch, FetchInit, FetchResponse } from "../options.js";
import { networkError } from "../core/network-error.js";
import type { EventStream } from "../core/sender.js";
import { ignore, onAbort } from "../core/signals.js";
import { within } from "../core/time.js";

/**
 * Each method throws NetworkError or the signal's reason, and has then closed the connection. `fetch` never gets the
 * caller's signal, on which Node would leave a listener. No wait relies on `fetch` to honour an abort.
 */
export class Exchange implements EventStream {
  readonly #controller = new AbortController();
  readonly #signal: AbortSignal | undefined;
  readonly #stopListening: () => void;
  #reader: BodyReader | undefined;
  readonly #decoder = new TextDecoder();

  /** The signal must not be aborted yet. */
  constructor(signal: AbortSignal | undefined) {
    this.#signal = signal;
    this.#stopListening = onAbort(signal, () => this.close());
  }

  /** Returns once the response's headers have arrived. */
  async send(fetch: Fetch, url: string, init: Omit<FetchInit, "signal">, deadline: number): Promise<FetchResponse> {
    try {
      const response = await within(fetch(url, { ...init, signal: this.#controller.signal }), deadline, this.#signal);
      this.#reader = response.body?.getReader();
      return response;
    } catch (error) {
      throw this.#fail(error);
    }
  }

  /** Returns the next part of the body, or undefined at its end. */
  async read(deadline: number): Promise<string | undefined> {
    try {
      const part = this.#reader && (await within(this.#reader.read(), deadline, this.#signal));
      if (part?.value) {
        return this.#decoder.decode(part.value, { stream: true });
      }
      this.#stopListening();
      return undefined;
    } catch (error) {
      throw this.#fail(error);
    }
  }

  close(): void {
    this.#stopListening();
    this.#reader?.cancel().catch(ignore);
    this.#controller.abort();
  }

  #fail(error: unknown): unknown {
    this.close();
    return this.#signal?.aborted ? this.#signal.reason : networkError(error);
  }
}
