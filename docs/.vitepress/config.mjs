import { defineConfig } from "vitepress";
import { accessibleTheme } from "./accessibility.ts";
import { builtFiles } from "./built-files.js";
import { withDeclarations } from "./declarations.ts";
import { repositoryLinks } from "./repository.js";

const page = (text, link) => ({ text, link: `/${link}` });
const section = (text, items, collapsed) => ({ text, items, collapsed });
/* Written by javadoc, so VitePress must load it like a page of another site. */
const javadoc = { text: "Java API", link: "/api/index.html", target: "_self" };
/* The page in whose folder this site is. */
const demo = { text: "Demo", link: "/../", target: "_self" };

const sidebar = [
  section("Your first application", [
    page("1. Install", "install"),
    page("2. Create the backend", "tutorial"),
    page("3. Add a form", "tutorial/form"),
    page("4. Add a text", "tutorial/text"),
    page("5. Add a review", "tutorial/review"),
    page("6. Add a login", "tutorial/login"),
    page("7. Add roles", "tutorial/roles"),
    page("8. Check and read edits", "tutorial/rules"),
    page("9. Deploy the application", "tutorial/deploy"),
    page("10. Add a field", "tutorial/field"),
  ], false),
  section("Guides", [
    section("Basics", [
      page("Concepts", "concepts"),
      page("Known faults", "known-faults"),
      page("Spring Boot", "spring-boot"),
      page("Share an edit page", "shared-page"),
      page("An inbox and new rows", "inbox-and-new-rows"),
      page("Single-page applications", "single-page-applications"),
      page("Child rows, hooks and jobs", "existing-application"),
      page("An existing text column", "linked-texts"),
      page("Change a linked record", "change-linked-records"),
      page("Java", "java"),
      page("Write a page in Java", "java-page"),
      page("Kotlin", "kotlin"),
      page("JavaScript", "javascript"),
      page("React", "react"),
      page("Vue and Angular", "vue-and-angular"),
      page("Pages without npm", "webjar"),
    ], true),
    section("Data structures", [
      page("SharedTree", "data/tree"),
      page("SharedTree in JavaScript", "data/tree-javascript"),
      page("Hierarchies", "data/hierarchy"),
      page("SharedString", "data/string"),
      page("Maps", "data/maps"),
      page("SharedMatrix", "data/matrix"),
      page("Counters and sets", "data/counters-and-sets"),
      page("Coordination", "data/coordination"),
    ], true),
    section("Pages", [
      page("Forms", "forms"),
      page("Ready-made elements", "elements"),
      page("Build a board", "board"),
      page("AG Grid", "ag-grid"),
      page("An application with many documents", "many-documents"),
      page("Work offline", "offline"),
      page("Attachments", "attachments"),
      page("Presence and signals", "presence"),
      page("Undo", "undo"),
      page("Rejected edits and permissions", "rejected-edits"),
    ], true),
    section("Text editors", [
      page("Tiptap", "editors/tiptap"),
      page("Clauses, references and notes", "editors/clauses"),
      page("ProseMirror, CodeMirror, Quill", "editors"),
      page("Rich text in Java", "editors/java"),
      page("Coming from Yjs", "editors/yjs"),
    ], true),
    section("Reviews", [
      page("Comments", "comments"),
      page("Suggestions", "suggestions"),
      page("Internal notes", "internal-notes"),
      page("Word files", "word"),
      page("AI agents", "agents"),
      page("Login of MCP clients", "mcp-login"),
      page("History", "history"),
    ], true),
    section("Backends", [
      page("Rules", "rules"),
      page("Drafts", "drafts"),
      page("Manage documents", "managing"),
      page("Several customers", "tenants"),
      page("Withhold and erase history", "erasure"),
      page("Records and JSON in Java", "values"),
      page("One schema for Java and TypeScript", "typescript-schema"),
      page("Release a new version", "schema-changes"),
      page("Test without a server", "testing"),
      page("Test two clients with Playwright", "playwright"),
    ], true),
    section("Without Spring", [
      page("Embed the service", "in-process"),
      page("Tokens", "tokens"),
      page("Webhooks", "webhooks"),
      page("Accounts", "accounts"),
    ], true),
    section("Without a Java service", [
      page("Local-first documents", "local-first"),
      page("Local-first texts", "data/text"),
      page("Local-first tables", "data/table"),
      page("Local-first lists", "data/list"),
      page("Signed documents", "data/signed"),
      page("Peer to peer", "peers"),
      page("Cloudflare Workers and Deno", "edge"),
      page("Replication between nodes", "replication"),
      page("CRDTs", "replication/crdts"),
      page("Key-value store", "replication/key-value-store"),
      page("Event sourcing", "replication/event-sourcing"),
      page("Replica logs", "replication/replica-logs"),
    ], true),
  ]),
  section("Operate the service", [
    section("Set up", [
      page("Security model", "security"),
      page("Run the service", "operating/running"),
      page("Deployment", "operating/deployment"),
      page("PostgreSQL", "operating/postgresql"),
      page("Object storage", "operating/object-storage"),
      page("Clusters", "operating/clusters"),
      page("Settings", "settings"),
      page("Limits of the service", "limits"),
      page("Quotas", "quotas"),
    ], true),
    section("Maintain", [
      page("Storage and backup", "operating/storage"),
      page("Upgrades", "operating/upgrades"),
      page("Web console", "console"),
      page("Monitoring", "monitoring"),
      page("Troubleshooting", "operating/troubleshooting"),
    ], true),
  ]),
  section("Reference", [
    section("APIs", [
      page("Versions and platforms", "versions"),
      javadoc,
      page("JavaScript API", "javascript-api"),
      page("JavaScript API: app, full", "javascript-api-full"),
      page("JavaScript API: local-first", "javascript-api-local"),
      page("JavaScript API: integrations", "javascript-api-integrations"),
      page("Embed the demo", "embed-demo"),
    ], true),
    section("Details of the guides", [
      page("Clients", "reference/clients"),
      page("Java pages", "reference/java-pages"),
      page("Spring Boot", "reference/spring-boot"),
      page("Forms", "reference/forms"),
      page("Linked rows", "reference/linked-rows"),
      page("Restores of linked rows", "reference/linked-restores"),
      page("SharedTree", "reference/tree"),
      page("Offline work", "reference/offline"),
      page("Rejections", "reference/rejected-edits"),
      page("Rules", "reference/rules"),
      page("History", "reference/document-history"),
      page("Editors", "reference/editors"),
      page("Bindings for other editors", "reference/bindings"),
      page("Elements", "reference/elements"),
      page("The document element", "reference/document-element"),
      page("Comments", "reference/comments"),
      page("Rich text in Java", "reference/rich-text"),
      page("Word files", "reference/word"),
      page("AI agents", "reference/agents"),
      page("The service", "reference/service"),
      page("Embedded service", "reference/embedded"),
      page("Erasure", "reference/erasure"),
      page("Tokens and revocation", "reference/access"),
      page("Accounts", "reference/accounts"),
      page("Local-first documents", "reference/local-first-documents"),
    ], true),
    section("About Thalweg", [
      page("Release notes", "release-notes"),
      page("Glossary", "glossary"),
      page("Performance", "performance"),
      page("Compatibility with Fluid", "fluid"),
      page("Levee and watershed", "levee"),
    ], true),
  ]),
  section("Internals", [
    page("Architecture", "architecture"),
    page("Design decisions", "decisions"),
    page("Rare and minor faults", "specifications/rare-faults"),
    section("Specifications", [
      page("Wire format", "specifications/wire"),
      page("SharedTree format", "specifications/tree"),
      page("Presence protocol", "specifications/presence"),
      page("Rich text format", "specifications/rich-text"),
      page("Format of clause numbers", "specifications/numbering"),
      page("Word files", "specifications/word-files"),
      page("Format of comments", "specifications/comments"),
      page("Format of suggestions", "specifications/suggestions"),
      page("Undo and restores", "specifications/undo"),
      page("Late edits", "specifications/late-edits"),
      page("Checks of suggestions", "specifications/suggestion-checks"),
      page("Formats of the history", "specifications/history"),
      page("Merges of drafts", "specifications/drafts"),
      page("Sync API", "specifications/sync-api"),
      page("Peer protocol", "specifications/peers"),
      page("File format", "specifications/event-file"),
      page("Storage formats", "specifications/storage"),
      page("Key-value journals", "specifications/key-value-journal"),
      page("Journals and messages of the key-value store", "specifications/key-value-store"),
      page("Journals and messages of entities", "specifications/entities"),
      page("Linked documents", "specifications/linked-documents"),
      page("Table and routes of the inbox", "specifications/inbox"),
      page("Schemas", "specifications/schemas"),
    ], true),
  ]),
];

// The service and the build put the site into the folder docs of the demo page. docs/build passes the path of that page.
const base = `${process.env.THALWEG_DEMO_PATH ?? ""}/docs/`;

export default defineConfig({
  title: "Thalweg",
  description: "Real-time collaboration for Java and JavaScript.",
  base,
  // GitHub and the site have different names for the first page of a folder.
  rewrites: { "README.md": "index.md" },
  head: [["link", { rel: "icon", href: `${base}icon.svg`, type: "image/svg+xml" }]],
  themeConfig: {
    nav: [demo, page("Tutorial", "tutorial"), page("Operate", "operating/running"), page("Performance", "performance"), javadoc],
    sidebar,
    outline: [2, 3],
    search: { provider: "local" },
  },
  markdown: {
    linkify: false,
    theme: { light: "github-light-high-contrast", dark: "github-dark-high-contrast" },
    config(md) {
      md.use(repositoryLinks);
      md.core.ruler.before("normalize", "declarations", (state) => {
        state.src = withDeclarations(state.src);
      });
      // Indented code gets the box of fenced code.
      md.core.ruler.push("indented-code", ({ tokens }) => {
        for (const token of tokens.filter(({ type }) => type === "code_block")) {
          Object.assign(token, { type: "fence", info: "text", markup: "```" });
        }
      });
      // Vue would evaluate "{{" in inline code.
      md.core.ruler.push("literal-code", ({ tokens }) => {
        tokens.flatMap(({ children }) => children ?? []).filter(({ type, content }) => type === "code_inline" && content.includes("{{"))
          .forEach((token) => token.attrSet("v-pre", ""));
      });
      const fence = md.renderer.rules.fence;
      md.renderer.rules.fence = (tokens, index, ...others) => tokens[index].info.trim() === "mermaid"
        ? `<MermaidDiagram source="${encodeURIComponent(tokens[index].content)}" />\n`
        : fence(tokens, index, ...others);
    },
  },
  vite: { plugins: [accessibleTheme, builtFiles()] },
});
