// The element thalweg-document for bundlers, which importing this module defines.

// The element loads these, so a page needs their types without importing them.
export type {} from "../elements/index.js";
import type { JsxProperties } from "../elements/types.js";
import type { FormValue } from "../forms/options.js";
import type { Container } from "../thalweg.js";
import { defineDocument } from "./definition.js";
import type { Load, Modules } from "./modules.js";

const modules: { readonly [File in keyof Modules]?: () => Promise<Modules[File]> } = {
    "comments/index.js": () => import("../comments/index.js"),
    "document/element.js": () => import("./element.js"),
    // A page with an editor imports it, so that others build without Tiptap.
    "editor/index.js": () => Promise.resolve(),
    "elements/index.js": () => import("../elements/index.js"),
    "forms/index.js": () => import("../forms/index.js"),
    "suggestions/index.js": () => import("../suggestions/index.js"),
    "thalweg-app.js": () => import("../thalweg-app.js"),
    "thalweg-full.js": () => import("../thalweg-full.js"),
};

// A server has no DOM.
if (globalThis.customElements && !customElements.get("thalweg-document")) {
    defineDocument(((file) => modules[file]!()) as Load);
}

/**
 * The element `thalweg-document`, which opens the document of a linked row, and binds its descendants. Its attribute `name` is the id of
 * the document, and `tenant` that of the tenant. With `store`, the name of a store on the device, unsaved work outlasts the tab. It asks
 * the backend of `setBackend`, by default `/thalweg`.
 */
export interface DocumentElement extends HTMLElement {
    /** The document. It is set from the event `thalweg-open` until `thalweg-close`. */
    readonly container: Container | undefined;
    /** The node of the record, during the same time. */
    readonly value: FormValue | undefined;
    /** Waits until the edits of the page are saved, as a submission does. Resolves to whether to send your request. See `whenSaved` of `thalweg/stores`. */
    whenSaved(): Promise<boolean>;
}

/** The event `thalweg-open`. Its target has the options that `useField` needs. */
export type DocumentOpenEvent = Event & {
    readonly target: { readonly container: Container; readonly value: FormValue };
};

declare global {
    interface HTMLElementTagNameMap {
        "thalweg-document": DocumentElement;
    }

    interface HTMLElementEventMap {
        /** A `thalweg-document` has a container and a value, and is about to bind its descendants. The event bubbles. */
        "thalweg-open": DocumentOpenEvent;
        /** It no longer has these, so the page's own controls for them must go. The event bubbles. */
        "thalweg-close": Event;
    }
}

declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "thalweg-document": Omit<JsxProperties<object>, "ref"> & {
                "name": string;
                "tenant"?: string | undefined;
                "store"?: string | undefined;
                "children"?: unknown;
                "ref"?: { current: HTMLElement | null } | ((element: DocumentElement | null) => void) | undefined;
                "onthalweg-open"?: ((event: DocumentOpenEvent) => void) | undefined;
                "onthalweg-close"?: ((event: Event) => void) | undefined;
            };
        }
    }
}
