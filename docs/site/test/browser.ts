// Uses the built site in Chromium.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after, afterEach, test } from "node:test";
import { chromium } from "playwright-core";
import { preview } from "vite";

function findBrowser(): string {
  const onPath = ["chromium", "chromium-browser", "google-chrome"].flatMap((name) =>
    (process.env.PATH ?? "").split(delimiter).map((folder) => join(folder, name)),
  );
  const found = [process.env.CHROME_BIN ?? "", ...onPath].find((program) => existsSync(program));
  assert.ok(found, "found no browser: install chromium, or name one in CHROME_BIN");
  return found;
}

const browser = await chromium.launch({
  executablePath: findBrowser(),
  // Chromium's sandbox does not start as root.
  chromiumSandbox: process.getuid?.() !== 0,
});
const server = await preview({
  appType: "mpa",
  build: { outDir: "target/site" },
  preview: { host: "127.0.0.1", port: Number(process.env.SITE_PORT ?? 0) },
});
const site = server.resolvedUrls?.local[0] ?? assert.fail("the server has no URL");
const page = await browser.newPage({ baseURL: site });

const faults: string[] = [];
page.on("pageerror", (error) => faults.push(error.message));
page.on("response", (response) => response.status() >= 400 && faults.push(`${response.url()} is missing`));
await page.route(
  (url) => !url.href.startsWith(site),
  (route) => {
    faults.push(`${route.request().url()} is on another host`);
    return route.abort();
  },
);

afterEach(() => assert.deepEqual(faults.splice(0), []));
after(() => Promise.all([browser.close(), server.close()]));

/** Returns the links of the results, best first. */
async function search(query: string): Promise<string[]> {
  await page.goto("/");
  await page.evaluate(() => sessionStorage.clear());
  await page.reload({ waitUntil: "networkidle" });
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill(query);
  const results = page.locator("a.result");
  await results.first().waitFor();
  return results.evaluateAll((links) => links.map((link) => link.getAttribute("href") ?? ""));
}

for (const [name, reference] of [
  ["queue_timeout", "errors"],
  ["DATA_DIR", "configuration"],
  ["--fail-over", "command-line"],
  ["quorate_store_bytes", "metrics"],
] as const) {
  test(`a search for ${name} leads to its definition`, async () => {
    await search(name);
    await page.keyboard.press("Enter");
    await page.waitForURL(`/docs/reference/${reference}.html#*`);

    assert.match(await page.locator(new URL(page.url()).hash).innerText(), new RegExp(`^${name}\\s`));
  });
}

for (const [name, anchor] of [
  ["--url", "def-url-url"],
  ["QUORATE_URL", "def-url-url"],
  ["QUORATE_TOKEN", "def-token-file-file"],
] as const) {
  test(`a search for ${name} leads to the common flags`, async () => {
    assert.equal((await search(name))[0], `/docs/reference/command-line.html#${anchor}`);
  });
}

test("a flag is found without its leading dashes", async () => {
  assert.match((await search("min-free")).join(), /command-line\.html#def-min-free/);
});

test("pages for users rank above the internals, which are found too", async () => {
  assert.doesNotMatch((await search("snapshot")).slice(0, 3).join(), /internals/);
  assert.match((await search("mutants")).join(), /internals/);
});

test("the HTTP reference describes a route", async () => {
  await page.goto("/http.html");

  assert.match(await page.locator("#put-v1kvkey ~ table").first().innerText(), /^w\s+query\s+string\s+How many/m);
});

for (const report of ["closed loop", "open loop"]) {
  test(`the report of the ${report} opens from its link`, async () => {
    await page.goto("/charts/published/README.html", { waitUntil: "networkidle" });
    await page.getByRole("link", { name: report }).click();
    await page.waitForURL("**/report.html");

    assert.ok((await page.locator("svg, img").count()) > 0);
  });
}

test("pages fit a phone, and follow its dark theme", async () => {
  await page.setViewportSize({ width: 375, height: 700 });
  await page.emulateMedia({ colorScheme: "dark" });
  for (const path of ["/", "/README.html", "/docs/reference/api.html", "/docs/reference/errors.html", "/http.html"]) {
    await page.goto(path);

    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375, path);
    assert.equal(await page.locator("html.dark").count(), 1, path);
  }
});
