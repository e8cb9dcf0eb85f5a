import { readFile } from "node:fs/promises";
import type { Fetch } from "quorate";

/** A `fetch` that trusts the CAs in a PEM file. */
export async function trusting(file: string): Promise<Fetch> {
  const { Agent, fetch } = await import("undici");
  const dispatcher = new Agent({ connect: { ca: await readFile(file) } });
  return (url, init) => fetch(url, { ...init, dispatcher });
}
