import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";

const ORIGIN = "http://site.invalid";
const REFERENCE = /<(\w+)\b[^<>]*?\s(?:href|src)="([^"]*)"/g;
const ANCHOR = /<[^<>]*?\sid="([^"]*)"/g;

/**
 * Lists the references of a built site that lead to no file or no anchor, or that load something from another host.
 *
 * @param base the path under which the site is served, with a slash at both ends
 */
export function brokenLinks(folder: string, base: string): string[] {
  const files = new Map<string, string>();
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    files.set(base + file.replaceAll(sep, "/"), file.endsWith(".html") ? readFileSync(join(folder, file), "utf8") : "");
  }
  const anchors = new Map([...files].map(([path, html]) => [path, [...html.matchAll(ANCHOR)].map(([, id]) => id)]));

  function faultOf(tag: string, url: URL): string | undefined {
    if (url.origin !== ORIGIN) {
      return tag === "a" || url.protocol === "data:" ? undefined : "is loaded from another host";
    }
    const ids = anchors.get(decodeURI(url.pathname).replace(/\/$/, "/index.html"));
    if (ids === undefined) {
      return "does not exist";
    }
    return url.hash === "" || ids.includes(decodeURI(url.hash.slice(1))) ? undefined : "names a missing anchor";
  }

  return [...files].flatMap(([path, html]) =>
    [...html.matchAll(REFERENCE)].flatMap(([, tag = "", reference = ""]) => {
      const fault = faultOf(tag, new URL(reference, ORIGIN + path));
      return fault === undefined ? [] : [`${path}: ${reference} ${fault}`];
    }),
  );
}
