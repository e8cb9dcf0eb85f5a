import { slug } from "github-slugger";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { defineConfig } from "vitepress";
import { httpReference } from "../src/http-reference.js";
import { brokenLinks } from "../src/link-check.js";
import { ROOT } from "../src/repository.js";
import { definitionAnchors, search } from "../src/search.js";
import { sidebar } from "../src/sidebar.js";
import { copyLinkedFiles, sourceLinks } from "../src/source-links.js";

export default defineConfig({
  title: "Quorate",
  description: "A replicated key-value store over HTTP in which each write chooses its quorum",
  head: [["link", { rel: "icon", href: "data:," }]],
  srcDir: ROOT,
  srcExclude: ["**/target/**", "**/src/test/**", "out/**", "third-party/**", "{python,typescript}/README.md"],
  rewrites: { "docs/site/:page": ":page" },
  outDir: "target/site",
  metaChunk: true,
  // The order of the search index must not depend on timing, or a release would not be reproducible.
  buildConcurrency: 1,
  // The check in buildEnd also covers anchors and files.
  ignoreDeadLinks: true,

  markdown: {
    // As on GitHub, so that the same links and the same text work in both places.
    anchor: { slugify: slug },
    attrs: { disable: true },
    languageAlias: { haproxy: "ini" },
    config: (markdown) => void markdown.use(httpReference).use(definitionAnchors).use(sourceLinks),
  },

  themeConfig: {
    nav: [
      { text: "Learn and teach", link: "/docs/README#learn-and-teach" },
      { text: "Build and operate", link: "/docs/README#build-and-operate" },
      { text: "Internals", link: "/docs/README#internals" },
      { text: "HTTP reference", link: "/http" },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search,
  },

  transformPageData(page) {
    // The tables of these pages need the space of the outline.
    if (/reference\/(errors|metrics)\.md/.test(page.relativePath)) {
      page.frontmatter.aside = false;
    }
  },

  vite: {
    // The pages are outside this folder, so they would not find its libraries.
    resolve: { alias: { vue: dirname(createRequire(import.meta.url).resolve("vue/package.json")) } },
    // The search index is one chunk, which only the first search loads.
    build: { chunkSizeWarningLimit: 3000 },
  },

  buildEnd({ outDir, site }) {
    copyLinkedFiles(outDir);
    const broken = brokenLinks(outDir, site.base);
    if (broken.length > 0) {
      throw new Error(`correct these links:\n${broken.join("\n")}`);
    }
  },
});
