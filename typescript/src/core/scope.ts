/** What limits a series of requests. */

import type { CallOptions } from "../options.js";

export interface Scope {
  readonly signal: AbortSignal | undefined;
  /** Applies in addition to the client's timeout. */
  readonly deadline: number;
  /** Requests of a lock, a lease or a watch never queue behind others, and go on while the client is being closed. */
  readonly isBackground: boolean;
}

export function callScope({ signal }: CallOptions): Scope {
  return { signal, deadline: Infinity, isBackground: false };
}

export function backgroundScope(signal: AbortSignal | undefined, deadline = Infinity): Scope {
  return { signal, deadline, isBackground: true };
}
