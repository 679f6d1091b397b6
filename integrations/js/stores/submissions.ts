// Delays the submissions and the clicks on links that leave the page, and then repeats them as they were.

import { create } from "../internal/create.js";
import { listen } from "../internal/listen.js";
import type { Unsubscribe } from "./store.js";

const OWN_TARGETS = ["", "_self", "_parent", "_top"];

/** Returns whether a form or a link loads its page here. */
function staysInWindow(element: Element): boolean {
    const target =
        element.getAttribute("target") ?? document.querySelector("base[target]")?.getAttribute("target") ?? "";
    return OWN_TARGETS.includes(target.toLowerCase()) || target === document.defaultView!.name;
}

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
    return staysInWindow(copy) && copy.method !== "dialog" && /^https?:/.test(copy.action) ? copy : undefined;
}

function submit(copy: HTMLFormElement, entries: FormData): void {
    // In a shadow tree, the page's listeners get no second `formdata` event.
    const host = create("div", { hidden: true });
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
        target.addEventListener(
            event.type,
            (each) => each === event && (event.cancelBubble || target === path.at(-1)) && listener(),
            ended,
        );
    }
    setTimeout(() => ended.abort());
}

/* An event that a script has created is left alone. */
const afterUserEvents = <Type extends Event>(
    target: EventTarget,
    type: string,
    listener: (event: Type) => void,
): Unsubscribe =>
    listen(target, [type], (event: Type) => event.isTrusted && afterListeners(event, () => listener(event)), true);

/**
 * Holds the submissions of a page until the returned function is called.
 *
 * @param wait returns undefined if the browser may submit now, and otherwise whether to submit later
 * @param sending is called before a submission that was held
 */
export function holdSubmissions(
    view: Window & typeof globalThis,
    wait: (form: HTMLFormElement) => Promise<boolean> | undefined,
    sending: () => void,
): Unsubscribe {
    const hold = (event: SubmitEvent) => {
        const form = event.target as HTMLFormElement;
        const copy = !event.defaultPrevented && form.isConnected ? copyOf(form, event.submitter) : undefined;
        const answer = copy && wait(form);
        if (answer) {
            // A listener may have removed the button, for example to show a spinner.
            const entries = new view.FormData(
                form,
                (event.submitter as HTMLButtonElement | null)?.form === form ? event.submitter : null,
            );
            event.preventDefault();
            void answer.then((send) => send && (sending(), submit(copy, entries)));
        }
    };
    return afterUserEvents(view, "submit", hold);
}

/** Returns a link that does what a click is about to do, or undefined if that would not load a new page here. */
function copyOfLink(event: MouseEvent): HTMLAnchorElement | undefined {
    // A control inside a link takes the click.
    const link = event
        .composedPath()
        .find((each) => (each as Partial<Element>).matches?.("a[href], area[href], input, label, select, summary")) as
        | HTMLAnchorElement
        | undefined;
    const isOrdinary =
        !event.defaultPrevented &&
        event.button === 0 &&
        !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
    // The address of a link in SVG is no string.
    if (
        !isOrdinary ||
        typeof link?.href !== "string" ||
        link.isContentEditable ||
        link.hasAttribute("download") ||
        !staysInWindow(link) ||
        !/^https?:/.test(link.href) ||
        link.href.startsWith(`${document.URL.split("#")[0]}#`)
    ) {
        return undefined;
    }
    const copy = create("a", { href: link.href });
    for (const name of ["target", "rel", "referrerpolicy", "ping"].filter((each) => link.hasAttribute(each))) {
        copy.setAttribute(name, link.getAttribute(name)!);
    }
    return copy;
}

/** Holds the clicks on links until the returned function is called. The parameters are those of `holdSubmissions`. */
export function holdLinks(
    { document: page }: Window,
    wait: () => Promise<boolean> | undefined,
    leaving: () => void,
): Unsubscribe {
    const hold = (event: MouseEvent) => {
        const copy = copyOfLink(event);
        const answer = copy && wait();
        if (answer) {
            event.preventDefault();
            // The copy is not in the page, so no listener gets a second click.
            void answer.then((leave) => leave && (leaving(), copy.click()));
        }
    };
    // Turbo adds its listener while the window captures the click, and that must come first.
    return afterUserEvents(page, "click", hold);
}
