/** Programs that were written for the last release still compile. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as quorate from "quorate";
import { typeErrors } from "../support/compiler.js";

const RELEASED = readFileSync("test/released/api.d.ts", "utf8");
const DECLARATION = /^export (declare class|interface|type) (\w+)/gm;

/** The interfaces that programs create, besides those whose names end in Options. */
const INPUTS = ["Conditions", "Expiry", "FetchResponse", "BodyReader"];

function comparisons(kind: string, name: string): string[] {
  const types = `Released${name}, ${name}`;
  if (kind === "type") {
    return [`InputBreaks<${types}>`];
  }
  if (name.endsWith("Options") || INPUTS.includes(name)) {
    return [`MissingMembers<${types}>`, `InputBreaks<${types}>`];
  }
  const statics = kind === "interface" ? [] : [`ClassBreaks<typeof Released${name}, typeof ${name}>`];
  return [`MissingMembers<${types}>`, `OutputBreaks<${types}>`, ...statics];
}

/**
 * Compares each declaration in a file of its name. The released ones are renamed, so the types that they mention are
 * the current ones, as in a program after an upgrade.
 */
function breaks(released: string): string[] {
  const files: Record<string, string> = {};
  let renamed = released.replace(DECLARATION, "export $1 Released$2");
  for (const [, kind = "", name = ""] of released.matchAll(DECLARATION)) {
    const current = `import { ${name} } from "quorate";\n`;
    renamed += current;
    files[`${name}.ts`] = `${current}
      import type { Released${name} } from "./released.js";
      import type * as compare from "../../test/released/compatibility.js";
      type Result = compare.None<compare.${comparisons(kind, name).join(" | compare.")}>;`;
  }
  return typeErrors({ ...files, "released.d.ts": renamed });
}

test("no released declaration is gone or narrowed", () => {
  assert.deepEqual(breaks(RELEASED), []);
});

// The compiler cannot tell most of the errors apart, because they have the same members.
test("each released class is exported and keeps its superclass", () => {
  const classes: Record<string, { prototype: unknown }> = { ...quorate, Error, Object };
  for (const [, name = "", parent = "Object"] of RELEASED.matchAll(/class (\w+)(?: extends (\w+))?/g)) {
    const inherits = Object.prototype.isPrototypeOf.call(classes[parent]?.prototype, classes[name]?.prototype ?? 0);
    assert.ok(inherits, `${name} extends ${parent}`);
  }
});

test("the comparison notices each way in which a release can have offered more", () => {
  const planted: Record<string, [string, string]> = {
    Gone: ["export type Value", "export type Gone = string;\nexport type Value"],
    Quorum: ['"majority" | "all"', '"majority" | "all" | "none"'],
    ChildrenOptions: ["readonly delimiter?", "readonly separator?"],
    LeaseOptions: ["readonly ttl: number", "readonly ttl?: number"],
    Cache: ["entries():", "removed():"],
    Lock: ["readonly token: number", "readonly token: 1"],
    WatchEvent: ['type: "put"', 'type: "expire" | "put"'],
    Transaction: ["delete(key: string): void", "delete(key: string | symbol): void"],
    BatchResult: ["sum(position: number)", "sum(position: number, last?: symbol)"],
    Client: ["options?: RangeOptions", "options?: RangeOptions & { removed?: true }"],
    Op: ["static get(", "static removed("],
    Revision: ["constructor(epoch: number", "constructor(epoch: number | symbol"],
  };
  const released = Object.values(planted).reduce((text, [from, to]) => text.replace(from, to), RELEASED);

  const broken = breaks(released).map((error) => error.split(".")[0]);

  assert.deepEqual(new Set(broken), new Set(Object.keys(planted)));
});
