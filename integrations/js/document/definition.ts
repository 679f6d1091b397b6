// Defines thalweg-document. The WebJar's classic script (loader.ts) and the module thalweg/document (index.ts) both call this.
//
// When an element arrives in the page, it asks the backend (requests.ts), and loads its modules meanwhile (modules.ts). Then element.ts
// follows it: opening.ts opens its document, and bindings.ts gives that to its descendants, for as long as the form fits (record.ts).
//
// Old browsers must be able to run this file and its static imports. The WebJar has these twice, in document.js and among its modules,
// so they cannot share state with the modules.

import type { FormValue } from "../forms/options.js";
import type { Container } from "../thalweg.js";
import { preloadContents } from "./contents.js";
import { block, clearCopy, FORMS, own, showFailure } from "./controls.js";
import type { Load, Modules } from "./modules.js";
import { request, type ImportSchema } from "./requests.js";

/** The properties of an element while its document is bound. */
export interface Bound {
    readonly container: Container;
    readonly value: FormValue;
}

/* Angular's router adds an element to the page before it sets the attributes. */
const NAME_WAIT_MILLIS = 1000;

/** Only then are the descendants complete. Besides, some browsers refuse the page's import map after the first module. */
export const whenParsed = (): Promise<unknown> =>
    new Promise((resolve) =>
        document.readyState === "loading"
            ? document.addEventListener("readystatechange", resolve, { once: true })
            : resolve(undefined),
    );

const isRecent = () => typeof AbortSignal.timeout === "function" && "findLast" in [];

/** @param importSchema without it, the schema is requested as JSON */
export function defineDocument(load: Load, importSchema?: ImportSchema): void {
    const parsed = whenParsed();
    let loaded: Modules["document/element.js"] | undefined;
    customElements.define(
        "thalweg-document",
        class extends HTMLElement {
            static readonly observedAttributes = ["name", "tenant", "store"];

            #bound: Bound | undefined;
            #visit: AbortController | undefined;
            /*
             * The forms of the last binding. They show its record, so what users type before the next one would be
             * dropped.
             */
            #forms: Element[] = [];

            constructor() {
                super();
                // Until its form is bound, a Save button would close its dialog and save nothing.
                this.addEventListener(
                    "click",
                    (event) =>
                        (event.target as Element).closest(":is(button, input)[data-thalweg-save]") &&
                        event.preventDefault(),
                );
            }

            get container(): Container | undefined {
                return this.#bound?.container;
            }

            get value(): FormValue | undefined {
                return this.#bound?.value;
            }

            whenSaved(): Promise<boolean> {
                return loaded?.whenSaved() ?? Promise.resolve(true);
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
                this.#forms = this.#bound ? own(this, FORMS) : this.#forms;
                this.#visit?.abort();
                const { signal } = (this.#visit = new AbortController());
                const fail = (error: unknown) => {
                    console.error(error);
                    if (!signal.aborted) {
                        showFailure(this, error instanceof SyntaxError || !isRecent() ? "old" : "failed");
                    }
                };
                parsed
                    .then(() => (this.isConnected && !signal.aborted ? this.#start(signal, fail) : undefined))
                    .catch(fail);
            }

            async #start(signal: AbortSignal, fail: (error: unknown) => void): Promise<void> {
                const name = this.getAttribute("name");
                const tenant = this.getAttribute("tenant") || undefined;
                const store = this.getAttribute("store") || undefined;
                const isStale = this.#forms.some((form) => this.contains(form));
                clearCopy(this);
                block(this, isStale);
                if (!name) {
                    await new Promise((resolve) => setTimeout(resolve, NAME_WAIT_MILLIS));
                    if (signal.aborted) {
                        return;
                    }
                }
                if (!name || !isRecent()) {
                    throw new Error(
                        name ? "Thalweg does not support this browser" : "thalweg-document needs the attribute name",
                    );
                }
                const language = (this.closest("[lang]") ?? document.documentElement).getAttribute("lang") ?? undefined;
                const ask = () => request(name, tenant, language, importSchema);
                const first = ask();
                preloadContents(name, tenant, first);
                const element = load("document/element.js");
                // The editor is requested only by element.ts. On a slow connection, the client then arrives first, and opens the document meanwhile.
                const early = [first, load("thalweg-app.js"), own(this, FORMS).length > 0 && load("forms/index.js")];
                // Their failures are reported where they are needed.
                Promise.all(early).catch(() => {});
                const { follow } = (loaded = await element);
                if (!signal.aborted) {
                    await follow(this, {
                        name,
                        tenant,
                        store,
                        first,
                        ask,
                        load,
                        signal,
                        isStale,
                        fail,
                        show: (bound) => void (this.#bound = bound),
                    });
                }
            }
        },
    );
}
