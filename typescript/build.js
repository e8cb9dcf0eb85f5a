// Compiles the package into dist, as ES modules and as CommonJS. Then compiles the tests and examples into build.
import { spawnSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";

/** @param {string[]} options */
function compile(...options) {
  const { status } = spawnSync(process.execPath, ["node_modules/typescript/bin/tsc", ...options], { stdio: "inherit" });
  if (status !== 0) {
    process.exit(status ?? 1);
  }
}

for (const folder of ["dist", "build"]) {
  rmSync(folder, { recursive: true, force: true });
}
compile("--project", "src");
compile("--project", "src", "--module", "commonjs", "--moduleResolution", "bundler", "--outDir", "dist/cjs");
writeFileSync("dist/cjs/package.json", '{ "type": "commonjs" }\n');
compile("--project", ".");
