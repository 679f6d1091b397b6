import { defineConfig } from "vitepress";
import { builtFiles } from "./built-files.js";
import { repositoryLinks } from "./repository.js";

const page = (text, link) => ({ text, link: `/${link}` });
const section = (text, items, collapsed) => ({ text, items, collapsed });
/* Written by javadoc, so VitePress must load it like a page of another site. */
const javadoc = { text: "Java API", link: "/api/index.html", target: "_self" };

const sidebar = [
  section("Get started", [
    page("Java", "java"),
    page("JavaScript", "javascript"),
    page("React", "react"),
    page("Choose a data type", "data-types"),
    page("Concepts", "concepts"),
    page("Offline and reconnecting", "offline"),
    page("Viewers and lost access", "permissions"),
    page("Add parts to a schema", "schema-changes"),
    page("Stores on devices", "stores"),
    page("Texts in editors", "editors"),
    page("Tiptap", "editors/tiptap"),
    page("ProseMirror", "editors/prosemirror"),
    page("CodeMirror", "editors/codemirror"),
    page("Quill", "editors/quill"),
    page("Rich text in Java", "editors/java"),
    page("Records and JSON in Java", "values"),
    page("Test without a server", "testing"),
    page("Glossary", "glossary"),
  ]),
  section("Service documents", [
    page("SharedMap", "data/map"),
    page("SharedDirectory", "data/directory"),
    page("SharedCell", "data/cell"),
    page("SharedString", "data/string"),
    page("SharedTree", "data/tree"),
    page("SharedTree in JavaScript", "data/tree-javascript"),
    page("SharedMatrix", "data/matrix"),
    page("SharedCounter", "data/counter"),
    page("OR-map", "data/or-map"),
    page("OR-set", "data/or-set"),
    page("2P-set", "data/two-phase-set"),
    page("G-set", "data/g-set"),
    page("PN-counter", "data/pn-counter"),
    page("G-counter", "data/g-counter"),
    page("Claims", "data/claims"),
    page("ConsensusQueue", "data/queue"),
    page("TaskManager", "data/tasks"),
    page("ConsensusRegisterCollection", "data/registers"),
    page("PactMap", "data/pact-map"),
  ], false),
  section("Local-first documents", [
    page("Texts", "data/text"),
    page("Tables", "data/table"),
    page("Lists", "data/list"),
    page("Signed documents", "data/signed"),
    page("Peer to peer", "peers"),
  ], false),
  section("Backends", [
    page("Spring Boot", "spring-boot"),
    page("Tokens", "tokens"),
    page("Accounts", "accounts"),
    page("Security model", "security"),
    page("Webhooks", "webhooks"),
    page("Embed the service", "in-process"),
    page("Java module path", "module-path"),
    page("Compatibility with Fluid", "fluid"),
    page("Levee's clients", "levee"),
  ], false),
  section("Operate", [
    page("Run the service", "operating/running"),
    page("Storage and backup", "operating/storage"),
    page("PostgreSQL", "operating/postgresql"),
    page("Clusters", "operating/clusters"),
    page("Deployment", "operating/deployment"),
    page("Cloudflare Workers and Deno", "edge"),
    page("Upgrades", "operating/upgrades"),
    page("Troubleshooting", "operating/troubleshooting"),
    page("Web console", "console"),
    page("Monitoring", "monitoring"),
    page("Settings", "settings"),
    page("Limits", "limits"),
    page("Release notes", "release-notes"),
  ], false),
  section("Demo", [page("Embed the demo", "embed-demo"), page("Hooks and parameters", "demo")], true),
  section("Performance", [page("Charts", "performance"), page("All benchmarks", "benchmarks")], true),
  section("Reference", [
    javadoc,
    page("JavaScript API", "javascript-api"),
    page("JavaScript API: full", "javascript-api-full"),
    page("JavaScript API: local-first", "javascript-api-local"),
  ], false),
  section("Specifications", [
    page("Wire format", "specifications/wire"),
    page("SharedTree format", "specifications/tree"),
    page("Presence protocol", "specifications/presence"),
    page("Rich text format", "specifications/rich-text"),
    page("Sync API", "specifications/sync-api"),
    page("Peer protocol", "specifications/peers"),
    page("File format", "specifications/event-file"),
    page("Key-value journals", "specifications/key-value-journal"),
    page("Schemas", "specifications/schemas"),
  ], true),
  section("Internals", [
    page("How it works", "internals"),
    page("Architecture", "architecture"),
    page("Design decisions", "decisions/README"),
    page("Deep tests", "deep"),
    page("Contributing", "contributing"),
  ], true),
];

export default defineConfig({
  title: "Thalweg",
  description: "Real-time collaboration for Java and JavaScript.",
  // The service and the build put the site into the folder docs of the demo page.
  base: "/docs/",
  // GitHub and the site have different names for the first page of a folder.
  rewrites: { "README.md": "index.md" },
  head: [["link", { rel: "icon", href: "/docs/icon.svg", type: "image/svg+xml" }]],
  themeConfig: {
    nav: [page("Get started", "java"), page("Data types", "data-types"), page("Performance", "performance"), javadoc],
    sidebar,
    outline: [2, 3],
    search: { provider: "local" },
  },
  markdown: {
    linkify: false,
    config(md) {
      md.use(repositoryLinks);
      const fence = md.renderer.rules.fence;
      md.renderer.rules.fence = (tokens, index, ...others) => tokens[index].info.trim() === "mermaid"
        ? `<MermaidDiagram source="${encodeURIComponent(tokens[index].content)}" />\n`
        : fence(tokens, index, ...others);
    },
  },
  vite: { plugins: [builtFiles()] },
});
