// The search. A table row that begins with code defines a name, and is a search result of its own.
import GithubSlugger from "github-slugger";
import type { DefaultTheme, MarkdownRenderer } from "vitepress";

const DEFINITION = /<tr id="([^"]+)">\s*<td[^>]*>(.*?)<\/td>(.*?)<\/tr>/gs;

/** Gives each definition an anchor. */
export function definitionAnchors(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("definition-anchors", ({ tokens }) => {
    const anchors = new GithubSlugger();
    tokens.forEach((row, at) => {
      const first = tokens[at + 2]?.children?.[0];
      if (row.type === "tr_open" && tokens[at + 1]?.type === "td_open" && first?.type === "code_inline") {
        row.attrSet("id", anchors.slug(`def-${first.content.replace(/^-+/, "")}`));
      }
    });
  });
}

/** The row of a flag also defines the commands' variables that give the flag its default. */
function definedNames(name: string, meaning: string): string {
  const variables = name.startsWith("<code>--") ? (meaning.match(/QUORATE_[A-Z_]+/g) ?? []) : [];
  return [name.replace(/<[^>]*>/g, ""), ...variables].join(", ");
}

/** VitePress indexes what lies between two headings. So each definition becomes a heading at the end of its section. */
function withDefinitionsAsSections(html: string): string {
  return html
    .split(/(?=<h\d)/)
    .map((section) => {
      const level = Number(/^<h(\d)/.exec(section)?.[1]) + 1;
      const definitions = [...section.matchAll(DEFINITION)].map(
        ([, anchor, name = "", meaning = ""]) =>
          `<h${level}>${definedNames(name, meaning)}<a href="#${anchor}"></a></h${level}>${meaning}`,
      );
      return section.replace(DEFINITION, "") + definitions.join("");
    })
    .join("");
}

// VitePress sends the source of the functions in miniSearch to the browser, so they can use nothing else in this file.
export const search: NonNullable<DefaultTheme.Config["search"]> = {
  provider: "local",
  options: {
    detailedView: false,
    _render: (source, environment, markdown) => withDefinitionsAsSections(markdown.render(source, environment)),
    miniSearch: {
      options: {
        // A name such as --min-free or MAX_WATCHES is found by each of its words, and as a whole. The whole name gets
        // a leading dot, so that a search for its first word does not count as a search for the name.
        tokenize: (text) =>
          (text.match(/[\p{L}\p{N}_-]+/gu) ?? []).flatMap((name) => {
            if (!/[_-]/.test(name)) {
              return [name];
            }
            const words = name.split(/[_-]/).filter(Boolean);
            // A flag of several words is also found without its leading dashes.
            const undashed = name.startsWith("--") && words.length > 1 ? [`.${name.slice(2)}`] : [];
            return [`.${name}`, ...undashed, ...words];
          }),
      },
      searchOptions: {
        combineWith: "AND",
        fuzzy: 0.15,
        boostDocument: (id: string, term, stored) => {
          if (/\/(internals\/|src\/|docker\/README|DESIGN|CONTRIBUTING|CHANGELOG|measuring)/.test(id)) {
            return 0.02;
          }
          if (!id.includes("#def-")) {
            // A section without parents is the beginning of a page.
            return Array.isArray(stored?.titles) && stored.titles.length === 0 ? 3 : 1;
          }
          // A definition comes first for its whole name, and after the sections for any other word.
          const names = String(stored?.title).toLowerCase().split(", ");
          const isExact = names.some((name) => name.split(" ")[0] === term.replace(".", ""));
          const isReference = /\/reference\/(errors|configuration|command-line|metrics)\./.test(id);
          if (isExact && isReference) {
            // TLS_CERT must also win against TLS, which is one of its words.
            const boost = term.startsWith(".") ? 300 : 30;
            // A page defines a common flag before its variants, whose anchors end with a number.
            return /-\d+$/.test(id) ? boost / 3 : boost;
          }
          return isExact && !id.includes("/http.") ? 0.7 : 0.2;
        },
      },
    },
  },
};
