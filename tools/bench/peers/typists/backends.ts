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
    const backend = await startService((port) => [
        settings.java,
        "-cp",
        classPath,
        "dev.thalweg.bench.typists.RenderingBackend",
        port,
        `http://127.0.0.1:${servicePort}`,
        KEY,
    ]);
    return async (id) => (await fetch(`http://127.0.0.1:${backend.port}/${id}`)).json();
}

/** A Spring Boot application with the starter and the WebJar, whose documents are linked to rows. */
export interface Starter {
    readonly port: number;
    /** The session of a user who has logged in. */
    readonly cookie: { name: string; value: string };
    readonly read: Backend;
}

export const CONTEXT_PATH = "/shop";
export const ROWS: Record<string, number> = { form: 1, editor: 2 };

export async function starterBackend(): Promise<Starter> {
    const { port } = await startService((number, folder) => [
        settings.java,
        "-Dloader.main=org.example.orders.Orders",
        "-cp",
        repository("e2e/articles/target/articles.jar"),
        "org.springframework.boot.loader.launch.PropertiesLauncher",
        `--server.port=${number}`,
        `--server.servlet.context-path=${CONTEXT_PATH}`,
        "--thalweg.embedded.in-memory=false",
        `--thalweg.embedded.data=${folder}`,
        "--spring.security.user.password=secret",
    ]);
    const address = `http://127.0.0.1:${port}${CONTEXT_PATH}`;
    const sessionOf = (response: Response) => response.headers.getSetCookie()[0].split(";")[0];
    const form = await fetch(`${address}/login`);
    const body = new URLSearchParams({
        username: "user",
        password: "secret",
        _csrf: /name="_csrf"[^>]* value="([^"]+)/.exec(await form.text())![1],
    });
    const session = sessionOf(
        await fetch(`${address}/login`, {
            method: "POST",
            headers: { Cookie: sessionOf(form) },
            body,
            redirect: "manual",
        }),
    );
    const read: Backend = async (id) =>
        (await fetch(`${address}/rows/${ROWS[id]}`, { headers: { Cookie: session } })).json();
    await Promise.all(Object.keys(ROWS).map(read));
    const [name, value] = session.split("=");
    return { port, cookie: { name, value }, read };
}

const TAGS: Record<string, string> = {
    heading: "h2",
    paragraph: "p",
    bulletlist: "ul",
    listitem: "li",
    bold: "strong",
    italic: "em",
};

/** Keeps all documents in memory, like a backend in the process of Hocuspocus. */
export function yjsBackend(servicePort: number): Backend {
    const [form, tiptap, editor] = ["form", "tiptap", "editor"].map(
        (name) =>
            new HocuspocusProvider({ url: `ws://127.0.0.1:${servicePort}`, name, token: token(name, "backend") })
                .document,
    );
    return async (id) =>
        id === "form"
            ? form.getMap("order").toJSON()
            : {
                  html: (id === "editor" ? editor : tiptap)
                      .getXmlFragment("default")
                      .toString()
                      .replace(/(?<=<\/?)\w+/g, (name) => TAGS[name]),
              };
}
