import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { brokenLinks } from "../src/link-check.js";

/** Checks a site under /manual/ whose front page has this content. */
function check(html: string): string[] {
  const site = mkdtempSync(join(tmpdir(), "quorate-site-"));
  try {
    mkdirSync(join(site, "docs"));
    writeFileSync(join(site, "index.html"), html);
    writeFileSync(join(site, "docs/page.html"), '<h2 id="part">Part</h2> <a href="../">Home</a>');
    return brokenLinks(site, "/manual/");
  } finally {
    rmSync(site, { recursive: true });
  }
}

test("links to pages, anchors and other sites pass", () => {
  const links = ["docs/page.html#part", "/manual/docs/page.html", "https://example.org/"];
  assert.deepEqual(check(links.map((link) => `<a href="${link}">link</a>`).join("")), []);
});

for (const [html, fault] of [
  ['<a href="docs/gone.html">', "docs/gone.html does not exist"],
  ['<a href="/docs/page.html">', "/docs/page.html does not exist"],
  ['<a class="link" href="docs/page.html#gone">', "docs/page.html#gone names a missing anchor"],
  ['<img src="gone.svg">', "gone.svg does not exist"],
  ['<script src="//example.org/a.js">', "//example.org/a.js is loaded from another host"],
] as const) {
  test(`the check reports ${html}`, () => {
    assert.deepEqual(check(html), [`/manual/index.html: ${fault}`]);
  });
}
