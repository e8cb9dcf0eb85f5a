// Formats, lints, type-checks and tests the modules of the nodes' page, which have no package of their own.
// Usage: node page.js [--write | --test]
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

const REPOSITORY = resolve("..");

/** A playground serves both folders as one. */
const SOURCES = [
  "server/node/src/main/resources/io/quorate/http/page",
  "loadgen/src/main/resources/io/quorate/loadgen/play",
];
const TESTS = "server/node/src/test/js";

/** Modules without type annotations. All others are checked, so this list only shrinks. */
const UNCHECKED = [
  "api.js",
  "arrivals.js",
  "cluster.js",
  "dom.js",
  "editor.js",
  "exercises.js",
  "feed.js",
  "guard.js",
  "journey.js",
  "leadership.js",
  "main.js",
  "menu.js",
  "outage.js",
  "play.js",
  "playfeed.js",
  "prediction.js",
  "quorums.js",
  "replay.js",
  "settings.js",
  "zones.js",
];

const modules = [...SOURCES, TESTS].flatMap((folder) =>
  readdirSync(join(REPOSITORY, folder))
    .filter((name) => name.endsWith(".js"))
    .map((name) => `${folder}/${name}`),
);
const checked = modules.filter((file) => !UNCHECKED.includes(basename(file)));

/**
 * @param {string} cwd
 * @param {string[]} args
 */
function run(cwd, ...args) {
  if (spawnSync(process.execPath, args, { cwd, stdio: "inherit" }).status !== 0) {
    process.exitCode = 1;
  }
}

/** @param {"--check" | "--write"} mode */
function format(mode) {
  const style = ["--print-width=120", "--single-quote", "--arrow-parens=avoid"];
  run(REPOSITORY, resolve("node_modules/prettier/bin/prettier.cjs"), mode, "--log-level=warn", ...style, ...checked);
}

/**
 * The tools need their settings beside the modules, and the jars must not contain those. So they work on a copy.
 * @param {string} copy
 */
function copyModules(copy) {
  for (const file of modules) {
    const header = checked.includes(file) ? "" : "// @ts-nocheck\n";
    mkdirSync(dirname(join(copy, file)), { recursive: true });
    writeFileSync(join(copy, file), header + readFileSync(join(REPOSITORY, file), "utf8"));
  }
  const compilerOptions = {
    checkJs: true,
    noEmit: true,
    rootDir: ".",
    rootDirs: SOURCES,
    lib: ["es2023", "dom"],
    types: [],
  };
  const settings = {
    "package.json": { type: "module" },
    "tsconfig.json": { extends: resolve("tsconfig.json"), compilerOptions, include: SOURCES },
    [`${TESTS}/tsconfig.json`]: {
      extends: join(copy, "tsconfig.json"),
      compilerOptions: { types: ["node"] },
      include: ["."],
    },
  };
  for (const [file, json] of Object.entries(settings)) {
    writeFileSync(join(copy, file), JSON.stringify(json));
  }
  symlinkSync(resolve("node_modules"), join(copy, "node_modules"), "junction");
}

/** @param {string} copy */
function lint(copy) {
  format("--check");
  for (const project of [".", TESTS]) {
    run(copy, "node_modules/typescript/bin/tsc", "--project", project);
  }
  // These rules do not see types that are written in JSDoc.
  const allowed = ["typescript/explicit-module-boundary-types", "unicorn/no-empty-file"];
  const rules = ["--config", resolve(".oxlintrc.json"), ...allowed.map((rule) => `--allow=${rule}`)];
  run(copy, "node_modules/oxlint/bin/oxlint", "--type-aware", "--deny-warnings", ...rules, ...checked);
}

if (process.argv.includes("--write")) {
  format("--write");
} else {
  const copy = mkdtempSync(join(tmpdir(), "quorate-page-"));
  try {
    copyModules(copy);
    if (process.argv.includes("--test")) {
      run(copy, "--test", "--test-reporter=spec", ...modules.filter((file) => file.startsWith(TESTS)));
    } else {
      lint(copy);
    }
  } finally {
    rmSync(copy, { recursive: true });
  }
}
