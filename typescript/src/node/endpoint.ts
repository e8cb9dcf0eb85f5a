/** The URL of a node: how to connect to it, and how to write requests for it. */

import { Buffer } from "node:buffer";
import { connect, isIP, type Socket } from "node:net";
import type { SecureContext } from "node:tls";
import { MAX_PIPELINED_BYTES } from "../core/groups.js";
import { type Request, targetOf } from "../core/requests.js";
import { STREAM_HEADERS } from "../core/sender.js";
import { connectSecurely } from "./tls.js";

const READ_BYTES = 256 * 1024;

/** Serves all sockets, because each read is parsed before the next one starts. */
let readBuffer: Buffer | undefined;

export class Endpoint {
  readonly #url: URL;
  readonly #host: string;
  readonly #tls: SecureContext | undefined;
  /** The path under which a proxy serves the node. */
  readonly #basePath: string;
  readonly #afterTarget: string;

  constructor(url: string, tls: SecureContext | undefined) {
    this.#url = new URL(url);
    this.#host = this.#url.hostname.replace(/^\[|\]$/g, "");
    this.#tls = tls;
    this.#basePath = this.#url.pathname.replace(/\/$/, "");
    this.#afterTarget = ` HTTP/1.1\r\nhost: ${this.#url.host}\r\nuser-agent: quorate\r\n`;
  }

  get needsLookup(): boolean {
    return isIP(this.#host) === 0;
  }

  /** `onReady` follows the check of the certificate. The bytes of `onBytes` are valid only during the call. */
  connect(onReady: () => void, onBytes: (bytes: Buffer) => void): Socket {
    const isSecure = this.#url.protocol === "https:";
    const port = Number(this.#url.port || (isSecure ? 443 : 80));
    const buffer = (readBuffer ??= Buffer.alloc(READ_BYTES));
    const callback = (length: number): boolean => {
      onBytes(buffer.subarray(0, length));
      return true;
    };
    // `onread` saves an allocation for each read. Without it, a small get takes an eighth more CPU time.
    // Deno and Bun only emulate this API, and get the more common "data".
    const isNode = !process.versions.deno && !process.versions.bun;
    const options = { host: this.#host, port, ...(isNode && { onread: { buffer, callback } }) };
    const socket = isSecure
      ? connectSecurely({ ...options, secureContext: this.#tls }, onReady)
      : connect(options, onReady);
    return socket.setNoDelay(true).on("data", onBytes);
  }

  /** Joins the requests into one write. A large body is not copied for that. */
  write(socket: Socket, messages: readonly { readonly request: Request; readonly token: string }[]): void {
    let text = "";
    for (const { request, token } of messages) {
      const body = request.body === undefined ? undefined : toBuffer(request.body);
      text += this.#head(request, token, body);
      if (body && body.length > MAX_PIPELINED_BYTES) {
        socket.cork();
        socket.write(text, "latin1");
        socket.write(body);
        socket.uncork();
        text = "";
      } else if (body) {
        text += body.toString("latin1");
      }
    }
    if (text) {
      socket.write(text, "latin1");
    }
  }

  /** No part can contain a line break: keys and parameters are percent-encoded, and tokens and revisions checked. */
  #head(request: Request, token: string, body: Buffer | undefined): string {
    let head = `${request.method} ${this.#basePath}${targetOf(request)}${this.#afterTarget}`;
    if (!request.isStream) {
      head += acceptsPlain(request) ? "accept: application/json;if=expiring\r\n" : "accept: application/json\r\n";
      head += request.group ? "" : "accept-encoding: identity\r\n"; // or a proxy may compress the response
    }
    const headers: Request["headers"] = request.isStream ? STREAM_HEADERS : request.headers;
    for (const name of headers ? Object.keys(headers) : []) {
      head += `${name}: ${headers?.[name]}\r\n`;
    }
    if (token) {
      head += `authorization: Bearer ${token}\r\n`;
    }
    return body ? `${head}content-length: ${body.length}\r\n\r\n` : `${head}\r\n`;
  }
}

/** A request with a group passes no proxy, which could alter the ETag, or send a page that looks like a value. */
export function acceptsPlain({ method, group }: Request): boolean {
  return method === "GET" && group !== undefined;
}

function toBuffer(body: Uint8Array | string): Buffer {
  return typeof body === "string" ? Buffer.from(body) : Buffer.from(body.buffer, body.byteOffset, body.length);
}
