import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { STATUS } from "./fake-node.js";

/** A 200 with a node's headers. */
export function rawResponse(body: string, headers = "connection: keep-alive\r\nkeep-alive: timeout=600\r\n"): string {
  return `HTTP/1.1 200 OK\r\n${headers}content-length: ${body.length}\r\n\r\n${body}`;
}

/** A leader on loopback, whose bytes a test writes. Requests must have no body. */
export class RawNode implements AsyncDisposable {
  url = "";
  readonly #sockets: Socket[] = [];
  readonly #server = createServer((socket) => this.#serve(socket));

  private constructor(private readonly respond: (socket: Socket, head: string) => void) {}

  static async start(respond: (socket: Socket, head: string) => void): Promise<RawNode> {
    const node = new RawNode(respond);
    await once(node.#server.listen(0, "127.0.0.1"), "listening");
    node.url = `http://127.0.0.1:${(node.#server.address() as AddressInfo).port}`;
    return node;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#sockets.forEach((socket) => socket.destroy());
    await once(this.#server.close(), "close");
  }

  #serve(socket: Socket): void {
    let rest = "";
    this.#sockets.push(socket);
    socket.on("error", () => {});
    socket.on("data", (bytes) => {
      const heads = (rest + bytes.toString()).split("\r\n\r\n");
      rest = heads.pop() ?? "";
      for (const head of heads) {
        if (head.startsWith("GET /v1/status")) {
          socket.write(rawResponse(JSON.stringify(STATUS)));
        } else if (socket.writable) {
          this.respond(socket, head);
        }
      }
    });
  }
}
