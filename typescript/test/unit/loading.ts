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

for (const condition of ["browser", "node"]) {
  test(`a client can be created with only jsdom's globals, under the export condition ${condition}`, async () => {
    const program = `
      for (const name of ${JSON.stringify(MISSING)}) delete globalThis[name];
      globalThis.document = {};
      const { Client } = require("quorate");
      new Client("http://127.0.0.1:1").close().then(() => console.log("closed"));`;
    const options = ["--no-experimental-require-module", `--conditions=${condition}`, "--input-type=commonjs"];

    const { stdout } = await promisify(execFile)(process.execPath, [...options, "--eval", program]);

    assert.equal(stdout, "closed\n");
  });
}
