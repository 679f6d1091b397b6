import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path/posix";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const ABSOLUTE = /^(?:[a-z][a-z0-9+.-]*:|\/)/i;

/* Pages of the repository outside the folder docs, by their names on the site. */
const PAGES = {
  "release-notes": "CHANGELOG.md",
  "earlier-builds": "e2e/released/earlier-builds.md",
  contributing: "CONTRIBUTING.md",
  vulnerabilities: "SECURITY.md",
  benchmarks: "tools/bench/README.md",
  "more-benchmarks": "tools/bench/more.md",
  "attachment-benchmarks": "tools/bench/attachments.md",
  "old-document-benchmarks": "tools/bench/old-documents.md",
  "tenant-benchmarks": "tools/bench/tenants.md",
  "word-benchmarks": "tools/bench/word.md",
  deep: "tools/testkit/README.md",
  demo: "web/README.md",
  samples: "samples/README.md",
  ...Object.fromEntries(readdirSync(join(ROOT, "samples"))
    .filter((sample) => existsSync(join(ROOT, "samples", sample, "README.md")))
    .map((sample) => [`sample-${sample}`, `samples/${sample}/README.md`])),
};

/** Returns the routes of these pages. */
export const routes = () => Promise.all(Object.entries(PAGES).map(async ([page, file]) => ({
  params: { page },
  content: await readFile(join(ROOT, file), "utf8"),
})));

export const files = Object.values(PAGES);

/* Returns the link from one page of the site to a file of the repository, or nothing if the site does not have it. */
function linkTo(target, page) {
  const [name] = Object.entries(PAGES).find(([, file]) => file === target) ?? [];
  const path = name ? `${name}.md` : /^docs\/(.*\.(?:md|png))$/.exec(target)?.[1];
  return path && relative(dirname(page), path.replace(/^README\.md$/, "index.md")).replace(/^(?!\.)/, "./");
}

/** A plugin of markdown-it that adapts relative links and images between files of the repository to the site. */
export function repositoryLinks(md) {
  md.core.ruler.push("repository-links", ({ tokens, env }) => {
    const page = env.relativePath ?? "";
    const folder = dirname(PAGES[page.replace(/\.md$/, "")] ?? join("docs", page));
    for (const { children } of tokens) {
      let unlinked = false;
      for (const token of children ?? []) {
        if (token.type === "image" && !folder.startsWith("docs") && !ABSOLUTE.test(token.attrGet("src"))) {
          token.attrSet("src", join("..", folder, token.attrGet("src")));
        }
        if (token.type === "link_open") {
          const [, path, anchor = ""] = /^([^#]*)(#.*)?$/.exec(token.attrGet("href"));
          const relativePath = path !== "" && !ABSOLUTE.test(path);
          const link = relativePath ? linkTo(join(folder, path), page) : path;
          unlinked = link === undefined;
          if (!unlinked) {
            token.attrSet("href", link + anchor);
          }
        }
        // The text of a link to any other file stays, for example that of a source file.
        if (unlinked && token.type.startsWith("link_")) {
          unlinked = token.type === "link_open";
          Object.assign(token, { type: "text", tag: "", nesting: 0, content: "" });
        }
      }
    }
  });
}
