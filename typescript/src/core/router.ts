/** Chooses the node that gets a request: the leader, or else a follower that forwards it. */

import { QuorateError, UnavailableError } from "../errors.js";
import { isInterruption } from "./network-error.js";
import { type Nodes, probe, Route } from "./probe.js";
import { REFRESH_MS, Refresher } from "./refresher.js";
import type { Reporter } from "./reporter.js";
import { Search } from "./search.js";
import { ignore } from "./signals.js";
import { DeadlineError, now, within } from "./time.js";
import type { Transport } from "./transport.js";

const DOUBTED_MS = 1000; // the shortest pause between refreshes if callers give up on their responses
const REFRESH_TIMEOUT_MS = 2000; // a request in flight keeps the process alive
const MAX_REPORTED_MS = 20_000; // how long a reported URL gets the token without a check, or without a call
const CONFIRMATION_MS = 1000; // how long the leader has to confirm its role before all nodes are probed
const SEARCH_GRACE_MS = 100; // lets a search time out by itself, because it knows which nodes have failed
const LAGGED_MS = 60_000; // how long a follower that has lagged is the last choice for a watch
export const FOLLOWER_MS = 1000; // how long a read waits for a follower before it turns to the leader

/** A search ends with the last call that waits for it. */
interface SharedSearch {
  readonly controller: AbortController;
  readonly result: Promise<Route>;
  waiters: number;
}

/** The nodes that could serve a watch. */
interface Alternatives {
  /** Those with the fewest watches come first. Those that have lagged come last. */
  readonly others: Route[];
  /** Whether they include every follower that the leader has not lost. */
  readonly isComplete: boolean;
}

/** Refreshes its nodes and routes in the background, from the first route until `close`, also without calls. */
export class Router {
  readonly #transport: Transport;
  readonly #reporter: Reporter;
  readonly #given: Nodes;
  #peers: Nodes = new Map();
  #search: SharedSearch | undefined;
  #route: Route | undefined;
  #routeUntil = -Infinity;
  #routeMaxIdle = Infinity;
  #routeUsed = -Infinity;
  #follower: Route | undefined;
  #followerUntil = -Infinity;
  /** After this time, a read from a follower triggers a refresh. */
  #followerDue = -Infinity;
  /** Whether the next refresh also searches for a follower. */
  #wantsFollower = false;
  /** Of all responses and streams. */
  #newestEpoch = 0;
  readonly #refresher = new Refresher(this);
  /** By URL. */
  readonly #laggedUntil = new Map<string, number>();

  constructor(transport: Transport, reporter: Reporter, given: readonly string[]) {
    this.#transport = transport;
    this.#reporter = reporter;
    this.#given = new Map(given.map((url) => [url, undefined]));
  }

  /** The route that needs no search at this time, if there is one. */
  current(time: number): Route | undefined {
    if (!this.#route || time >= this.#routeUntil || time - this.#routeUsed > this.#routeMaxIdle) {
      return undefined;
    }
    this.#routeUsed = time;
    this.#refresher.runIfOverdue(time);
    return this.#route;
  }

  /** Calls keep their route meanwhile, and also if no node responds: a busy node may still serve them. */
  async refresh(signal: AbortSignal): Promise<void> {
    const old = this.#route;
    const route = await this.#locate(old, now() + CONFIRMATION_MS + REFRESH_TIMEOUT_MS, signal).catch(ignore);
    if (!route) {
      // An idle client gets no other sign that its token was replaced.
      await this.#transport.reloadToken(now() + CONFIRMATION_MS, signal);
    } else if (this.#route === old) {
      // Otherwise, a call has learned something newer.
      this.#adopt(route);
    }
    if (this.#wantsFollower && !signal.aborted) {
      await this.#searchFollower(signal);
    }
  }

  close(): void {
    this.#refresher.stop();
  }

  /** Throws RejectedError if no URL can work with the client's settings, UnavailableError, or the signal's reason. */
  async find(timeout: number, signal: AbortSignal | undefined): Promise<Route> {
    const hasJoined = this.#search !== undefined;
    const search = (this.#search ??= this.#startSearch(now() + timeout));
    search.waiters++;
    try {
      return await within(search.result, now() + timeout + SEARCH_GRACE_MS, signal);
    } catch (error) {
      if (hasJoined && error instanceof QuorateError && isInterruption(error.cause)) {
        throw new UnavailableError(error.message); // it concerns only the caller that has started the search
      }
      throw error instanceof DeadlineError ? new UnavailableError("no node has responded in time") : error;
    } finally {
      if (--search.waiters === 0) {
        this.#search = undefined;
        search.controller.abort();
      }
    }
  }

  /** Returns the follower that has responded first. Waits only for the first search, or to check a reported URL. */
  async findFollower(signal: AbortSignal | undefined): Promise<Route | undefined> {
    if (now() >= this.#followerUntil) {
      this.#follower = undefined;
      this.#followerUntil = now() + REFRESH_MS;
      await this.#searchFollower(signal);
    } else if (now() >= this.#followerDue) {
      this.#wantsFollower = true;
      this.#followerDue = now() + REFRESH_MS;
      this.#refresher.hurry();
      this.#refresher.runIfOverdue(now());
    }
    return this.#follower;
  }

  /** Returns the other nodes that respond and know a leader. */
  async findOthers(known: Route, signal: AbortSignal | undefined): Promise<Alternatives> {
    const search = new Search(this.#transport, FOLLOWER_MS);
    await search.find(this.#nodes(), () => false, signal);
    signal?.throwIfAborted();
    const byId = new Map(search.others.filter((node) => node.leader).map((node) => [node.status.id, node]));
    const leader = search.others.find((node) => node.leads) ?? known;
    const isComplete = leader.followers.every((follower) => "down_ms" in follower || byId.has(follower.id));
    byId.delete(known.status.id);
    const watchers = (node: Route): number => Number(node.status.watchers ?? 0);
    const order = (left: Route, right: Route): number =>
      this.#lagRank(left) - this.#lagRank(right) || watchers(left) - watchers(right);
    return { others: [...byId.values()].sort(order), isComplete };
  }

  /** Returns undefined unless the route's node responds. Never throws. */
  async probeAgain(old: Route, timeout: number, signal: AbortSignal): Promise<Route | undefined> {
    const expected = this.#given.has(old.url) ? undefined : { id: old.status.id, clusterId: old.status.cluster_id };
    const node = await probe(this.#transport, [old.url, expected], timeout, signal);
    return node instanceof Route ? node : undefined;
  }

  /** A live copy is leaving this node, because it is too far behind the leader. */
  onLag(follower: Route): void {
    this.#laggedUntil.set(follower.url, now() + LAGGED_MS);
  }

  hasLagged(node: Route): boolean {
    return this.#lagRank(node) > 0;
  }

  /** A caller has given up on a response. If all do so before their attempts time out, the node may be frozen. */
  doubt(route: Route): void {
    if (this.#route === route) {
      this.#refresher.hurryAfter(DOUBTED_MS);
    }
  }

  /** A response or a stream has shown this epoch. No failure need reveal a new leader, or new members. */
  onEpoch(epoch: number): void {
    if (epoch > this.#newestEpoch) {
      this.#newestEpoch = epoch;
      if (this.#route && this.#route.epoch < epoch) {
        this.#refresher.hurry();
      }
    }
  }

  /** Stops using a route, unless another caller has already replaced it. */
  abandon(route: Route): void {
    if (this.#route === route) {
      this.#route = undefined;
    } else if (this.#follower === route) {
      this.#follower = undefined;
    }
  }

  /** For a stream, whose route may have been refreshed many times. */
  abandonNode(url: string): void {
    if (this.#route?.url === url) {
      this.#route = undefined;
    }
  }

  /** 0 unless the node has lagged recently, and highest for the latest one. */
  #lagRank(node: Route): number {
    const until = this.#laggedUntil.get(node.url) ?? 0;
    return !node.leads && now() < until ? until : 0;
  }

  #nodes(): Nodes {
    return new Map([...this.#peers, ...this.#given]);
  }

  #startSearch(deadline: number): SharedSearch {
    const controller = new AbortController();
    return { controller, result: this.#searchAndAdopt(deadline, controller.signal), waiters: 0 };
  }

  /** An aborted search still adopts a follower: impatient callers might never wait out an unreachable leader. */
  async #searchAndAdopt(deadline: number, signal: AbortSignal): Promise<Route> {
    const old = this.#route;
    this.#route = undefined; // if the search is aborted, the route is gone
    const route = await this.#locate(old, deadline, signal);
    this.#routeUsed = now();
    this.#adopt(route);
    return route;
  }

  async #locate(old: Route | undefined, deadline: number, signal: AbortSignal): Promise<Route> {
    const confirmed = await this.#confirmLeader(old, deadline, signal);
    if (confirmed) {
      return confirmed;
    }
    signal.throwIfAborted();
    const search = new Search(this.#transport, deadline - now());
    return (await search.find(this.#nodes(), (node) => node.leads, signal)) ?? search.fallback();
  }

  #adopt(route: Route): void {
    this.#peers = route.leads ? route.peers() : new Map([...this.#peers, ...route.peers()]);
    this.#routeMaxIdle = this.#lifetimeOf(route);
    this.#routeUntil = now() + this.#routeMaxIdle;
    this.#route = route;
    this.#refresher.start();
    if (route.leads) {
      this.#reporter.onLeader(route);
    }
  }

  async #searchFollower(signal: AbortSignal | undefined): Promise<void> {
    this.#wantsFollower = false;
    this.#followerDue = now() + REFRESH_MS;
    const follows = (node: Route): boolean => node.status.role === "follower" && node.leader !== undefined;
    this.#follower = await new Search(this.#transport, FOLLOWER_MS).find(this.#nodes(), follows, signal);
    this.#followerUntil = now() + this.#lifetimeOf(this.#follower);
    this.#refresher.start();
  }

  /** After this time, a call waits for a search, because another cluster may take over a reported address. */
  #lifetimeOf(route: Route | undefined): number {
    return route && this.#transport.hasToken && !this.#given.has(route.url) ? MAX_REPORTED_MS : Infinity;
  }

  /** Requests the status of the last leader alone, usually on an open connection. */
  async #confirmLeader(old: Route | undefined, deadline: number, signal: AbortSignal): Promise<Route | undefined> {
    if (!old?.leads) {
      return undefined;
    }
    const timeout = Math.min(CONFIRMATION_MS, (deadline - now()) / 2);
    const node = await this.probeAgain(old, timeout, signal);
    return node?.leads && node.status.cluster_id === old.status.cluster_id ? node : undefined;
  }
}
