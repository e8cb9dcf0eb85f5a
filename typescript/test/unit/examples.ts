/** The examples in the documentation comments, which editors show. */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import * as quorate from "quorate";
import { typeErrors } from "../support/compiler.js";

/** What an example can use without declaring it. */
const GLOBALS = [
  'declare const client: import("quorate").Client;',
  ...Object.keys(quorate).map((name) => `declare const ${name}: typeof import("quorate").${name};`),
].join("\n");

/** Each example of a source file as a module, whose name has the example's line. */
function examples(file: string, source: string): [string, string][] {
  return Array.from(source.matchAll(/@example.*?(?=@example|\*\/)/gs), ({ 0: tag, index }) => {
    const line = source.slice(0, index).split("\n").length;
    const code = /```ts\n(.*?)```/s.exec(tag)?.[1];
    assert.ok(code, `${file}:${line} has a fenced block of TypeScript`);
    return [`line-${line}-of-${file}`, code.replace(/^ *\*/gm, "")];
  });
}

test("every example compiles, unlike a wrong one", () => {
  const modules = readdirSync("src")
    .filter((file) => file.endsWith(".ts"))
    .flatMap((file) => examples(file, readFileSync(`src/${file}`, "utf8")));
  assert.notEqual(modules.length, 0);
  const wrong = examples("wrong.ts", "/** @example\n * ```ts\n * await client.get(1);\n * ```\n */");

  const errors = typeErrors({ ...Object.fromEntries([...modules, ...wrong]), "globals.d.ts": GLOBALS });

  assert.match(errors.join("\n"), /^line-1-of-wrong\.ts.*$/);
});
