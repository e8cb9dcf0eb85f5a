/** Sends requests on the client's own connections. */

import type { SecureContext } from "node:tls";
import type { Request } from "../core/requests.js";
import type { Scope } from "../core/scope.js";
import type { Reply, Sockets } from "../core/sender.js";
import type { TlsOptions } from "../options.js";
import type { Connection } from "./connection.js";
import { Endpoint } from "./endpoint.js";
import { Exchange } from "./exchange.js";
import { GlobalFetch } from "./global-fetch.js";
import { Pool } from "./pool.js";
import { secureContext } from "./tls.js";

/**
 * The idle connections of all clients without TLS options, by URL. A program that creates many clients and closes none
 * would otherwise run out of sockets.
 */
const sharedIdle = new Map<string, Connection[]>();

export class SocketSender implements Sockets {
  readonly mayResend = false;
  readonly #tls: SecureContext | undefined;
  readonly #globalFetch = new GlobalFetch();
  readonly #isTestedRuntime = isTestedRuntime();
  readonly #pools = new Map<string, Pool>();

  constructor(tls: TlsOptions | undefined) {
    this.#tls = tls && secureContext(tls);
  }

  /** `fetch` has no way to take the TLS options. */
  get isUsable(): boolean {
    return this.#tls !== undefined || (this.#isTestedRuntime && !this.#globalFetch.isCustomized);
  }

  send(node: string, request: Request, token: string, timeout: number, scope: Scope): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const pool = this.#pools.get(node) ?? this.#addPool(node);
      pool.send(new Exchange(request, token, timeout, scope, resolve, reject));
    });
  }

  close(): void {
    for (const pool of this.#pools.values()) {
      pool.close();
    }
  }

  #addPool(node: string): Pool {
    const pool = new Pool(new Endpoint(node, this.#tls), this.#tls ? [] : sharedIdleOf(node));
    this.#pools.set(node, pool);
    return pool;
  }
}

/** Deno and Bun emulate Node's sockets, and their earlier versions may do so less faithfully. */
function isTestedRuntime(): boolean {
  const { deno, bun } = process.versions;
  return (!deno || isAtLeast(deno, 2, 8)) && (!bun || isAtLeast(bun, 1, 3));
}

function isAtLeast(version: string, leastMajor: number, leastMinor: number): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > leastMajor || (major === leastMajor && minor >= leastMinor);
}

function sharedIdleOf(node: string): Connection[] {
  const idle = sharedIdle.get(node) ?? [];
  sharedIdle.set(node, idle);
  return idle;
}
