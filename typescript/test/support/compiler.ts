import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

const SETTINGS = {
  extends: "../../tsconfig.json",
  compilerOptions: { noEmit: true, rootDir: "../..", noUnusedLocals: false, noUnusedParameters: false },
  include: ["."],
  exclude: [],
};

/** Checks files, given by name, that can import the built package. Returns the first line of each error. */
export function typeErrors(files: Readonly<Record<string, string>>): string[] {
  const cwd = mkdtempSync("build/check-");
  try {
    for (const [name, text] of Object.entries({ ...files, "tsconfig.json": JSON.stringify(SETTINGS) })) {
      writeFileSync(join(cwd, name), text);
    }
    const compiler = resolve("node_modules/typescript/bin/tsc");
    const { status, stdout, stderr } = spawnSync(process.execPath, [compiler], { cwd, encoding: "utf8" });
    if (status !== 0 && !stdout) {
      throw new Error(`the compiler failed: ${stderr}`);
    }
    return stdout.match(/^\S.*/gm) ?? [];
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
