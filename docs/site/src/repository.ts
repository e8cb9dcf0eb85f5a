import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

/** npm runs every script in the site's folder. */
export const ROOT = resolve("../..");

/** Reads a file that is named by its path from the root. */
export function read(path: string): string {
  return readFileSync(join(ROOT, path), "utf8");
}
