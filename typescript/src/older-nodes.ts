/** Interprets the responses of nodes before 1.6, which have no codes. No other module matches a node's text. */

const CODES_BY_FLAG = [
  ["no_such_lease", "no_such_lease"],
  ["queued", "still_queued"],
  ["too_many_idempotency_keys", "too_many_idempotency_keys"],
  ["unsupported", "feature_unavailable"],
] as const;

const CODES_BY_TEXT = [
  [400, /^Idempotency-Key:/, "sequence_unsupported"],
  [404, /no such key/, "no_such_key"],
  [404, / was never /, "no_such_write"],
  [503, /watches are open/, "too_many_watches"],
] as const;

/** The code that a later node would have sent, if the problem tells. */
export function inferCode(problem: Readonly<Record<string, unknown>>): string | undefined {
  for (const [flag, code] of CODES_BY_FLAG) {
    if (problem[flag]) {
      return code;
    }
  }
  if (typeof problem.sequence === "string") {
    return `sequence_${problem.sequence}`;
  }
  for (const [status, text, code] of CODES_BY_TEXT) {
    if (problem.status === status && typeof problem.detail === "string" && text.test(problem.detail)) {
      return code;
    }
  }
  return typeof problem.counter === "string" ? problem.counter : undefined;
}

/** The code that a later node would have sent with this comment of a watch. */
export function inferCodeOfComment(comment: string | undefined): string | undefined {
  return comment?.startsWith("held back") ? "held_back" : undefined;
}
