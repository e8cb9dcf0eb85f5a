import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { Client, type ClientOptions } from "quorate";

export const STATUS = { id: "fake", role: "leader", serving: true, epoch: 1, incarnation: "1", sequenced_writes: true };

/** One request other than for the status, and the ways to respond to it. */
export class Exchange {
  isOpen = true;

  constructor(
    readonly request: IncomingMessage,
    readonly body: string,
    readonly response: ServerResponse,
  ) {
    response.on("close", () => (this.isOpen = false));
  }

  /** Whether this deletes the key that an abandoned wait for a lock may have created. */
  get isCleanup(): boolean {
    return this.body.includes('"op":"delete"') && this.body.includes("if_value");
  }

  /** Responds with fields that fit a read, a write and an increment. */
  succeed(more: object = {}): void {
    const fields = { key: "k", value: "v", epoch: 1, version: 1, acks: 1, required: 1, results: [{ value: "1" }] };
    this.response.end(JSON.stringify({ ...fields, ...more }));
  }

  refuse(status: number, fields: object = {}): void {
    this.response.writeHead(status, { "content-type": "application/problem+json" });
    this.response.end(JSON.stringify({ status, detail: "refused", outcome: "not_applied", ...fields }));
  }

  stream(): void {
    this.response.writeHead(200, { "content-type": "text/event-stream" }).write(": hello\nid: 1.1\n\n");
  }

  disconnect(): void {
    this.request.socket.destroy();
  }
}

/** A leader on loopback, whose responses a test decides. */
export class FakeNode implements AsyncDisposable {
  readonly exchanges: Exchange[] = [];
  readonly warnings: Error[] = [];
  status: object = STATUS;
  statusHeaders: Record<string, string> = {};
  connections = 0;
  url = "";
  readonly #server: Server = createServer((request, response) => void this.#serve(request, response).catch(() => {}));
  readonly #clients: Client[] = [];

  private constructor(public respond: (exchange: Exchange) => void) {}

  static async start(respond = (exchange: Exchange): void => exchange.succeed()): Promise<FakeNode> {
    const node = new FakeNode(respond);
    node.#server.keepAliveTimeout = 600_000; // longer than any test, so that only the client ends an idle connection
    node.#server.on("connection", () => node.connections++);
    await once(node.#server.listen(0, "127.0.0.1"), "listening");
    node.url = `http://127.0.0.1:${(node.#server.address() as AddressInfo).port}`;
    return node;
  }

  /** Is closed with the node. */
  client(options: ClientOptions = {}): Client {
    const client = new Client(this.url, { timeout: 60_000, onWarning: (each) => this.warnings.push(each), ...options });
    this.#clients.push(client);
    return client;
  }

  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.respond = (exchange) => exchange.succeed();
    await Promise.all(this.#clients.map((client) => client.close()));
    await this.stop();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const exchange = new Exchange(request, await text(request), response);
    if (request.url === "/v1/status") {
      response.writeHead(200, this.statusHeaders).end(JSON.stringify(this.status));
    } else {
      this.exchanges.push(exchange);
      this.respond(exchange);
    }
  }
}

/** Never responds. */
export function hang(): void {}
