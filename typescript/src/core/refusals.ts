/** Turns a response without a result into an error. An UnavailableError means that another attempt may succeed. */

import {
  ConditionFailedError,
  HistoryGoneError,
  ProxyLimitError,
  QuorateError,
  RejectedError,
  UnavailableError,
} from "../errors.js";
import type { Reply } from "./sender.js";
import type { Write } from "./writes.js";

const TRANSIENT = [307, 408, 429, 500, 502, 503, 504];
const PROXY_REFUSALS = [400, 401, 403, 407];
/**
 * For a body, a URL or headers above a limit, so no node has received all of the request. Any other refusal of a proxy,
 * such as a firewall's 403, may replace a node's confirmation.
 */
const SIZE_REFUSALS = [413, 414, 431];
const OUTCOMES: readonly unknown[] = ["not_applied", "unconfirmed", "unknown"];

/** Also tells the write if the response proves that this attempt was not applied. */
export function refusal(url: string, reply: Reply, write: Write | undefined): QuorateError {
  const { status, json: problem } = reply;
  if (!isProblem(reply) || (write && !OUTCOMES.includes(problem.outcome))) {
    if (SIZE_REFUSALS.includes(status)) {
      write?.onNotApplied();
      const advice = "send less at once, or raise the proxy's limit";
      return new ProxyLimitError(`${url}: the request is too large for a proxy (status ${status}): ${advice}`);
    }
    const message = `${url}: ${status ? `status ${status}` : "a redirect"} is not a node's response: check the proxy`;
    return PROXY_REFUSALS.includes(status) ? new RejectedError(message) : new UnavailableError(message);
  }
  if (problem.outcome === "not_applied") {
    write?.onNotApplied();
  }
  const detail = String(problem.detail);
  if (write?.correctKey(problem) || TRANSIENT.includes(status)) {
    return new UnavailableError(`${url}: ${detail}`, { problem });
  }
  if (status === 410) {
    return new HistoryGoneError(detail, { problem });
  }
  return status === 412 ? new ConditionFailedError(detail, { problem }) : new RejectedError(detail, { problem });
}

/** The status of a node's refusal, or 0 for any other failure. */
export function statusOf(error: unknown): number {
  return error instanceof QuorateError ? Number(error.problem.status ?? 0) : 0;
}

/** A gateway or an unknown path also gives 404. */
export function isAbsentKey(error: unknown): error is RejectedError & { problem: { status: 404 } } {
  return error instanceof RejectedError && statusOf(error) === 404 && error.code === "no_such_key";
}

/** Whether the leader has had no capacity for a waiting write. */
export function isQueueFull(error: unknown): boolean {
  return error instanceof QuorateError && statusOf(error) === 429 && error.code !== "too_many_idempotency_keys";
}

/** Whether a node or a proxy has refused the request for its size. */
export function isTooLarge(error: unknown): boolean {
  return error instanceof ProxyLimitError || (error instanceof RejectedError && error.code === "too_large");
}

function isProblem({ status, contentType, json }: Reply): boolean {
  const isError = contentType === "application/problem+json" && status !== 200;
  return isError && json.status === status && typeof json.detail === "string";
}
