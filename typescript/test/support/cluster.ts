/** The real cluster that TypeScriptClientIT starts. */

import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { Client, type ClientOptions } from "quorate";

const { QUORATE_URL = "", QUORATE_TOKEN_FILE } = process.env;

export function connect(options: ClientOptions = {}): Client {
  const token = QUORATE_TOKEN_FILE ? () => readFile(QUORATE_TOKEN_FILE, "utf8") : undefined;
  return new Client(QUORATE_URL, { timeout: 60_000, token, onWarning: () => {}, ...options });
}

/** A key or a prefix that no other test uses. */
export function unique(): string {
  return `typescript/${randomUUID()}/`;
}
