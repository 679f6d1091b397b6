// Follows a thalweg-document while it is in the page: its document, its descendants, and the modules that these need.

import { outdatedForms } from "../stores/outdated.js";
import type { Unsubscribe } from "../stores/store.js";
import { page, pageChanged } from "../stores/work.js";
import type { Container } from "../thalweg.js";
import { Bindings } from "./bindings.js";
import { block, ELEMENTS, FORMS, keepingRows, LIVE, own } from "./controls.js";
import type { Bound } from "./definition.js";
import type { Modules } from "./modules.js";
import { followLibraries } from "./navigation.js";
import { detailsOf, openingOf, type DocumentRequest } from "./opening.js";
import type { RowLink } from "./requests.js";

export { whenSaved } from "../stores/work.js";

/** The time from an element's arrival in the page, or a change of its attributes, until the next. */
export interface Visit extends DocumentRequest {
    readonly signal: AbortSignal;
    /** Whether the forms still show the record of an earlier visit. */
    readonly isStale: boolean;
    /** Tells the user that editing is impossible. */
    readonly fail: (error: unknown) => void;
    /** Sets the element's properties. */
    readonly show: (bound: Bound | undefined) => void;
}

const RELEVANT = `${ELEMENTS}, form, input, textarea, select`;
/* The status is loaded after the first key is possible, unless the service keeps the page waiting for this long. */
const STATUS_DELAY_MILLIS = 1_000;

/* The functions that update the elements in the page. */
const updates = new Set<() => void>();

followLibraries();
// A bundled page imports the editor itself, perhaps later.
void customElements.whenDefined("thalweg-editor").then(() => updates.forEach((update) => update()));

function filesFor(host: Element, link: RowLink | undefined): (keyof Modules)[] {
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
    return (
        element.localName === "thalweg-editor" ||
        (!element.closest(ELEMENTS) &&
            [...addedNodes, ...removedNodes].some(
                (node) => node instanceof Element && (node.matches(RELEVANT) || node.querySelector(RELEVANT)),
            ))
    );
}

export async function follow(host: HTMLElement, visit: Visit): Promise<void> {
    const { signal } = visit;
    const modules: Partial<Modules> = {};
    const requested = new Set<keyof Modules>();
    let link: RowLink | undefined;
    let bindings: Bindings | undefined;
    let patience: ReturnType<typeof setTimeout> | undefined;
    let failed = false;
    let watched: { readonly container: Container; readonly stop: Unsubscribe } | undefined;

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
        const ended = bindings;
        bindings = undefined;
        ended?.end();
        if (ended?.value) {
            visit.show(undefined);
            host.dispatchEvent(new Event("thalweg-close", { bubbles: true }));
        }
    };
    const watch = (container: Container | undefined) => {
        if (container !== watched?.container) {
            watched?.stop();
            watched = container && { container, stop: detailsOf(container).record.watch(() => queueMicrotask(update)) };
        }
    };

    function bind(): void {
        const { document: container, error } = store.get();
        link = container ? detailsOf(container).link : link;
        if (!document.querySelector("thalweg-status")) {
            host.prepend(document.createElement("thalweg-status"));
        }
        watch(container);
        const value = container && detailsOf(container).record.value();
        const isOutdated = container !== undefined && value === undefined;
        if (container && isOutdated !== outdatedForms.has(container)) {
            outdatedForms[isOutdated ? "add" : "delete"](container);
            pageChanged();
        }
        if (isOutdated && bindings?.value) {
            keepingRows(host, release);
        } else if (container !== bindings?.container || value !== bindings?.value) {
            release();
        }
        const ready = filesFor(host, link).map(need).every(Boolean);
        block(host, error !== undefined || isOutdated || (visit.isStale && !bindings && !(ready && container)));
        // A listener may have removed the element.
        if (ready && container && !signal.aborted) {
            const isNew = !bindings;
            bindings ??= new Bindings(host, container, value, modules);
            if (isNew && value) {
                visit.show({ container, value });
                host.dispatchEvent(new Event("thalweg-open", { bubbles: true }));
            }
            bindings?.update();
        }
        if (bindings || error !== undefined || isOutdated) {
            // Editors start in a microtask, and go first.
            setTimeout(() => need("elements/index.js"));
        } else if (ready) {
            patience ??= setTimeout(() => need("elements/index.js"), STATUS_DELAY_MILLIS);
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

    // Without a document, a status in the layout is empty instead of "Connecting".
    page.opensOnDemand = true;
    const store = await openingOf(visit);
    if (!signal.aborted) {
        const observer = new MutationObserver((records) => records.some(matters) && update());
        observer.observe(host, { childList: true, subtree: true, attributeFilter: [LIVE] });
        const unsubscribe = store.subscribe(update);
        updates.add(update);
        signal.addEventListener("abort", () => {
            updates.delete(update);
            watch(undefined);
            clearTimeout(patience);
            observer.disconnect();
            release();
            unsubscribe();
        });
        // The modules for comments then arrive together with the client.
        visit.first.then(
            (responses) => {
                link ??= responses.link;
                update();
            },
            () => {},
        );
        update();
    }
}
