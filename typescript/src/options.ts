/** The options of the client and its calls. Durations are milliseconds. */

import type { CallReport, LeaderChange } from "./reports.js";
import type { Revision, Value } from "./values.js";

/** How many followers must acknowledge a write. */
export type Quorum = number | "auto" | "majority" | "all";

/**
 * The part of the standard `fetch` that the client uses, so that the `fetch` of a library fits too. It must pass on all
 * of `init`, and must not retry.
 */
export type Fetch = (url: string, init: FetchInit) => Promise<FetchResponse>;

export interface FetchInit {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: Uint8Array<ArrayBuffer> | string | null;
  readonly redirect: "manual";
  readonly cache?: "no-store";
  readonly keepalive?: false;
  readonly signal: AbortSignal;
}

export interface FetchResponse {
  readonly status: number;
  readonly headers: { get(name: string): string | null };
  readonly body: { getReader(): BodyReader } | null;
}

export interface BodyReader {
  read(): Promise<{ readonly value?: Uint8Array | undefined }>;
  cancel(): Promise<void>;
}

/** The content of a PEM file. */
export type Pem = string | Uint8Array;

/** For Node, Deno and Bun. With any of these, the client never uses `fetch`. */
export interface TlsOptions {
  /** The certificates of the CAs to trust, in place of the runtime's. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** A client certificate, followed by any intermediate ones. */
  readonly cert?: Pem | undefined;
  /** The unencrypted private key of `cert`. */
  readonly key?: Pem | undefined;
}

export interface ClientOptions extends TlsOptions {
  /** How long each request is retried. Default: 10,000. */
  readonly timeout?: number | undefined;
  /** The token for a secured cluster. A function is called before the first request, and again after a 401. */
  readonly token?: string | (() => string | Promise<string>) | undefined;
  /** Sends every request, as for a proxy or for tracing. That is much slower than the client's own connections. */
  readonly fetch?: Fetch | undefined;
  /** Gets the failures that no call can throw, such as the loss of a lock. Default: `console.warn`. */
  readonly onWarning?: ((warning: Error) => void) | undefined;
  /**
   * Gets a report of each request that has ended, in the async context of its caller. A call that makes several, such
   * as `update`, reports each. The result is not awaited, and an error goes to `onWarning`.
   */
  readonly onCall?: ((report: CallReport) => unknown) | undefined;
  /** Is called when the client finds a leader in another epoch than the last one. An error goes to `onWarning`. */
  readonly onLeaderChange?: ((leader: LeaderChange) => unknown) | undefined;
  /** How many watches, caches and waits for locks may be open. Default: 4 in a browser, and no limit elsewhere. */
  readonly maxStreams?: number | undefined;
}

export interface CallOptions {
  /** Ends the call, which then throws the signal's reason. A write that is in doubt throws UnknownOutcomeError. */
  readonly signal?: AbortSignal | undefined;
}

export interface WriteOptions extends CallOptions {
  /** Default: the cluster's. */
  readonly w?: Quorum | undefined;
}

/** `ifMatch` and `ifValue` must not be undefined: `ifMatch: entry?.revision` would drop the condition. */
export interface Conditions {
  /** The key must have this revision; with "*", any. */
  readonly ifMatch?: Revision | string;
  /** The key must not exist. */
  readonly ifAbsent?: boolean | undefined;
  /** The key must have this value. */
  readonly ifValue?: Value;
}

export interface RangeOptions extends CallOptions {
  /** The key after which to start. */
  readonly after?: string | undefined;
  /** Only keys below this one are included. */
  readonly end?: string | undefined;
}

export interface ListOptions extends RangeOptions {
  /** Whether to go in descending order. */
  readonly reverse?: boolean | undefined;
  /** The most entries to return. */
  readonly limit?: number | undefined;
  /** With false, each value is empty. */
  readonly values?: boolean | undefined;
  /** A revision that the node must have first. */
  readonly minVersion?: Revision | string | undefined;
}

export interface ChildrenOptions extends CallOptions {
  /** What separates the levels. Default: "/". */
  readonly delimiter?: string | undefined;
}

export interface WatchOptions extends CallOptions {
  /** The revision after which to start. Default: now. */
  readonly after?: Revision | string | undefined;
}

export interface LeaseOptions extends WriteOptions {
  /** How long the lease outlives its last renewal: at least 1,000. */
  readonly ttl: number;
  /** How much longer the lease may live through an outage of the cluster. */
  readonly grace?: number | undefined;
}

export interface CampaignOptions extends WriteOptions {
  /** How long the lock outlives its last renewal: at least 1,000, and well above a failover. */
  readonly ttl: number;
  /** Text to publish while the lock is held, which `holder` returns. */
  readonly value?: string | undefined;
}

export interface LockOptions extends CampaignOptions {
  /** How long to wait for other holders. 0 tries once. Default: no limit. */
  readonly wait?: number | undefined;
}

/** The options of a listing that also apply to the local entries of a cache. */
export type CacheListOptions = Pick<ListOptions, "after" | "end" | "reverse" | "limit">;
