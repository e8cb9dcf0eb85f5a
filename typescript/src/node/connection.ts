/** An HTTP/1.1 connection, which matches responses to requests by their order. */

import type { Buffer } from "node:buffer";
import type { Socket } from "node:net";
import timers from "node:timers";
import { networkError, unsentError } from "../core/network-error.js";
import { opensStream } from "../core/sender.js";
import { DeadlineError, delayUntil, now } from "../core/time.js";
import { StreamedBody, WholeBody } from "./body.js";
import { acceptsPlain, type Endpoint } from "./endpoint.js";
import type { Exchange } from "./exchange.js";
import type { ResponseHead } from "./response-head.js";
import { type ResponseListener, ResponseParser } from "./response-parser.js";

const STALL_MS = 50; // after this long without a response, new requests prefer another connection
const RECENT_USE_MS = 2; // back-to-back calls skip the check for a close, which can cross a request in any case
const DEFAULT_IDLE_MS = 4000; // if the server announces no limit. Apache and Node close after 5 s
const IDLE_MARGIN_MS = 1000;
const MAX_SPARE_MS = 30_000; // how long a connection may still take to open once its requests have timed out

// Taken early, because a connection outlives the fake timers of an application's test.
const { clearTimeout, setImmediate, setTimeout } = timers;

export interface Owner {
  onIdle(connection: Connection): void;
  /** The connection is still opening, but no request waits for it. Returns whether to keep it as a spare. */
  onSpare(connection: Connection): boolean;
  /** The connection has opened. If it has no requests, it was a spare. */
  onOpen(connection: Connection): void;
  /** The connection takes no further requests. May be called more than once. */
  onRetired(connection: Connection): void;
  /** The connection is slow to open. It keeps its requests, but takes no further ones. */
  onStalled(connection: Connection): void;
  /** A request was sent, and its connection has broken or timed out. */
  onLoss(): void;
  /** Gives a request that has had no effect to another connection. */
  send(exchange: Exchange): void;
}

/** Keeps the process alive only while a caller waits, or a stream is open. */
export class Connection implements ResponseListener {
  owner: Owner;
  /** Of the latest request. */
  group: string | undefined;
  readonly #endpoint: Endpoint;
  readonly #socket: Socket;
  readonly #parser = new ResponseParser(this);
  #state: "connecting" | "spare" | "open" | "retired" | "closed" = "connecting";
  #isResolving: boolean;
  /** Invariant: all are open. */
  #unsent: Exchange[] = [];
  /** In the order of their responses. Invariant: all are open, unless the connection is retired. */
  readonly #inFlight: Exchange[] = [];
  #body: WholeBody | StreamedBody | undefined;
  #receivedBytes = 0;
  #lastReceived = -Infinity;
  /** Since when the next response has been awaited. */
  #waitingSince = 0;
  #keepAlive = "";
  #idleLimit = DEFAULT_IDLE_MS;
  /** One timer serves all exchanges, and the idle limit. Invariant: it is due no later than any of them. */
  #timer: NodeJS.Timeout | undefined;
  #timerDue = Infinity;

  constructor(endpoint: Endpoint, owner: Owner) {
    this.owner = owner;
    this.#endpoint = endpoint;
    this.#isResolving = endpoint.needsLookup;
    this.#socket = endpoint
      .connect(
        () => this.#onReady(),
        (bytes) => this.#onBytes(bytes),
      )
      .on("lookup", () => (this.#isResolving = false))
      .on("error", (error) => this.#fail(error))
      .on("end", () => {
        this.#parser.finish();
        this.close();
      })
      .on("close", () => this.close());
  }

  get load(): number {
    return this.#unsent.length + this.#inFlight.length;
  }

  /** After this time, the server may be about to close the idle connection. */
  get idleUntil(): number {
    return this.#lastReceived + this.#idleLimit;
  }

  isStalled(time: number): boolean {
    return this.#inFlight.length > 0 && time - this.#waitingSince > STALL_MS;
  }

  send(exchange: Exchange): void {
    const wasIdle = this.load === 0;
    if (wasIdle) {
      this.#socket.ref();
      this.#waitingSince = exchange.started;
    }
    this.group = exchange.request.group;
    this.#unsent.push(exchange);
    if (this.#unsent.length === 1 && this.#state === "open") {
      this.#scheduleFlush(wasIdle && exchange.started - this.#lastReceived > RECENT_USE_MS);
    }
    exchange.attach(this.#receivedBytes, this.#abandon);
    this.#wakeBy(exchange.deadline(this.#receivedBytes, this.#lastReceived));
  }

  /** Gives up the requests of a connection that is still opening. */
  withdraw(): Exchange[] {
    const exchanges = this.#unsent.splice(0);
    this.#spareOrClose();
    return exchanges;
  }

  close(): void {
    if (this.#state !== "closed") {
      this.#fail(new Error("the connection was closed"));
    }
  }

  onHead(head: ResponseHead): void {
    const exchange = this.#inFlight[0];
    if (!exchange) {
      throw new Error("a response has arrived without a request");
    }
    const { status, contentType } = head;
    if (opensStream(exchange.request, status, contentType)) {
      this.#body = new StreamedBody(this.#socket, exchange.scope.signal);
      this.#inFlight.shift();
      this.#retire();
      exchange.complete({ status, contentType, isDirect: head.isDirect, json: {}, stream: this.#body });
    } else {
      this.#body = new WholeBody(head);
    }
  }

  onData(bytes: Uint8Array): void {
    this.#body?.append(bytes);
  }

  onEnd(): void {
    const body = this.#body;
    if (!(body instanceof WholeBody)) {
      body?.close();
      this.close();
      return;
    }
    this.#body = undefined;
    this.#waitingSince = this.#lastReceived;
    const exchange = this.#inFlight.shift();
    exchange?.complete(body.toReply(acceptsPlain(exchange.request)));
    if (!body.head.isPersistent) {
      this.#onLastResponse(body.head);
    } else if (body.head.keepAlive !== this.#keepAlive) {
      this.#keepAlive = body.head.keepAlive;
      this.#idleLimit = idleLimit(this.#keepAlive);
    }
  }

  /**
   * A server processes no request after the one that it closes with (RFC 9112, section 9.6). The exceptions are a
   * node's internal error and its throttled 401, so the later writes are then in doubt.
   */
  #onLastResponse({ status }: ResponseHead): void {
    const ignored = status === 500 || status === 401 ? [] : this.#inFlight.splice(0);
    this.#unsent.unshift(...ignored.filter((exchange) => exchange.isOpen));
    this.close();
  }

  #onReady(): void {
    if (this.#state === "connecting") {
      this.#state = "open";
      this.owner.onOpen(this);
      this.#flush();
    } else if (this.#state === "spare") {
      this.#state = "open";
      this.#lastReceived = now();
      this.#wakeBy(this.idleUntil);
      this.owner.onOpen(this);
    }
  }

  /**
   * A name lookup or a TLS handshake may take longer than any attempt, so it goes on for a later one. A TCP handshake
   * does not: it would keep the process alive while a node is unreachable.
   */
  #spareOrClose(): void {
    this.owner.onRetired(this);
    if ((this.#isResolving || !this.#socket.connecting) && this.owner.onSpare(this)) {
      this.#state = "spare";
      this.#socket.unref();
      clearTimeout(this.#timer);
      this.#timerDue = Infinity;
      this.#wakeBy(now() + MAX_SPARE_MS);
    } else {
      this.close();
    }
  }

  /** Requests that start together share a system call. */
  #scheduleFlush(mayBeClosed: boolean): void {
    if (mayBeClosed) {
      // The event loop polls the socket between the two callbacks. An unnoticed close would put a write in doubt.
      setImmediate(() => setImmediate(this.#flush));
    } else {
      void Promise.resolve().then(this.#flush); // unlike `nextTick`, no test can fake this
    }
  }

  readonly #flush = (): void => {
    const exchanges = this.#unsent;
    this.#unsent = [];
    for (const exchange of exchanges) {
      this.#inFlight.push(exchange);
    }
    try {
      this.#endpoint.write(this.#socket, exchanges);
    } catch (error) {
      this.#fail(error); // requests are missing, so later responses would be matched to the wrong ones
    }
  };

  #onBytes(bytes: Buffer): void {
    this.#receivedBytes += bytes.length;
    this.#lastReceived = now();
    try {
      this.#parser.feed(bytes);
    } catch (error) {
      this.#fail(error);
    }
    if (this.#body instanceof StreamedBody) {
      return;
    }
    if (this.#inFlight.length === 0 && !this.#parser.isBetweenResponses) {
      this.close(); // the surplus bytes would become part of the next response
    } else {
      this.#releaseIfUnused();
    }
  }

  /** Ends one wait. The response may never come, so the connection serves only the callers that it already has. */
  readonly #abandon = (exchange: Exchange, error: unknown): void => {
    exchange.fail(error);
    const position = this.#unsent.indexOf(exchange);
    if (position < 0) {
      this.#retire();
    } else {
      this.#unsent.splice(position, 1);
    }
    this.#releaseIfUnused();
  };

  #retire(): void {
    this.#state = "retired";
    this.owner.onRetired(this);
  }

  #releaseIfUnused(): void {
    if (this.#unsent.length > 0 || this.#inFlight.some((exchange) => exchange.isOpen)) {
      return;
    }
    if (this.#state === "open") {
      this.#socket.unref();
      this.#wakeBy(this.idleUntil);
      this.owner.onIdle(this);
    } else {
      this.close();
    }
  }

  #wakeBy(time: number): void {
    if (time < this.#timerDue && this.#state !== "closed") {
      clearTimeout(this.#timer);
      this.#timerDue = time;
      this.#timer = setTimeout(() => this.#onTimer(), delayUntil(time)).unref();
    }
  }

  #onTimer(): void {
    this.#timerDue = Infinity;
    const time = now();
    if (this.load > 0) {
      this.#expire(time);
    } else if (this.#state === "open" && time < this.idleUntil) {
      this.#wakeBy(this.idleUntil);
    } else if (this.#state === "open" || this.#state === "spare") {
      this.close();
    }
  }

  #expire(time: number): void {
    for (const exchange of [...this.#inFlight, ...this.#unsent].filter(({ isOpen }) => isOpen)) {
      const deadline = exchange.deadline(this.#receivedBytes, this.#lastReceived);
      if (time < deadline) {
        this.#wakeBy(deadline);
      } else if (this.#state === "connecting") {
        this.#expireWhileConnecting(exchange);
      } else if (this.#unsent.includes(exchange)) {
        this.#abandon(exchange, unsentError(new DeadlineError()));
      } else {
        // A caller's short deadline says nothing about the network.
        if (deadline < exchange.scope.deadline) {
          this.owner.onLoss();
        }
        this.#abandon(exchange, networkError(new DeadlineError()));
      }
    }
  }

  #expireWhileConnecting(exchange: Exchange): void {
    if (this.load > 1) {
      this.owner.onStalled(this); // otherwise, each retry would wait for the same handshake
      this.#abandon(exchange, unsentError(new DeadlineError()));
    } else {
      this.withdraw();
      exchange.fail(unsentError(new DeadlineError()));
    }
  }

  #fail(cause: unknown): void {
    if (this.#state === "closed") {
      return;
    }
    this.#state = "closed";
    clearTimeout(this.#timer);
    this.#socket.destroy();
    this.owner.onRetired(this);
    if (this.#body instanceof StreamedBody) {
      this.#body.fail(cause);
    }
    for (const exchange of this.#inFlight.splice(0).filter(({ isOpen }) => isOpen)) {
      this.owner.onLoss();
      exchange.fail(networkError(cause));
    }
    for (const exchange of this.#unsent.splice(0)) {
      // A server may close a connection that it has served at any time. The failure of a new one would only recur.
      if (this.#receivedBytes > 0) {
        this.owner.send(exchange);
      } else {
        exchange.fail(unsentError(cause));
      }
    }
  }
}

function idleLimit(keepAlive: string): number {
  const announced = 1000 * Number(/timeout=(\d+)/i.exec(keepAlive)?.[1]);
  return Number.isNaN(announced) ? DEFAULT_IDLE_MS : Math.max(announced - IDLE_MARGIN_MS, announced / 2);
}
