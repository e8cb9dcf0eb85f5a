/** The differences between runtimes that matter to the client. */

interface Globals {
  readonly process?: { readonly pid?: number; readonly versions?: Readonly<Record<string, string | undefined>> };
  readonly Deno?: { unrefTimer(timer: number): void };
}

const globals = globalThis as Globals;

export interface Platform {
  /** A browser hides the content of a redirect, and opens only six HTTP/1.1 connections to a host. */
  readonly isBrowser: boolean;
  /**
   * Whether `fetch` may send a request again by itself if a reused connection breaks. Browsers, Deno and Bun do. Its
   * result then describes only the second attempt. Only Node's `fetch` is known not to.
   */
  readonly mayResend: boolean;
}

export function detectPlatform(): Platform {
  const isBrowser = "document" in globalThis || "importScripts" in globalThis;
  const { node, bun, deno } = globals.process?.versions ?? {};
  return { isBrowser, mayResend: isBrowser || !node || Boolean(bun ?? deno) };
}

/** 0 in a browser. */
export function processId(): number {
  return globals.process?.pid ?? 0;
}

/** Lets the process exit although the timer is pending. */
export function unref(timer: number | { unref(): void }): void {
  if (typeof timer === "object") {
    timer.unref();
  } else {
    globals.Deno?.unrefTimer(timer);
  }
}
