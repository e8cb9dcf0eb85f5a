/** Chooses the connection for each request of one client to one node. */

import { unsentError } from "../core/network-error.js";
import { Connection, type Owner } from "./connection.js";
import type { Endpoint } from "./endpoint.js";
import type { Exchange } from "./exchange.js";

const MAX_CONNECTIONS_PER_GROUP = 8;
const MAX_DEPTH = 128; // a node stops reading a connection that has this many pending requests
const MAX_SPARES = 8;
const MAX_IDLE = 128; // enough for all concurrent reads and writes of a client behind a proxy

export class Pool implements Owner {
  readonly #endpoint: Endpoint;
  /** The most recently used one is last. Other pools may share this list. */
  readonly #idle: Connection[];
  /** The busy connections that take further requests of their group. */
  readonly #pipelines: Connection[] = [];
  /** The connections that are opening for their requests, the oldest first. */
  readonly #opening = new Set<Connection>();
  /** Those that are still opening after their requests have timed out. */
  readonly #spares = new Set<Connection>();
  #isClosed = false;

  constructor(endpoint: Endpoint, idle: Connection[]) {
    this.#endpoint = endpoint;
    this.#idle = idle;
  }

  send(exchange: Exchange): void {
    const { group } = exchange.request;
    try {
      const connection = group === undefined ? this.#take(exchange.started) : this.#pipeline(group, exchange.started);
      connection.send(exchange);
    } catch (error) {
      exchange.fail(unsentError(error)); // the runtime may refuse to create a socket
    }
  }

  onIdle(connection: Connection): void {
    this.onRetired(connection);
    if (this.#isClosed || this.#idle.length >= MAX_IDLE) {
      connection.close();
    } else {
      this.#idle.push(connection);
    }
  }

  onSpare(connection: Connection): boolean {
    const isKept = !this.#isClosed && this.#spares.size < MAX_SPARES;
    if (isKept) {
      this.#spares.add(connection);
    }
    return isKept;
  }

  /** A spare takes over the requests that have waited longest for a connection. */
  onOpen(connection: Connection): void {
    this.#opening.delete(connection);
    if (this.#spares.has(connection)) {
      this.onIdle(connection);
      const [slower] = this.#opening;
      for (const exchange of slower?.withdraw() ?? []) {
        this.send(exchange);
      }
    }
  }

  onStalled(connection: Connection): void {
    remove(this.#pipelines, connection);
  }

  onRetired(connection: Connection): void {
    this.#opening.delete(connection);
    this.#spares.delete(connection);
    remove(this.#pipelines, connection);
    remove(this.#idle, connection);
  }

  /** Whatever has broken one connection may have dropped the idle ones silently. */
  onLoss(): void {
    for (const connection of this.#idle.splice(0)) {
      connection.close();
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of [...this.#spares, ...this.#idle.filter(({ owner }) => owner === this)]) {
      connection.close();
    }
  }

  /** Fills one connection before the next, so that many requests share each system call. */
  #pipeline(group: string, time: number): Connection {
    const ready = this.#pipelines.find(
      (each) => each.group === group && each.load < MAX_DEPTH && !each.isStalled(time),
    );
    if (ready) {
      return ready;
    }
    const busy = this.#pipelines.filter((each) => each.group === group);
    if (busy.length >= MAX_CONNECTIONS_PER_GROUP) {
      return busy.reduce((best, each) => (each.load < best.load ? each : best));
    }
    const connection = this.#take(time);
    this.#pipelines.push(connection);
    return connection;
  }

  /** Checks the idle limit itself, because no timer runs while the process is suspended. */
  #take(time: number): Connection {
    for (let connection = this.#idle.pop(); connection; connection = this.#idle.pop()) {
      if (time < connection.idleUntil) {
        connection.owner = this;
        return connection;
      }
      connection.close();
    }
    const connection = new Connection(this.#endpoint, this);
    this.#opening.add(connection);
    return connection;
  }
}

function remove(connections: Connection[], connection: Connection): void {
  if (connections.at(-1) === connection) {
    connections.pop(); // the usual case, in which `splice` would allocate
  } else if (connections.includes(connection)) {
    connections.splice(connections.indexOf(connection), 1);
  }
}
