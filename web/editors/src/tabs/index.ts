// The tabs "Document", "Form", "Rule" and "History" of the front page, which page.js loads on demand. They use the npm
// package as an application does.
import "thalweg/elements";
import { findService, randomId, type Service } from "./clients.js";
import { element, messageOf } from "./dom.js";
import { openForm } from "./form.js";
import type { Tab } from "./frame.js";
import { openReport } from "./report.js";
import { openOrder } from "./rule.js";
import { tellStructures } from "./unsaved.js";

type Opener = (service: Service, latency: HTMLInputElement) => Promise<Tab>;

/** The history is that of the document, so these two tabs are one element. */
const OPENERS: Record<string, Opener> = { document: openReport, history: openReport, form: openForm, rule: openOrder };

// The stylesheet is built with this program, so the page cannot request it earlier. The page's own styles must follow it.
document.head.prepend(element("link", { rel: "stylesheet", href: new URL("elements.css", import.meta.url).href }));

const opened = new Map<Opener, Promise<Tab>>();
/* Earlier tabs stay in the page. Otherwise thalweg-status would show their notices in the present one. */
const earlier = document.body.appendChild(element("div", { hidden: "" }));
let wanted = "";

function open(name: string, server: string, latency: HTMLInputElement): Promise<Tab> {
    const opener = OPENERS[name];
    let opening = opened.get(opener);
    if (!opening) {
        opening = findService(server).then(async (service) => {
            const tab = await opener(service, latency);
            earlier.append(tab.element);
            tab.shown(name);
            return tab;
        });
        opened.set(opener, opening);
        // Selecting the tab again retries.
        opening.catch(() => opened.delete(opener));
    }
    return opening;
}

/** Opens tabs without showing them, so that they send the work from before a reload, and all stamps count what remains. */
export async function resume(names: readonly string[], server: string, latency: HTMLInputElement): Promise<void> {
    await Promise.all(names.map((name) => open(name, server, latency)));
    tellStructures();
}

/**
 * Shows a tab in an element. Its clients stay connected while other tabs are shown.
 *
 * @param server the address of the service, or an empty text for the host of the page
 * @param latency the slider of the first tab
 */
export async function show(place: HTMLElement, name: string, server: string, latency: HTMLInputElement): Promise<void> {
    wanted = name;
    const opening = open(name, server, latency);
    earlier.append(...place.querySelectorAll(".tab"));
    place.replaceChildren(element("p", { role: "status" }, "Loading …"));
    try {
        const tab = await opening;
        if (wanted === name) {
            place.replaceChildren(tab.element);
            tab.shown(name);
            // On a phone, B is below A, and both fit only without the heading of the page.
            if (matchMedia("(max-width: 34rem)").matches) {
                document.querySelector("[data-rig] .picker")?.scrollIntoView({ behavior: "instant" });
            }
        }
    } catch (error) {
        if (wanted === name) {
            place.replaceChildren(element("p", { role: "alert" }, `This tab could not be opened. ${messageOf(error)}`));
        }
    }
}

/** Shows the tab "Document" with a new document, on a page that has no other tabs. Throws an error if there is no service. */
export async function embedDocument(place: HTMLElement, server: string): Promise<void> {
    const latency = element("input", {
        type: "range",
        min: "0",
        max: "2000",
        step: "50",
        value: "300",
        "data-control": "latency",
    });
    const tab = await openReport(await findService(server, randomId()), latency);
    place.replaceChildren(tab.element);
    tab.shown("document");
}
