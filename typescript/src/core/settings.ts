/** The checked arguments of a client. */

import { checkedDuration, checkedNumber, checkFunction, checkOptions } from "../arguments.js";
import type { ClientOptions, Fetch, TlsOptions } from "../options.js";
import { detectPlatform, type Platform } from "./platform.js";
import type { Sockets, SocketsFactory } from "./sender.js";
import { ignore } from "./signals.js";
import { Token } from "./token.js";
import { parseNodeUrl } from "./urls.js";

const OPTIONS = [
  "timeout",
  "token",
  "ca",
  "cert",
  "key",
  "fetch",
  "onWarning",
  "onCall",
  "onLeaderChange",
  "maxStreams",
];
const DEFAULT_TIMEOUT_MS = 10_000;
const MAX_CALLS = 64;
// Of a browser's six connections, two stay free of streams, and a renewal waits behind at most four calls.
const MAX_STREAMS_IN_BROWSER = 4;
const MAX_CALLS_IN_BROWSER = 2;

export interface Settings extends Platform, Pick<ClientOptions, "onCall" | "onLeaderChange"> {
  readonly urls: readonly string[];
  readonly timeout: number;
  readonly token: Token;
  /** The application's own. */
  readonly fetch: Fetch | undefined;
  /** Undefined if every request goes through a `fetch`. */
  readonly sockets: Sockets | undefined;
  /** Limits concurrent reads, and concurrent writes. */
  readonly maxCalls: number;
  readonly maxStreams: number;
  /** Never throws. */
  readonly warn: (warning: Error) => void;
}

export function checkedSettings(
  urls: string | URL | readonly (string | URL)[],
  options: ClientOptions,
  createSockets: SocketsFactory | undefined,
): Settings {
  checkOptions(options, OPTIONS);
  const platform = detectPlatform();
  const { fetch, onWarning = printWarning, onCall, onLeaderChange } = options;
  const { maxStreams = platform.isBrowser ? MAX_STREAMS_IN_BROWSER : Infinity } = options;
  checkFunction("fetch", fetch ?? ignore);
  checkFunction("onWarning", onWarning);
  checkFunction("onCall", onCall ?? ignore);
  checkFunction("onLeaderChange", onLeaderChange ?? ignore);
  const nodes = [urls].flat().join(",").split(",").map(checkedUrl);
  const tls = checkedTls(options, nodes);
  // A page that can load Node's modules, as in Electron, keeps the browser's proxies and certificates.
  const sockets = fetch || (platform.isBrowser && !tls) ? undefined : createSockets?.(tls);
  if (tls && !sockets) {
    const reason = fetch ? "cannot be combined with the option fetch" : "need this package's build for Node";
    throw new TypeError(`ca, cert and key ${reason}: omit them, and configure TLS in fetch`);
  }
  return {
    ...platform,
    urls: nodes,
    timeout: checkedDuration("timeout", options.timeout ?? DEFAULT_TIMEOUT_MS),
    token: new Token(options.token ?? ""),
    fetch,
    sockets,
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

function checkedTls({ ca, cert, key }: TlsOptions, urls: readonly string[]): TlsOptions | undefined {
  if (ca === undefined && cert === undefined && key === undefined) {
    return undefined;
  }
  if (!urls.some((url) => url.startsWith("https:"))) {
    throw new TypeError("ca, cert and key have no effect without TLS: give https URLs, or omit these options");
  }
  return { ca, cert, key };
}

function printWarning(warning: Error): void {
  console.warn(`quorate: ${warning.message}`);
}
