/** Requests a node's status, which says whether the node leads and which other nodes exist. */

import { messageOf, type QuorateError, RejectedError, UnavailableError } from "../errors.js";
import { asArray, asInteger, asObject, asString, type Json, optional } from "../json.js";
import { NetworkError } from "./network-error.js";
import { detectPlatform } from "./platform.js";
import { getRequest } from "./requests.js";
import { backgroundScope } from "./scope.js";
import type { Reply } from "./sender.js";
import type { Transport } from "./transport.js";
import { parseNodeUrl } from "./urls.js";

const STATUS = getRequest("/v1/status", {});

/** The node to expect at a URL that another node has reported. */
export interface Identity {
  readonly id: unknown;
  readonly clusterId: unknown;
}

/** Nodes by their URLs. A URL that the application has given has no identity. */
export type Nodes = ReadonlyMap<string, Identity | undefined>;

/** A node that has responded, with its status at that time. */
export class Route {
  readonly url: string;
  readonly status: Json;
  /** Whether the status has passed no proxy. Proxies serve pipelined requests one at a time. */
  readonly isDirect: boolean;
  readonly leads: boolean;
  readonly epoch: number;
  /** The ID of the leader that this node knows. */
  readonly leader: string | undefined;
  readonly followers: readonly Json[];

  /** Throws MalformedError. */
  constructor(url: string, status: Json, isDirect: boolean) {
    this.url = url;
    this.status = status;
    this.isDirect = isDirect;
    this.leads = status.role === "leader" && status.serving !== false;
    this.epoch = optional(status.epoch, asInteger) ?? 0;
    this.leader = optional(status.leader, asString);
    this.followers = optional(status.followers, asArray)?.map(asObject) ?? [];
  }

  /** The other nodes that this one reports. */
  peers(): Nodes {
    const peers = new Map<string, Identity>();
    for (const [reported, id] of this.#reportedUrls()) {
      const url = typeof reported === "string" ? parseNodeUrl(this.#withOwnSecurity(reported)) : undefined;
      if (url) {
        peers.set(url, { id, clusterId: this.status.cluster_id });
      }
    }
    return peers;
  }

  *#reportedUrls(): Generator<[url: unknown, id: unknown]> {
    yield [this.status.leader_url, this.leader];
    // An ID is a host and port, unless the operator has chosen another.
    if (this.leader?.includes(":")) {
      yield [`http://${this.leader}`, this.leader];
    }
    for (const follower of this.followers) {
      yield [follower.advertise_url, follower.id];
      yield [follower.url, follower.id];
    }
  }

  /** A client that uses TLS never falls back to plain HTTP. */
  #withOwnSecurity(url: string): string {
    return this.url.startsWith("https:") ? url.replace(/^http:/i, "https:") : url;
  }
}

/** Never throws. A RejectedError means that no retry can help. */
export async function probe(
  transport: Transport,
  [url, expected]: readonly [string, Identity | undefined],
  timeout: number,
  signal: AbortSignal,
): Promise<Route | QuorateError> {
  const scope = backgroundScope(signal);
  try {
    let reply = await transport.send(url, { ...STATUS, isAnonymous: expected !== undefined }, timeout, scope);
    // Seen from the client, as through a tunnel, a reported URL can lead to another cluster.
    if (expected && transport.hasToken && [200, 401].includes(reply.status)) {
      if (typeof expected.clusterId !== "string" || reply.json.cluster_id !== expected.clusterId) {
        return new RejectedError(`${url} is not known to be a node of this cluster, so it gets no token`);
      }
      if (reply.status === 401) {
        reply = await transport.send(url, STATUS, timeout, scope);
      }
    }
    return interpret(reply, url, expected);
  } catch (error) {
    return unreachable(url, error);
  }
}

function interpret(reply: Reply, url: string, expected: Identity | undefined): Route | QuorateError {
  const { status, json, isDirect } = reply;
  if (status === 200 && "role" in json && "incarnation" in json) {
    const isExpected =
      !expected || (json.id === expected.id && json.cluster_id === (expected.clusterId ?? json.cluster_id));
    return isExpected ? new Route(url, json, isDirect) : new UnavailableError(`${url} belongs to another cluster`);
  }
  const foreign = `status ${status} is not a node's response: check the URL and the proxy`;
  const Failure = [401, 403, 426].includes(status) ? RejectedError : UnavailableError;
  return new Failure(`${url}: ${typeof json.detail === "string" ? json.detail : foreign}`, { problem: json });
}

function unreachable(url: string, error: unknown): QuorateError {
  const cause = error instanceof NetworkError ? error.cause : error;
  if (error instanceof NetworkError && error.kind === "misconfigured") {
    return new RejectedError(`${url}: ${error.message}`, { cause });
  }
  // A browser does not tell a page why a request has failed.
  const origin = detectPlatform().isBrowser ? " with this page's origin in ALLOWED_ORIGINS" : "";
  const advice = `check the URL, and that the node runs${origin}`;
  return new UnavailableError(`cannot reach ${url}: ${messageOf(error)}; ${advice}`, { cause });
}
