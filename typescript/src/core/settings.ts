/** The checked arguments of a client. */

import { checkedDuration, checkedNumber, checkFunction, checkOptions } from "../arguments.js";
import type { ClientOptions, Fetch } from "../options.js";
import { detectPlatform, type Platform } from "./platform.js";
import { ignore } from "./signals.js";
import { Token } from "./token.js";
import { parseNodeUrl } from "./urls.js";

const DEFAULT_TIMEOUT_MS = 10_000;
const MAX_CALLS = 64;
// Of a browser's six connections, two stay free of streams, and a renewal waits behind at most four calls.
const MAX_STREAMS_IN_BROWSER = 4;
const MAX_CALLS_IN_BROWSER = 2;

export interface Settings extends Platform, Pick<ClientOptions, "onCall" | "onLeaderChange"> {
  readonly urls: readonly string[];
  readonly timeout: number;
  readonly token: Token;
  readonly fetch: Fetch;
  /** Limits concurrent reads, and concurrent writes. */
  readonly maxCalls: number;
  readonly maxStreams: number;
  /** Never throws. */
  readonly warn: (warning: Error) => void;
}

export function checkedSettings(urls: string | URL | readonly (string | URL)[], options: ClientOptions): Settings {
  checkOptions(options, ["timeout", "token", "fetch", "onWarning", "onCall", "onLeaderChange", "maxStreams"]);
  const platform = detectPlatform();
  const { fetch = globalFetch, onWarning = printWarning, onCall, onLeaderChange } = options;
  const { maxStreams = platform.isBrowser ? MAX_STREAMS_IN_BROWSER : Infinity } = options;
  checkFunction("fetch", fetch);
  checkFunction("onWarning", onWarning);
  checkFunction("onCall", onCall ?? ignore);
  checkFunction("onLeaderChange", onLeaderChange ?? ignore);
  return {
    ...platform,
    urls: [urls].flat().join(",").split(",").map(checkedUrl),
    timeout: checkedDuration("timeout", options.timeout ?? DEFAULT_TIMEOUT_MS),
    token: new Token(options.token ?? ""),
    fetch: async (url, init) => fetch(url, init), // a browser's `fetch` refuses to be called as a method
    maxCalls: platform.isBrowser ? MAX_CALLS_IN_BROWSER : MAX_CALLS,
    maxStreams: checkedNumber("maxStreams", maxStreams, 1),
    warn: (warning) => void (async () => onWarning(warning))().catch(ignore),
    onCall,
    onLeaderChange,
  };
}

function checkedUrl(text: string): string {
  const url = parseNodeUrl(text.trim());
  if (!url) {
    const shown = JSON.stringify(text.replace(/[^/]*@/, "***@"));
    throw new TypeError(`${shown} is not a node's URL: give one such as http://127.0.0.1:8080, without a password`);
  }
  return url;
}

/** Looks `fetch` up for each request, because tracing libraries and tests replace it. */
function globalFetch(url: string, init: RequestInit): Promise<Response> {
  return fetch(url, init);
}

function printWarning(warning: Error): void {
  console.warn(`quorate: ${warning.message}`);
}
