// Follows a thalweg-document while it is in the page: its document, its descendants, and the modules that these need.

import { page } from "../stores/work.js";
import { Bindings } from "./bindings.js";
import { block, ELEMENTS, FORMS, LIVE, own } from "./controls.js";
import type { Shown } from "./loader.js";
import type { Modules } from "./modules.js";
import { followLibraries } from "./navigation.js";
import { detailsOf, storeOf, type Source } from "./opening.js";
import type { Link } from "./requests.js";

/** The time from an element's arrival in the page, or a change of its attributes, until the next. */
export interface Visit extends Source {
    readonly signal: AbortSignal;
    /** Tells the user that editing is impossible. */
    readonly fail: (error: unknown) => void;
    /** Sets the element's properties. */
    readonly show: (shown: Shown | undefined) => void;
}

const RELEVANT = `${ELEMENTS}, form, input, textarea, select`;
/* The status is loaded after the first key is possible, unless the service keeps the page waiting for this long. */
const PATIENCE_MILLIS = 1_000;

followLibraries();

function filesFor(host: Element, link: Link | undefined): (keyof Modules)[] {
    const has = (selector: string) => own(host, selector).length > 0;
    const editors = has("thalweg-editor");
    const files = {
        [link?.full ? "thalweg-full.js" : "thalweg-app.js"]: true,
        "editor/index.js": editors,
        "forms/index.js": has(FORMS),
        "comments/index.js": link?.comments && (editors || has("thalweg-threads")),
        "suggestions/index.js": link?.comments && editors,
    };
    return (Object.keys(files) as (keyof Modules)[]).filter((file) => files[file]);
}

function matters({ type, target, addedNodes, removedNodes }: MutationRecord): boolean {
    const element = target as Element;
    if (type === "attributes") {
        return !element.hasAttribute(LIVE);
    }
    return element.localName === "thalweg-editor" || !element.closest(ELEMENTS)
        && [...addedNodes, ...removedNodes].some((node) => node instanceof Element && (node.matches(RELEVANT) || node.querySelector(RELEVANT)));
}

export async function follow(host: HTMLElement, visit: Visit): Promise<void> {
    const { signal } = visit;
    const modules: Partial<Modules> = {};
    const requested = new Set<keyof Modules>();
    let link: Link | undefined;
    let bindings: Bindings | undefined;
    let patience: ReturnType<typeof setTimeout> | undefined;
    let failed = false;

    const fail = (error: unknown) => {
        failed = true;
        visit.fail(error);
    };
    /* Returns whether a module has arrived, and requests it otherwise. */
    const need = (file: keyof Modules) => {
        if (!requested.has(file)) {
            requested.add(file);
            visit.load(file).then((module) => {
                Object.assign(modules, { [file]: module });
                update();
            }, fail);
        }
        return file in modules;
    };
    const release = () => {
        bindings?.end();
        bindings = undefined;
        visit.show(undefined);
    };

    function bind(): void {
        const { document: container, error } = store.get();
        link = container ? detailsOf(container).link : link;
        if (!document.querySelector("thalweg-status")) {
            host.prepend(document.createElement("thalweg-status"));
        }
        if (container !== bindings?.container) {
            release();
        }
        block(host, error !== undefined);
        const ready = filesFor(host, link).map(need).every(Boolean);
        if (ready && container) {
            if (!bindings) {
                visit.show(bindings = new Bindings(host, container, modules));
                host.dispatchEvent(new Event("thalweg-open", { bubbles: true }));
            }
            // A listener may have removed the element.
            bindings?.update();
        }
        if (bindings || error !== undefined) {
            // Editors start in a microtask, and go first.
            setTimeout(() => need("elements/index.js"));
        } else if (ready) {
            patience ??= setTimeout(() => need("elements/index.js"), PATIENCE_MILLIS);
        }
    }

    function update(): void {
        try {
            if (!signal.aborted && !failed) {
                bind();
            } else if (!signal.aborted) {
                block(host, true);
            }
        } catch (error) {
            fail(error);
        }
    }

    // Without a document, a status in the layout is then empty instead of "Connecting".
    page.hasHooks = true;
    const store = await storeOf(visit);
    if (!signal.aborted) {
        const observer = new MutationObserver((records) => records.some(matters) && update());
        observer.observe(host, { childList: true, subtree: true, attributeFilter: [LIVE] });
        const unsubscribe = store.subscribe(update);
        signal.addEventListener("abort", () => {
            clearTimeout(patience);
            observer.disconnect();
            release();
            unsubscribe();
        });
        // The modules for comments then arrive together with the client.
        visit.first.then((responses) => {
            link ??= responses.link;
            update();
        }, () => {});
        update();
    }
}
