import assert from "node:assert/strict";
import { test } from "node:test";
import { RejectedError } from "quorate";

test("a code is inferred only if the node sends none", () => {
  const cases = [
    [{ status: 404, detail: "this node has no such key" }, "no_such_key"],
    [{ status: 400, detail: "Idempotency-Key: has a space" }, "sequence_unsupported"],
    [{ status: 409, counter: "overflow" }, "overflow"],
    [{ status: 412, queued: true }, "still_queued"],
    [{ status: 412, detail: "there is no such key" }, undefined],
    [{ status: 404, detail: "no route", code: 7 }, undefined],
    [{ status: 404, detail: "nothing at /no such key", code: "not_found" }, "not_found"],
  ] as const;
  for (const [problem, code] of cases) {
    assert.equal(new RejectedError("refused", { problem }).code, code);
  }
});
