/** Splits the bytes of a connection into responses (RFC 9112, sections 6 and 7). Does no I/O. */

import { Buffer } from "node:buffer";
import { ResponseHead } from "./response-head.js";

/** Also limits the line before a chunk, and all trailers together. */
export const MAX_HEAD_BYTES = 64 * 1024;

const LINE_END = Buffer.from("\r\n");
const HEAD_END = Buffer.from("\r\n\r\n");
const CHUNK_SIZE = /^[\da-f]{1,12}(?:;[\t -~\x80-\xff]*)?\r\n$/i;

export interface ResponseListener {
  /** Is not called for an interim response, such as 100. */
  onHead(head: ResponseHead): void;
  /** The bytes are valid only during the call. */
  onData(bytes: Uint8Array): void;
  onEnd(): void;
}

/** What the next byte belongs to. */
type State = "head" | "body" | "body-until-close" | "chunk-size" | "chunk" | "chunk-end" | "trailers";

export class ResponseParser {
  readonly #listener: ResponseListener;
  #state: State = "head";
  /** The bytes that the body or the chunk still lacks, or that the trailers may still have. */
  #remaining = 0;
  /** The start of a head or a line whose end has not arrived. */
  #incomplete: Buffer | undefined;

  constructor(listener: ResponseListener) {
    this.#listener = listener;
  }

  get isBetweenResponses(): boolean {
    return this.#state === "head" && !this.#incomplete;
  }

  /** Keeps no reference to the bytes. Throws if they are invalid, and must not be called again after that. */
  feed(bytes: Buffer): void {
    const input = this.#incomplete ? Buffer.concat([this.#incomplete, bytes]) : bytes;
    this.#incomplete = undefined;
    let offset = 0;
    while (offset < input.length) {
      const isData = this.#state === "body" || this.#state === "chunk" || this.#state === "body-until-close";
      offset = isData ? this.#readData(input, offset) : this.#readText(input, offset);
    }
  }

  /** The other side has closed the connection in an orderly way, which ends a body without a length. */
  finish(): void {
    if (this.#state === "body-until-close") {
      this.#endResponse();
    }
  }

  #readData(input: Buffer, start: number): number {
    const length = Math.min(this.#remaining, input.length - start);
    this.#remaining -= length;
    this.#listener.onData(new Uint8Array(input.buffer, input.byteOffset + start, length));
    if (this.#remaining === 0 && this.#state === "chunk") {
      this.#state = "chunk-end";
    } else if (this.#remaining === 0) {
      this.#endResponse();
    }
    return start + length;
  }

  #readText(input: Buffer, start: number): number {
    const terminator = this.#state === "head" ? HEAD_END : LINE_END;
    const found = input.indexOf(terminator, start);
    const end = found < 0 ? input.length : found + terminator.length;
    if (end - start > (this.#state === "trailers" ? this.#remaining : MAX_HEAD_BYTES)) {
      throw new Error(`the response has more than ${MAX_HEAD_BYTES} bytes of headers`);
    }
    if (found < 0) {
      this.#incomplete = Buffer.from(input.subarray(start));
    } else {
      this.#onText(input.toString("latin1", start, found + LINE_END.length));
    }
    return end;
  }

  #onText(text: string): void {
    if (this.#state === "head") {
      this.#onHead(new ResponseHead(text));
    } else if (this.#state === "chunk-size" && CHUNK_SIZE.test(text)) {
      this.#onChunkSize(Number.parseInt(text, 16));
    } else if (this.#state === "chunk-end" && text === "\r\n") {
      this.#state = "chunk-size";
    } else if (this.#state === "trailers" && text === "\r\n") {
      this.#endResponse();
    } else if (this.#state === "trailers") {
      this.#remaining -= text.length;
    } else {
      throw new Error("the response has an invalid chunk");
    }
  }

  #onHead(head: ResponseHead): void {
    if (head.status === 101) {
      throw new Error("the response switches to another protocol");
    }
    if (head.status < 200) {
      return;
    }
    this.#listener.onHead(head);
    if (head.framing === "chunked") {
      this.#state = "chunk-size";
    } else if (head.framing === "close") {
      this.#expect("body-until-close", Infinity);
    } else if (head.framing > 0) {
      this.#expect("body", head.framing);
    } else {
      this.#endResponse();
    }
  }

  #onChunkSize(size: number): void {
    if (size > 0) {
      this.#expect("chunk", size);
    } else {
      this.#expect("trailers", MAX_HEAD_BYTES);
    }
  }

  #expect(state: State, bytes: number): void {
    this.#state = state;
    this.#remaining = bytes;
  }

  #endResponse(): void {
    this.#state = "head";
    this.#listener.onEnd();
  }
}
