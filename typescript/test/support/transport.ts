import { readFile } from "node:fs/promises";
import type { ClientOptions } from "quorate";

/** Selects `fetch` if the process has the argument --fetch. Either transport trusts the CAs in the PEM file. */
export async function transportOptions(caFile?: string): Promise<ClientOptions> {
  const ca = caFile ? await readFile(caFile) : undefined;
  if (!process.argv.includes("--fetch")) {
    return { ca };
  }
  if (!ca) {
    return { fetch };
  }
  const undici = await import("undici");
  const dispatcher = new undici.Agent({ connect: { ca } });
  return { fetch: (url, init) => undici.fetch(url, { ...init, dispatcher }) };
}
