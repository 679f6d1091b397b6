import { defineConfig } from "vitepress";
import { builtFiles } from "./built-files.js";
import { repositoryLinks } from "./repository.js";

const page = (text, link) => ({ text, link: `/${link}` });
const section = (text, items, collapsed) => ({ text, items, collapsed });
/* Written by javadoc, so VitePress must load it like a page of another site. */
const javadoc = { text: "Java API", link: "/api/index.html", target: "_self" };

const sidebar = [
  section("Get started", [
    page("Tutorial", "tutorial"),
    page("Concepts", "concepts"),
    page("Spring Boot", "spring-boot"),
    page("Java", "java"),
    page("JavaScript", "javascript"),
    page("React", "react"),
    page("Choose a data type", "data-types"),
  ]),
  section("Build an application", [
    page("Offline and reconnecting", "offline"),
    page("Stores on devices", "stores"),
    page("Viewers and lost access", "permissions"),
    page("Add parts to a schema", "schema-changes"),
    page("Records and JSON in Java", "values"),
    page("Test without a server", "testing"),
  ], false),
  section("Text editors", [
    page("Tiptap", "editors/tiptap"),
    page("ProseMirror", "editors/prosemirror"),
    page("CodeMirror", "editors/codemirror"),
    page("Quill", "editors/quill"),
    page("Options and own bindings", "editors"),
    page("Rich text in Java", "editors/java"),
  ], false),
  section("Backends", [
    page("Embed the service", "in-process"),
    page("Tokens", "tokens"),
    page("Webhooks", "webhooks"),
    page("Accounts", "accounts"),
    page("Security model", "security"),
    page("Java module path", "module-path"),
  ], false),
  section("Data structures", [
    page("SharedTree", "data/tree"),
    page("SharedTree in JavaScript", "data/tree-javascript"),
    page("SharedString", "data/string"),
    page("SharedMap", "data/map"),
    page("SharedMatrix", "data/matrix"),
    page("SharedCounter", "data/counter"),
  ], false),
  section("More data structures", [
    page("SharedDirectory", "data/directory"),
    page("SharedCell", "data/cell"),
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
  ], true),
  section("Local-first documents", [
    page("Texts", "data/text"),
    page("Tables", "data/table"),
    page("Lists", "data/list"),
    page("Signed documents", "data/signed"),
    page("Peer to peer", "peers"),
    page("Cloudflare Workers and Deno", "edge"),
  ], true),
  section("Operate", [
    page("Run the service", "operating/running"),
    page("Deployment", "operating/deployment"),
    page("Storage and backup", "operating/storage"),
    page("PostgreSQL", "operating/postgresql"),
    page("Clusters", "operating/clusters"),
    page("Upgrades", "operating/upgrades"),
    page("Web console", "console"),
    page("Monitoring", "monitoring"),
    page("Troubleshooting", "operating/troubleshooting"),
    page("Settings", "settings"),
    page("Limits of the service", "limits"),
  ], false),
  section("Other clients", [
    page("Compatibility with Fluid", "fluid"),
    page("Levee's clients", "levee"),
  ], true),
  section("Performance", [
    page("Comparison and charts", "performance"),
    page("All benchmarks", "benchmarks"),
  ], true),
  section("Demo", [
    page("Embed the demo", "embed-demo"),
    page("Hooks and parameters", "demo"),
  ], true),
  section("Reference", [
    javadoc,
    page("JavaScript API", "javascript-api"),
    page("JavaScript API: full", "javascript-api-full"),
    page("JavaScript API: local-first", "javascript-api-local"),
    page("Glossary", "glossary"),
    page("Release notes", "release-notes"),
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
    nav: [page("Tutorial", "tutorial"), page("Data types", "data-types"), page("Performance", "performance"), javadoc],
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
