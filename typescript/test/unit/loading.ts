/** Jest's jsdom lacks many globals of both Node and browsers. Its tests must still be able to import the package. */

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";

const MISSING = [
  "TextEncoder",
  "TextDecoder",
  "fetch",
  "Request",
  "Response",
  "ReadableStream",
  "MessageChannel",
  "setImmediate",
  "structuredClone",
];

// Jest loads the first, or the second if a project sets the export condition "node".
for (const entry of ["./dist/cjs/index.js", "./dist/cjs/node/index.js"]) {
  test(`a client can be created with only jsdom's globals, from ${entry}`, async () => {
    const program = `
      for (const name of ${JSON.stringify(MISSING)}) delete globalThis[name];
      globalThis.document = {};
      const { Client } = require("${entry}");
      new Client("http://127.0.0.1:1").close().then(() => console.log("closed"));`;

    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=commonjs", "--eval", program]);

    assert.equal(stdout, "closed\n");
  });
}

test("a bundler gets ES modules for require, because a bundle in that format cannot require Node's modules", async () => {
  const likeBundler = ["--conditions=module", "--no-experimental-require-module", "--input-type=commonjs"];

  const { stdout } = await promisify(execFile)(process.execPath, [...likeBundler, "-p", "require.resolve('quorate')"]);

  assert.match(stdout, /dist.esm.node.index\.js/);
});
