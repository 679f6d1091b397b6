// The WebJar's document.js: a classic script that defines thalweg-document, and loads modules only for the elements of the page.
// Old browsers must be able to run it. Its bundle has private copies of what it imports, so those modules may have no shared state.

import { setStarterPath } from "../internal/starter.js";
import type { Container } from "../thalweg.js";
import { clearCopy, FORMS, own, showFailure } from "./controls.js";
import { loaderOf, type Load } from "./modules.js";
import { request } from "./requests.js";

export interface Shown {
    readonly container: Container;
    readonly value: unknown;
}

/* Only then are the descendants complete. Besides, some browsers refuse the page's import map after the first module. */
const parsed = new Promise((resolve) =>
    (document.readyState === "loading" ? document.addEventListener("readystatechange", resolve, { once: true }) : resolve(undefined)));

const isRecent = () => typeof AbortSignal.timeout === "function" && "findLast" in [];

function defineDocument(backend: string, load: Load): void {
    customElements.define("thalweg-document", class extends HTMLElement {
        static readonly observedAttributes = ["name", "tenant"];

        #shown: Shown | undefined;
        #visit: AbortController | undefined;

        get container(): Container | undefined {
            return this.#shown?.container;
        }

        get value(): unknown {
            return this.#shown?.value;
        }

        connectedCallback(): void {
            this.#restart();
        }

        disconnectedCallback(): void {
            this.#restart();
        }

        attributeChangedCallback(_name: string, old: string | null, value: string | null): void {
            if (old !== value) {
                this.#restart();
            }
        }

        #restart(): void {
            this.#visit?.abort();
            const { signal } = this.#visit = new AbortController();
            const fail = (error: unknown) => {
                console.error(error);
                if (!signal.aborted) {
                    showFailure(this, error instanceof SyntaxError || !isRecent() ? "old" : "failed");
                }
            };
            parsed.then(() => (this.isConnected && !signal.aborted ? this.#start(signal, fail) : undefined)).catch(fail);
        }

        async #start(signal: AbortSignal, fail: (error: unknown) => void): Promise<void> {
            const [name, tenant] = [this.getAttribute("name"), this.getAttribute("tenant") || undefined];
            clearCopy(this);
            if (!name || !isRecent()) {
                throw new Error(name ? "Thalweg does not support this browser" : "thalweg-document needs the attribute name");
            }
            const ask = () => request(backend, name, tenant);
            const first = ask();
            const element = load("document/element.js");
            const early = [first, load("thalweg-app.js"), own(this, "thalweg-editor").length > 0 && load("editor/index.js"),
                own(this, FORMS).length > 0 && load("forms/index.js")];
            // Their failures are reported where they are needed.
            Promise.all(early).catch(() => {});
            const { follow } = await element;
            if (!signal.aborted) {
                await follow(this, { name, tenant, first, ask, load, signal, fail, show: (shown) => void (this.#shown = shown) });
            }
        }
    });
}

function loadInbox(load: Load): void {
    const inboxes = document.getElementsByTagName("thalweg-inbox");
    const check = () => {
        if (inboxes.length > 0) {
            observer.disconnect();
            load("inbox/index.js").catch((error: unknown) => console.error(error));
        }
    };
    const observer = new MutationObserver(check);
    observer.observe(document.documentElement, { childList: true, subtree: true });
    check();
}

// Turbo and htmx run the scripts of each body again.
if (!customElements.get("thalweg-document")) {
    const script = document.currentScript as HTMLScriptElement | null;
    if (!script) {
        throw new Error('Load document.js with a script element that does not have type="module".');
    }
    const given = script.dataset["backend"];
    const backend = (given ? new URL(given, document.baseURI) : new URL("../../thalweg", script.src)).href.replace(/\/+$/, "");
    const load = loaderOf(script);
    setStarterPath(backend);
    defineDocument(backend, load);
    void parsed.then(() => loadInbox(load));
}
