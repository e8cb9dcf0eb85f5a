/** What the two transports have in common: `fetch`, and the client's own sockets. */

import type { Json } from "../json.js";
import type { TlsOptions } from "../options.js";
import type { Request } from "./requests.js";
import type { Scope } from "./scope.js";

export const MIN_BYTES_PER_MS = 1; // a response that keeps arriving at this rate does not time out

// Accept: text/event-stream would turn a 503, with its reason, into an empty stream.
export const STREAM_HEADERS = { accept: "*/*", "accept-encoding": "identity" };

export interface Sender {
  /** Whether a response may be that of a second attempt, after a first one that the client never learns of. */
  readonly mayResend: boolean;
  /** Rejects with NetworkError or the reason of the scope's signal, which must not be aborted yet. */
  send(node: string, request: Request, token: string, timeout: number, scope: Scope): Promise<Reply>;
  /** Closes the connections that the sender owns, each once it is idle. */
  close(): void;
}

export interface Sockets extends Sender {
  /** False while the application expects requests to pass through the global `fetch`. */
  readonly isUsable: boolean;
}

/** Throws TypeError if the options are invalid. */
export type SocketsFactory = (tls: TlsOptions | undefined) => Sockets;

export interface Reply {
  /** 0 for a redirect in a browser. */
  readonly status: number;
  readonly contentType: string;
  /** Whether the response is known to have passed no proxy. */
  readonly isDirect: boolean;
  /** Empty unless the body is a JSON object. */
  readonly json: Json;
  /** A value that has come as plain bytes. */
  readonly plain?: { readonly value: Uint8Array; readonly etag: string };
  readonly stream?: EventStream;
}

/** The open connection of a watch. The signal of its request closes it. */
export interface EventStream {
  /** Returns the next text, or undefined at the end. Throws NetworkError or the signal's reason, and is then closed. */
  read(deadline: number): Promise<string | undefined>;
  close(): void;
}

export function opensStream(request: Request, status: number, contentType: string): boolean {
  return request.isStream === true && status === 200 && contentType === "text/event-stream";
}

/** The header Content-Type in lower case, without its parameters. */
export function mediaType(header: string): string {
  const semicolon = header.indexOf(";");
  return (semicolon < 0 ? header : header.slice(0, semicolon).trim()).toLowerCase();
}
