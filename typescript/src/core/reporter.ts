/** Tells the application's listeners about requests and leaders. */

import { ConditionFailedError, messageOf, NotAppliedError, QuorateError, UnavailableError } from "../errors.js";
import type { CallKind, CallOutcome, CallReport } from "../reports.js";
import { type Item, needsRevision } from "./item.js";
import { isInterruption } from "./network-error.js";
import type { Route } from "./probe.js";
import { isAbsentKey } from "./refusals.js";
import type { Request } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";

const KINDS_OF_ITEMS: Partial<Record<Item["op"], CallKind>> = { put: "put", delete: "delete", add: "increment" };
const KINDS_OF_PATHS = [
  { path: "/v1/batch", kind: "batch" },
  { path: "/v1/status", kind: "status" },
  { path: "/v1/watch", kind: "watch" },
] as const;

interface ObservedCall {
  readonly kind: CallKind;
  readonly attempts: number;
  readonly scope: Scope;
}

type Ending = Pick<CallReport, "outcome" | "error">;

const SUCCESS: Ending = { outcome: "success", error: undefined };

export class Reporter {
  readonly #settings: Settings;
  /** Of the last leader that the client has found. */
  #epoch: number | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Runs a call, and reports it before the caller gets its result. */
  observe<T>(call: ObservedCall, run: () => Promise<T>): Promise<T> {
    return this.#settings.onCall ? this.#runAndReport(call, run) : run();
  }

  onLeader({ url, epoch }: Route): void {
    const last = this.#epoch;
    this.#epoch = epoch;
    if (last !== undefined && last !== epoch) {
      this.#tell("onLeaderChange", this.#settings.onLeaderChange, { url, epoch });
    }
  }

  async #runAndReport<T>(call: ObservedCall, run: () => Promise<T>): Promise<T> {
    const [start, started] = [new Date(), now()];
    let ending = SUCCESS;
    try {
      return await run();
    } catch (error) {
      ending = endingOf(error, call.scope.signal);
      throw error;
    } finally {
      const report = { kind: call.kind, ...ending, start, duration: now() - started, attempts: call.attempts };
      this.#tell("onCall", this.#settings.onCall, report);
    }
  }

  /** Neither throws nor leaves a rejection unhandled, whatever the listener does. */
  #tell<T>(name: string, listener: ((argument: T) => unknown) | undefined, argument: T): void {
    new Promise((resolve) => resolve(listener?.(argument))).catch((cause: unknown) => {
      this.#settings.warn(new QuorateError(`${name} has failed: ${messageOf(cause)}`, { cause }));
    });
  }
}

/** `items` are those of a write, and empty for a read. */
export function kindOf(request: Request, items: readonly Item[], scope: Scope): CallKind {
  if (request.path === "/v1/kv") {
    return request.method === "GET" ? "list" : "deletePrefix";
  }
  if (request.hold) {
    return "lock";
  }
  const [item] = items;
  if (!item || items.length > 1) {
    return KINDS_OF_PATHS.find(({ path }) => path === request.path)?.kind ?? "get";
  }
  if (scope.isBackground && item.op === "put" && needsRevision(item)) {
    return "renewal";
  }
  return KINDS_OF_ITEMS[item.op] ?? "batch";
}

function endingOf(error: unknown, signal: AbortSignal | undefined): Ending {
  // Checked first, because a signal's reason may be the error of another call.
  if ((signal?.aborted && error === signal.reason) || isInterruption(error)) {
    return { outcome: "aborted", error: undefined };
  }
  if (isAbsentKey(error)) {
    return SUCCESS;
  }
  return { outcome: outcomeOf(error), error: error instanceof QuorateError ? error : undefined };
}

function outcomeOf(error: unknown): CallOutcome {
  if (error instanceof ConditionFailedError) {
    return "conditionFailed";
  }
  if (error instanceof UnavailableError) {
    return "unavailable";
  }
  return error instanceof NotAppliedError ? "rejected" : "unknown";
}
