/** Receives the body of a response: as a whole, or as a stream. */

import type { Socket } from "node:net";
import { TextDecoder } from "node:util";
import { type NetworkError, networkError } from "../core/network-error.js";
import type { EventStream, Reply } from "../core/sender.js";
import { ignore, onAbort } from "../core/signals.js";
import { within } from "../core/time.js";
import { parseObject } from "../json.js";
import type { ResponseHead } from "./response-head.js";

const MAX_BODY_BYTES = 128 * 1024 * 1024;
const MAX_UNREAD_CHARACTERS = 64 * 1024;

const decoder = new TextDecoder();

/** Throws once the body is known to be too large. */
export class WholeBody {
  readonly head: ResponseHead;
  #bytes: Uint8Array;
  #length = 0;

  constructor(head: ResponseHead) {
    this.head = head;
    this.#bytes = new Uint8Array(typeof head.framing === "number" ? checkedLength(head.framing) : 0);
  }

  append(part: Uint8Array): void {
    const length = checkedLength(this.#length + part.length);
    if (length > this.#bytes.length) {
      const larger = new Uint8Array(Math.min(2 * length, MAX_BODY_BYTES));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes.set(part, this.#length);
    this.#length = length;
  }

  toReply(acceptsPlain: boolean): Reply {
    const { status, contentType, isDirect, etag } = this.head;
    const bytes = this.#length < this.#bytes.length ? this.#bytes.slice(0, this.#length) : this.#bytes;
    return acceptsPlain && contentType === "application/octet-stream"
      ? { status, contentType, isDirect, json: {}, plain: { value: bytes, etag } }
      : { status, contentType, isDirect, json: parseObject(decoder.decode(bytes)) };
  }
}

function checkedLength(length: number): number {
  if (length > MAX_BODY_BYTES) {
    throw new Error(`the response has more than ${MAX_BODY_BYTES} bytes`);
  }
  return length;
}

/** Pauses the socket while the reader is behind. */
export class StreamedBody implements EventStream {
  readonly #socket: Socket;
  readonly #signal: AbortSignal | undefined;
  readonly #stopListening: () => void;
  readonly #decoder = new TextDecoder();
  #unread = "";
  #hasEnded = false;
  #failure: NetworkError | undefined;
  #wakeReader = ignore;

  /** The signal must not be aborted yet. */
  constructor(socket: Socket, signal: AbortSignal | undefined) {
    this.#socket = socket;
    this.#signal = signal;
    this.#stopListening = onAbort(signal, () => this.close());
  }

  append(part: Uint8Array): void {
    this.#unread += this.#decoder.decode(part, { stream: true });
    if (this.#unread.length > MAX_UNREAD_CHARACTERS) {
      this.#socket.pause();
    }
    this.#wakeReader();
  }

  /** The text that has already arrived stays readable. */
  close(): void {
    this.#hasEnded = true;
    this.#stopListening();
    this.#socket.destroy();
    this.#wakeReader();
  }

  /** The reader gets the error after the text that has already arrived. */
  fail(cause: unknown): void {
    if (!this.#hasEnded) {
      this.#failure = networkError(cause);
      this.close();
    }
  }

  async read(deadline: number): Promise<string | undefined> {
    if (!this.#unread && !this.#hasEnded) {
      await this.#awaitData(deadline);
    }
    this.#signal?.throwIfAborted();
    const text = this.#unread;
    this.#unread = "";
    if (this.#failure && !text) {
      throw this.#failure;
    }
    return this.#hasEnded && !text ? undefined : text;
  }

  async #awaitData(deadline: number): Promise<void> {
    const arrival = new Promise<void>((resolve) => (this.#wakeReader = resolve));
    this.#socket.resume();
    try {
      await within(arrival, deadline);
    } catch (error) {
      this.fail(error);
    }
  }
}
