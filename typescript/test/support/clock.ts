import type { TestContext } from "node:test";

export const HOUR = 3_600_000;

/** Moves the wall clock until the test ends. The client takes a step forward for a time in which the machine slept. */
export function moveWallClock(t: TestContext, milliseconds: number): void {
  const original = Date.now.bind(Date);
  t.mock.method(Date, "now", () => original() + milliseconds);
}
