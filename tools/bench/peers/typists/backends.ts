// How the backends of first-edit.ts read a document to render it.
import { readFileSync } from "node:fs";
import { HocuspocusProvider } from "@hocuspocus/provider";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { KEY, token } from "./tokens.ts";

/** The fields of the form, or the rich text. */
export interface Content {
  readonly article?: string;
  readonly amount?: number | string;
  readonly html?: string;
}

type Backend = (id: string) => Promise<Content>;

/** Starts a Java program that loads the document from the service for each page. */
export async function thalwegBackend(servicePort: number): Promise<Backend> {
  const classPath = `${repository("tools/bench/target/classes")}:${readFileSync(repository("tools/bench/target/classpath.txt"), "utf8")}`;
  const backend = await startService((port) =>
    [settings.java, "-cp", classPath, "dev.thalweg.bench.typists.RenderingBackend", port, `http://127.0.0.1:${servicePort}`, KEY]);
  return async (id) => (await fetch(`http://127.0.0.1:${backend.port}/${id}`)).json();
}

const TAGS: Record<string, string> = { heading: "h2", paragraph: "p", bulletlist: "ul", listitem: "li", bold: "strong", italic: "em" };

/** Keeps all documents in memory, like a backend in the process of Hocuspocus. */
export function yjsBackend(servicePort: number): Backend {
  const [form, tiptap, editor] = ["form", "tiptap", "editor"].map((name) =>
    new HocuspocusProvider({ url: `ws://127.0.0.1:${servicePort}`, name, token: token(name, "backend") }).document);
  return async (id) => id === "form" ? form.getMap("order").toJSON()
    : { html: (id === "editor" ? editor : tiptap).getXmlFragment("default").toString().replace(/(?<=<\/?)\w+/g, (name) => TAGS[name]) };
}
