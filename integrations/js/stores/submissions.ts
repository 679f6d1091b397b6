// Delays the submissions that leave the page, and then repeats them as they were.

import type { Unsubscribe } from "./store.js";

const OWN_TARGETS = ["", "_self", "_parent", "_top"];

/** Returns an empty form that submits as another one does with a button, or undefined if that would not load a new page here. */
function copyOf(form: HTMLFormElement, submitter: HTMLElement | null): HTMLFormElement | undefined {
    const copy = document.createElement("form");
    for (const name of ["action", "method", "enctype", "target", "accept-charset", "rel"]) {
        const value = submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name);
        if (value !== null) {
            copy.setAttribute(name, value);
        }
    }
    // The address of the page can change before the copy is submitted.
    copy.setAttribute("action", copy.action);
    const target = copy.getAttribute("target") ?? document.querySelector("base[target]")?.getAttribute("target") ?? "";
    const isOwn = OWN_TARGETS.includes(target.toLowerCase()) || target === document.defaultView!.name;
    return isOwn && copy.method !== "dialog" && /^https?:/.test(copy.action) ? copy : undefined;
}

function submit(copy: HTMLFormElement, entries: FormData): void {
    // In a shadow tree, the page's listeners get no second `formdata` event.
    const host = Object.assign(document.createElement("div"), { hidden: true });
    host.attachShadow({ mode: "closed" }).append(copy);
    copy.addEventListener("formdata", ({ formData }) => entries.forEach((value, name) => formData.append(name, value)));
    // It stays, because browsers drop the submission of a form that is removed before they have begun to navigate.
    document.documentElement.append(host);
    copy.submit();
}

/** Calls a function after the last listener of an event that is being captured, unless one stops it with `stopImmediatePropagation`. */
function afterListeners(event: Event, listener: () => void): void {
    const ended = new AbortController();
    const path = event.composedPath();
    for (const target of path) {
        target.addEventListener(event.type, (each) => each === event && (event.cancelBubble || target === path.at(-1)) && listener(), ended);
    }
    setTimeout(() => ended.abort());
}

/**
 * Holds the submissions of a page until the returned function is called.
 *
 * @param wait returns undefined if the browser may submit now, and otherwise whether to submit later
 * @param sending is called before a submission that was held
 */
export function holdSubmissions(view: Window & typeof globalThis, wait: () => Promise<boolean> | undefined, sending: () => void): Unsubscribe {
    const hold = (event: SubmitEvent) => {
        const form = event.target as HTMLFormElement;
        const copy = !event.defaultPrevented && form.isConnected ? copyOf(form, event.submitter) : undefined;
        const answer = copy && wait();
        if (answer) {
            // A listener may have removed the button, for example to show a spinner.
            const entries = new view.FormData(form, (event.submitter as HTMLButtonElement | null)?.form === form ? event.submitter : null);
            event.preventDefault();
            void answer.then((send) => send && (sending(), submit(copy, entries)));
        }
    };
    // An event that a script has created submits nothing.
    const capture = (event: SubmitEvent) => event.isTrusted && afterListeners(event, () => hold(event));
    view.addEventListener("submit", capture, true);
    return () => view.removeEventListener("submit", capture, true);
}
