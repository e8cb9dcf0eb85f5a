// Derives the sidebar from the manual's two indexes, so that no third list of pages is needed.
import { posix } from "node:path";
import type { DefaultTheme } from "vitepress";
import { read } from "./repository.js";

const INDEX = "docs/README.md";
const DESIGN = "docs/internals/README.md";

export function sidebar(): DefaultTheme.SidebarItem[] {
  const entrances = sections(read(INDEX), "##").map(({ title, text }) => ({
    text: title,
    items: sections(text, "###").map((section) => group(section.title, INDEX, section.text)),
  }));
  entrances.at(-1)?.items.push(...mechanisms());
  return [{ text: "Overview", link: "/README" }, ...entrances];
}

/** One group for each row of the design's table of mechanisms. */
function mechanisms(): DefaultTheme.SidebarItem[] {
  const table = sections(read(DESIGN), "##").find(({ title }) => title === "The mechanisms");
  if (table === undefined) {
    throw new Error(`${DESIGN} lacks the section "The mechanisms", from which the sidebar is derived`);
  }
  return [...table.text.matchAll(/^\| (.+?) \| (\[.+)/gm)].map(([, topic = "", pages = ""]) =>
    group(topic, DESIGN, pages),
  );
}

function sections(markdown: string, level: "##" | "###"): { title: string; text: string }[] {
  return markdown
    .split(`\n${level} `)
    .slice(1)
    .map((text) => ({ title: text.slice(0, text.indexOf("\n")), text }));
}

/** Lists the pages that a part of an index links to, each under its own title. */
function group(title: string, index: string, part: string): DefaultTheme.SidebarItem {
  const links = [...part.matchAll(/]\(([^)#]+\.md)/g)].map(([, link = ""]) => posix.join(posix.dirname(index), link));
  const items = [...new Set(links)].map((page) => ({ text: titleOf(page), link: `/${page}` }));
  return { text: title, collapsed: true, items };
}

function titleOf(page: string): string {
  return /^# (.+)/.exec(read(page))?.[1]?.replaceAll("`", "") ?? page;
}
