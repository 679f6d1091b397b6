// The live examples of thalweg/elements in the manual, which docs/public/example.html shows. They also work on a host
// for static files, with the in-memory service.
import "thalweg/editor";
import "thalweg/elements";
import { bindForm } from "thalweg/forms";
import { ThalwegClient, type Container } from "thalweg/full";
import { clientOf, findService } from "../tabs/clients.js";
import { button, element } from "../tabs/dom.js";
import { ID, open, preparePlan, userOf, USERS, type Clients, type Writer } from "./plan.js";

type Example = (ada: Writer, clients: Clients) => HTMLElement[] | Promise<HTMLElement[]>;

const MAX_PICTURE_BYTES = 200_000;

const bar = (...children: HTMLElement[]) => element("div", { class: "bar" }, ...children);
const columns = (...children: HTMLElement[]) => element("div", { class: "columns" }, ...children);
const hint = (text: string) => element("span", {}, text);
const sheet = ({ editor }: Writer, ...below: HTMLElement[]) =>
    element("div", { class: "sheet" }, editor.view.dom, ...below);

const status = (container: Container) => Object.assign(element("thalweg-status"), { container });
const people = (container: Container) => Object.assign(element("thalweg-people"), { container });
const history = ({ client, container }: Writer) => Object.assign(element("thalweg-history"), { client, container });
const threads = ({ comments, suggestions, editor }: Writer) =>
    Object.assign(element("thalweg-threads"), {
        comments,
        suggestions,
        editor,
        layout: "margin",
        users: (query: string) => USERS.filter(({ name }) => name.toLowerCase().startsWith(query.toLowerCase())),
    });

function form(container: Writer["container"]): HTMLElement {
    const field = (label: string, attributes: Record<string, string>) =>
        element("div", {}, element("label", {}, label, element("input", { required: "", ...attributes })));
    const created = element(
        "form",
        { class: "order" },
        field("Sandbags", { name: "sandbags", type: "number", min: "1" }),
        field("Depot", { name: "depot" }),
    );
    bindForm(created, { value: container.initialObjects.order, container });
    return created;
}

function toggle(label: string, changed: (checked: boolean) => void): HTMLElement {
    const box = element("input", { type: "checkbox" });
    box.onchange = () => changed(box.checked);
    return element("label", {}, box, ` ${label}`);
}

/** The example has no server for pictures, so it puts small ones into the text. */
async function toDataUrl(file: File): Promise<string> {
    if (file.size > MAX_PICTURE_BYTES) {
        throw new Error(`it has ${file.size} bytes, and this example accepts ${MAX_PICTURE_BYTES}.`);
    }
    const bytes = Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte));
    return `data:${file.type};base64,${btoa(bytes.join(""))}`;
}

const EXAMPLES = new Map(
    Object.entries<Example>({
        async editor(_, clients) {
            const editorOf = async (name: string) =>
                Object.assign(element("thalweg-editor", { "text": "text", "aria-label": `${name}'s editor` }), {
                    container: (await open(clients, name)).container,
                    upload: toDataUrl,
                });
            return [hint("Write as Ada above, and as Carol below."), await editorOf("Ada"), await editorOf("Carol")];
        },
        threads: (ada) => [
            bar(hint("Select words to comment on them. Type @ in a comment to mention a user.")),
            columns(sheet(ada), threads(ada)),
        ],
        history: (ada) => [
            bar(hint("Edit the plan, and open an entry of its history.")),
            columns(sheet(ada, form(ada.container)), history(ada)),
        ],
        async status(_, clients) {
            // The service rejects this client's edits of the text.
            const { container } = await open(clients, "Ada", ["doc:read", "part:write:order"]);
            const forbidden = button("Make a forbidden edit", "forbidden", () =>
                container.initialObjects.text.insertText(1, "The ford stays open. "),
            );
            const offline = toggle("Offline", (on) => (on ? container.disconnect() : container.connect()));
            return [bar(status(container), offline, forbidden), element("div", { class: "sheet" }, form(container))];
        },
        people(ada, clients) {
            const guests: ReturnType<typeof open>[] = [];
            return [
                bar(
                    people(ada.container),
                    button("Add a guest", "join", () => guests.push(open(clients, `Guest ${guests.length + 1}`))),
                    button(
                        "Remove a guest",
                        "leave",
                        () => void guests.pop()?.then(({ container }) => container.close()),
                    ),
                ),
            ];
        },
        all: (ada) => [
            bar(element("b", {}, "Harbour office"), people(ada.container), status(ada.container)),
            columns(sheet(ada, form(ada.container)), threads(ada), history(ada)),
        ],
    }),
);

function inMemory(): Clients {
    const service = ThalwegClient.inMemory();
    return (name, scopes) => service.client(userOf(name), { scopes });
}

/** Shows the example of an element, by its name without the prefix, or `all`. */
export async function show(place: HTMLElement, name: string): Promise<void> {
    const example = EXAMPLES.get(name);
    if (!example) {
        throw new Error(`the example must be one of ${[...EXAMPLES.keys()].join(", ")}, was ${name}`);
    }
    // Only the Java service knows what an edit has changed.
    const hasHistory = name === "history" || name === "all";
    const service = hasHistory && (await findService(new URL("..", import.meta.url).href, ID).catch(() => undefined));
    const clients: Clients = service ? (user) => clientOf(service, user) : inMemory();
    place.replaceChildren(...(await example(await preparePlan(clients), clients)));
    if (hasHistory && !service) {
        place.prepend(
            hint(
                "Without the Java service, which ./demo starts, the history can neither list changes nor restore versions.",
            ),
        );
    }
    Object.assign(place.dataset, { example: name, state: "converged" });
}
