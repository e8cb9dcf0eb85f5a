// Compiles the package into dist, as ES modules and as CommonJS. Then compiles the tests and examples into build.
// npm passes --prepare when it installs this folder. That compiles only the package, and only if it is out of date.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";

const COMPILER = "node_modules/typescript/bin/tsc";

/** Is written last, so it also marks a complete build. */
const COMMONJS_MANIFEST = "dist/cjs/package.json";

/** @param {string} name */
function installedVersion(name) {
  const manifest = `node_modules/${name}/package.json`;
  return existsSync(manifest) ? JSON.parse(readFileSync(manifest, "utf8")).version : undefined;
}

/** npm does not install the development dependencies of a folder that another project depends on. */
function installMissingTools() {
  const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  if (Object.entries(devDependencies).every(([name, version]) => installedVersion(name) === version)) {
    return;
  }
  // This npm inherits the settings of the one that runs the script, so the flags override those that would break it.
  const here = "--prefix=. --no-global --location=project --no-dry-run --package-lock";
  const command = `npm ci ${here} --include=dev --include=optional --ignore-scripts --no-audit --no-fund`;
  if (spawnSync(command, { shell: true, stdio: ["ignore", "ignore", "inherit"] }).status !== 0) {
    console.error(`quorate: cannot install the build tools: run "npm ci" in ${process.cwd()}`);
    process.exit(1);
  }
}

/** @param {string[]} options */
function compile(...options) {
  const { status } = spawnSync(process.execPath, [COMPILER, ...options], { stdio: "inherit" });
  if (status !== 0) {
    process.exit(status ?? 1);
  }
}

function isUpToDate() {
  if (!existsSync("src")) {
    return true; // an unpacked tarball
  }
  const built = statSync(COMMONJS_MANIFEST, { throwIfNoEntry: false });
  const sources = readdirSync("src", { recursive: true }).map((name) => `src/${name}`);
  const inputs = ["build.js", "package.json", "tsconfig.json", ...sources];
  return built !== undefined && inputs.every((input) => statSync(input).mtimeMs <= built.mtimeMs);
}

function buildPackage() {
  installMissingTools();
  rmSync("dist", { recursive: true, force: true });
  compile("--project", "src/node");
  compile("--project", "src/node", "--module", "commonjs", "--moduleResolution", "bundler", "--outDir", "dist/cjs");
  writeFileSync(COMMONJS_MANIFEST, '{ "type": "commonjs" }\n');
}

if (!process.argv.includes("--prepare")) {
  buildPackage();
  rmSync("build", { recursive: true, force: true });
  compile("--project", "src"); // only checks that the portable part needs nothing of Node
  compile("--project", ".");
} else if (!isUpToDate()) {
  buildPackage();
}
