// Makes the submissions of Turbo and htmx wait for the page's edits, and keeps Turbo's morphs away from what is bound.

import { awaitEdits } from "../stores/work.js";
import { LIVE } from "./controls.js";

interface TurboRequest {
    readonly fetchOptions?: { readonly method?: string; readonly headers?: Record<string, string> };
    resume(): void;
}

interface Htmx2Request {
    readonly xhr: XMLHttpRequest;
    readonly target?: Element;
    readonly requestConfig: { readonly verb: string; readonly triggeringEvent?: Event | null };
}

interface Htmx4Request {
    readonly ctx: {
        fetch: typeof fetch;
        readonly target?: Element;
        readonly sourceEvent?: Event;
        readonly request: { readonly method: string };
    };
}

/* Waiting writes the value that the user is typing, which a poll or a search on each key must not do. */
const isSubmission = (method: string, cause: Event | null | undefined) =>
    cause?.type === "submit" ||
    (method.toUpperCase() !== "GET" && (cause?.type === "click" || cause?.type === "change"));

/* A GET acts on no values, so those that wait for a button matter only if its response replaces them. */
const awaitFor = (source: Element, method: string | undefined, replaced: Element | null | undefined) =>
    awaitEdits(source, source, method?.toUpperCase() === "GET" && replaced instanceof Element ? replaced : undefined);

/* The window's listeners run after those that the page has on elements and on the document. */
function listen<Detail>(type: string, listener: (event: CustomEvent<Detail>, target: Element) => void): void {
    addEventListener(type, (event) => {
        if (!event.defaultPrevented && document.querySelector("thalweg-document")) {
            listener(event as CustomEvent<Detail>, event.target as Element);
        }
    });
}

/** At these events, the libraries have taken the values of a request, and have asked their own questions. */
export function followLibraries(): void {
    listen<TurboRequest>("turbo:before-fetch-request", (event, target) => {
        const { method, headers } = event.detail.fetchOptions ?? {};
        const waiting =
            target instanceof HTMLFormElement
                ? awaitFor(target, method, document.getElementById(headers?.["Turbo-Frame"] ?? ""))
                : undefined;
        if (waiting) {
            event.preventDefault();
            void waiting.then((send) => send && event.detail.resume());
        }
    });
    listen<Htmx2Request>("htmx:beforeSend", ({ detail: { xhr, requestConfig, target } }, source) => {
        const waiting = isSubmission(requestConfig.verb, requestConfig.triggeringEvent)
            ? awaitFor(source, requestConfig.verb, target)
            : undefined;
        if (waiting) {
            const sendNow = xhr.send.bind(xhr);
            // After this event, htmx ends its indicators, and accepts the element's next request.
            xhr.send = (body) =>
                void waiting.then((send) => (send ? sendNow(body) : xhr.dispatchEvent(new ProgressEvent("abort"))));
        }
    });
    listen<Htmx4Request>("htmx:before:request", ({ detail: { ctx } }, source) => {
        const waiting = isSubmission(ctx.request.method, ctx.sourceEvent)
            ? awaitFor(source, ctx.request.method, ctx.target)
            : undefined;
        if (waiting) {
            const sendNow = ctx.fetch;
            ctx.fetch = (...request) =>
                waiting.then((send) =>
                    send ? sendNow(...request) : Promise.reject(new DOMException("cancelled", "AbortError")),
                );
        }
    });
    // These are more recent than the server's HTML, and have the user's caret and unfinished values.
    listen<{ newElement?: Element }>("turbo:before-morph-element", (event, target) => {
        const next = event.detail.newElement;
        const stays =
            next?.localName === target.localName &&
            (next.localName !== "form" || next.getAttribute("method") === "dialog");
        if (stays && target.matches(`[${LIVE}], thalweg-status, thalweg-inbox`)) {
            event.preventDefault();
        }
    });
}
