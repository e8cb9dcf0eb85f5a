/** The status line and the header fields of a response (RFC 9112, sections 4 to 6). */

import { mediaType } from "../core/sender.js";

const HEAD = /^HTTP\/1\.[01] [1-9]\d\d(?: [\t -~\x80-\xff]*)?\r\n(?:[\w!#$%&'*+.^`|~-]+:[\t -~\x80-\xff]*\r\n)*$/;

/** How a node responds to a get or a put. Without this single match, a small get takes a third more CPU time. */
const USUAL_HEAD = new RegExp(
  [
    "^HTTP/1\\.1 200 OK",
    "content-type: application/(?:json|(octet-stream))",
    'etag: ("[\\d.]+")',
    "(?:vary: accept\r\n)?(?:x-content-type-options: nosniff\r\n)?content-length: (\\d{1,15})",
    "date: [\\w ,:]+",
    "cache-control: no-store",
    "connection: keep-alive",
    "keep-alive: (timeout=\\d+)",
    "$",
  ].join("\r\n"),
);

const PADDING = /^[\t ]+|(?<![\t ])[\t ]+$/g;
const STATUS_OFFSET = "HTTP/1.1 ".length;

/** Keeps only the fields that the client uses. */
export class ResponseHead {
  status = 200;
  contentType = "";
  etag = "";
  /** The header Keep-Alive. */
  keepAlive = "";
  /** The length of the body, or else how its end is marked. */
  framing: number | "chunked" | "close" = "close";
  #connection = "";
  #namesProxy = false;
  #isHttp11 = true;

  /** Takes the lines before the blank one, each with its CR LF. Throws if they are invalid or ambiguous. */
  constructor(text: string) {
    const usual = USUAL_HEAD.exec(text);
    if (usual) {
      this.contentType = usual[1] ? "application/octet-stream" : "application/json";
      this.etag = usual[2] ?? "";
      this.framing = Number(usual[3]);
      this.keepAlive = usual[4] ?? "";
      this.#connection = "keep-alive";
    } else {
      this.#parse(text);
    }
  }

  /** Whether the connection can carry another response. */
  get isPersistent(): boolean {
    const isOffered = this.#isHttp11 || this.#connection.includes("keep-alive");
    return isOffered && !this.#connection.includes("close") && this.framing !== "close";
  }

  /** Whether a node is at the other end. A proxy either names itself, or drops the node's hop-by-hop headers. */
  get isDirect(): boolean {
    return this.#connection === "keep-alive" && this.keepAlive !== "" && !this.#namesProxy;
  }

  #parse(text: string): void {
    if (!HEAD.test(text)) {
      throw new Error("the response is not valid HTTP/1.1");
    }
    this.#isHttp11 = text.startsWith("HTTP/1.1");
    this.status = Number(text.slice(STATUS_OFFSET, STATUS_OFFSET + 3));
    for (let start = text.indexOf("\n") + 1; start < text.length;) {
      const colon = text.indexOf(":", start);
      const end = text.indexOf("\r", colon);
      this.#onField(text.slice(start, colon).toLowerCase(), text.slice(colon + 1, end).replace(PADDING, ""));
      start = end + 2;
    }
    if (this.status === 204 || this.status === 304) {
      this.framing = 0;
    }
  }

  #onField(name: string, value: string): void {
    switch (name) {
      case "content-length":
        this.#setFraming(/^\d{1,15}$/.test(value) ? Number(value) : undefined);
        break;
      case "transfer-encoding":
        this.#setFraming(value.toLowerCase() === "chunked" ? "chunked" : undefined);
        break;
      case "content-type":
        this.contentType = mediaType(value);
        break;
      case "etag":
        this.etag = value;
        break;
      case "connection":
        this.#connection = append(this.#connection, value.toLowerCase());
        break;
      case "keep-alive":
        this.keepAlive = value;
        break;
      case "server":
      case "via":
        this.#namesProxy = true;
        break;
    }
  }

  /** A wrong length would give the rest of this response to the next request. */
  #setFraming(framing: number | "chunked" | undefined): void {
    if (framing === undefined || this.framing !== "close") {
      throw new Error("the response has an invalid Content-Length or Transfer-Encoding");
    }
    this.framing = framing;
  }
}

function append(list: string, value: string): string {
  return list ? `${list}, ${value}` : value;
}
