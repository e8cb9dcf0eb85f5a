/** The URLs of nodes, and the encoding of paths and queries. */

import { checkedText } from "../arguments.js";

/** Needs no encoding, and has no segment that is empty or starts with a dot. */
const PLAIN_KEY = /^[\w-][\w.-]*(?:\/[\w-][\w.-]*)*$/;

export type Query = Readonly<Record<string, string | number | undefined>>;

/** Returns the URL without a final slash, or undefined if it is no node's. A proxy may serve the node under a path. */
export function parseNodeUrl(text: string): string | undefined {
  if (!/^https?:\/\/[^/?#@\s]+(\/[^?#\s]*)?$/i.test(text)) {
    return undefined;
  }
  try {
    return new URL(text).href.replace(/\/+$/, "");
  } catch {
    return undefined;
  }
}

/** The URL standard removes the segments `.` and `..`, even if they are percent-encoded. */
export function fitsInPath(key: string): boolean {
  return key !== "." && key !== "..";
}

/** Slashes stay, because Apache refuses %2F, unless `fetch` or a proxy would normalize the path to another key. */
export function keyPath(key: string): string {
  if (PLAIN_KEY.test(key)) {
    return `/v1/kv/${key}`;
  }
  const segments = key.replace(/\/$/, "").split("/");
  const encoded = encodeURIComponent(key);
  const isNormalized = segments.every((segment) => segment !== "" && fitsInPath(segment));
  return `/v1/kv/${isNormalized ? encoded.replaceAll("%2F", "/") : encoded}`;
}

/** Omits parameters that are undefined. */
export function encodeQuery(query: Query): string {
  const parameters: string[] = [];
  for (const name of Object.keys(query)) {
    const value = query[name];
    if (value !== undefined) {
      parameters.push(`${name}=${typeof value === "number" ? value : encodeURIComponent(checkedText(name, value))}`);
    }
  }
  return parameters.join("&");
}
