// The WebJar's document.js: a classic script that defines thalweg-document, and loads modules only for the elements of the page.

import { setStarterPath } from "../internal/starter.js";
import { defineDocument, whenParsed } from "./definition.js";
import { loaderOf, type Load } from "./modules.js";

let imports = 0;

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
    const backend = (given ? new URL(given, document.baseURI) : new URL("../../thalweg", script.src)).href.replace(
        /\/+$/,
        "",
    );
    const load = loaderOf(script);
    setStarterPath(backend);
    // Browsers remember a module by its address, also if it has failed, and the backend may have a new release.
    defineDocument(load, (url) => import(`${url}#${imports++}`));
    void whenParsed().then(() => loadInbox(load));
}
