/** The package as Node, Deno and Bun load it. The API is the same, but the client can open its own connections. */

import { brand } from "../brand.js";
import { Client as PortableClient } from "../client.js";
import type { SocketsFactory } from "../core/sender.js";
import { SocketSender } from "./sockets.js";

export * from "../index.js";

export class Client extends PortableClient {
  static {
    brand(this, "Client");
  }

  /** @internal */
  protected static override readonly createSockets: SocketsFactory = (tls) => new SocketSender(tls);
}
