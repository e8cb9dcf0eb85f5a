/**
 * Gets `fetch` away from an HTTP/2 connection that the network has dropped silently. An abort ends only one stream of
 * such a connection, so every retry would use it again. Browsers detect that by themselves.
 */

import { now } from "../core/time.js";

const MIN_SILENCE_MS = 1500; // an open watch gets a heartbeat every second

interface Socket {
  readonly alpnProtocol?: unknown;
  readonly bytesRead: number;
  once(event: "close", listener: () => void): void;
  destroy(error: Error): void;
}

interface SentHeaders {
  readonly request: { readonly origin: unknown };
  readonly socket?: Socket;
}

interface Globals {
  readonly process?: {
    readonly versions?: { readonly undici?: string };
    getBuiltinModule?(name: string): { subscribe(channel: string, listener: (message: SentHeaders) => void): void };
  };
  readonly Deno?: { createHttpClient?(options: { http2: false }): { close(): void } };
}

/** A request was sent at `since`. Nothing has arrived after it as long as the socket still has this `bytesRead`. */
interface Silence {
  readonly since: number;
  readonly bytesRead: number;
}

const globals = globalThis as unknown as Globals;

/** On Node, the HTTP/2 sockets to nodes, by origin. Like the connections of `fetch`, they belong to the process. */
const sockets = new Map<string, Map<Socket, Silence>>();

export class Http2Guard {
  /** More options for the global `fetch`. Deno does not show its sockets, so there the client turns to HTTP/1.1. */
  init: { readonly client?: { close(): void } } = {};

  /** Precedes each request. */
  watch(node: string): void {
    if (!node.startsWith("https:") || !globals.process?.versions?.undici) {
      return;
    }
    if (sockets.size === 0) {
      // Every copy of undici reports here, so this also covers the application's own `fetch` and dispatcher.
      globals.process.getBuiltinModule?.("node:diagnostics_channel").subscribe("undici:client:sendHeaders", onSent);
    }
    const { origin } = new URL(node);
    if (!sockets.has(origin)) {
      sockets.set(origin, new Map());
    }
  }

  /** A request has failed, or its caller has given up. */
  onNoResponse(node: string, started: number): void {
    const longAgo = now() - MIN_SILENCE_MS;
    for (const [socket, { since, bytesRead }] of sockets.get(new URL(node).origin) ?? []) {
      if (since <= longAgo && socket.bytesRead === bytesRead) {
        socket.destroy(new Error("the HTTP/2 connection has fallen silent"));
      }
    }
    if (started <= longAgo && node.startsWith("https:") && globals.Deno?.createHttpClient && !this.init.client) {
      this.init = { client: globals.Deno.createHttpClient({ http2: false }) };
    }
  }

  close(): void {
    this.init.client?.close();
    this.init = {};
  }
}

function onSent({ request, socket }: SentHeaders): void {
  const silences = sockets.get(String(request.origin));
  if (!silences || socket?.alpnProtocol !== "h2") {
    return;
  }
  const silence = silences.get(socket);
  if (!silence) {
    socket.once("close", () => silences.delete(socket));
  }
  if (silence?.bytesRead !== socket.bytesRead) {
    silences.set(socket, { since: now(), bytesRead: socket.bytesRead });
  }
}
