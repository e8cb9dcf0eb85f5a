// The pages link to files and folders of the repository that are no pages. The site gets a copy of each such file.
import { cpSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { MarkdownEnv, MarkdownRenderer } from "vitepress";
import { ROOT } from "./repository.js";

type Token = ReturnType<MarkdownRenderer["parse"]>[number];

/** By their absolute paths. */
const linkedFiles = new Set<string>();

export function sourceLinks(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("source-links", ({ tokens, env }) => {
    const { path, realPath = path } = env as MarkdownEnv;
    for (const inline of tokens.map((block) => block.children ?? [])) {
      inline.forEach((token, at) => {
        const href = token.attrGet("href");
        if (href !== null && !/^#|^\w+:|\.md(#|$)/.test(href)) {
          const end = inline.findIndex((later, index) => index > at && later.type === "link_close");
          rewrite(inline.slice(at, end + 1), path, resolve(dirname(realPath), href));
        }
      });
    }
  });
}

/** Leaves a link to a missing target as it is, for the link check to report. */
function rewrite(link: Token[], page: string, target: string): void {
  const [open, close] = [link.at(0), link.at(-1)];
  const found = statSync(target, { throwIfNoEntry: false });
  if (open === undefined || close === undefined || found === undefined) {
    return;
  }
  if (found.isFile()) {
    linkedFiles.add(target);
    open.attrSet("href", relative(dirname(page), target) + suffixOf(target));
    // With a target, VitePress does not take the file for one of its pages.
    open.attrSet("target", "_self");
  } else {
    // A folder has no page, so its path replaces the link.
    const isNamed = link.some((token) => token.content.includes(`/${basename(target)}`));
    open.type = close.type = "html_inline";
    close.content = isNamed ? "" : ` (<code>${relative(ROOT, target)}/</code> in the repository)`;
  }
}

/** Makes a browser show a source file, instead of downloading it. */
function suffixOf(file: string): string {
  return /\.(html|json|png|svg|txt)$/.test(file) ? "" : ".txt";
}

export function copyLinkedFiles(site: string): void {
  for (const file of linkedFiles) {
    cpSync(file, join(site, relative(ROOT, file) + suffixOf(file)));
  }
}
