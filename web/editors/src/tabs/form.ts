// The tab "Form": an ordinary form whose controls bindForm saves.
import { bindForm } from "thalweg/forms";
import { SharedMap, SharedString } from "thalweg/full";
import { openBoth, type Client, type Service } from "./clients.js";
import { button, element } from "./dom.js";
import { Frame, type Content, type Tab } from "./frame.js";

const SCHEMA = { initialObjects: { request: SharedMap, notes: SharedString } };
const FIELDS = ["article", "count", "due", "urgent"];
const EXPLANATION =
    "A plain HTML form. A valid value is saved when you leave its control, and you are asked if the other has changed it meanwhile. " +
    "In the notes, both can type at once.";

export async function openForm(service: Service, latency: HTMLInputElement): Promise<Tab> {
    const clients = await openBoth(
        service,
        "thalweg-demo-form-",
        SCHEMA,
        ({ request, notes }) => {
            notes.insertText(0, "Deliver to the weir.");
            request.set("article", "Pumps");
            request.set("count", 2);
            request.set("notes", notes.handle);
        },
        () => latency.valueAsNumber,
    );
    const [a, b] = clients.map(({ container }) => container.initialObjects);
    const action = button("Race: fill in at once", "race", () => {
        a.request.set("count", Number(a.request.get("count") ?? 0) + 1);
        a.notes.insertText(0, "Call first. ");
        b.request.set("urgent", !b.request.get("urgent"));
        b.notes.insertText(b.notes.getLength(), " Bring hoses.");
    });
    const frame = new Frame({
        title: "Form",
        clients,
        contents: clients.map(form),
        latency,
        action,
        middle: element("section", { hidden: "" }),
    });
    return {
        element: frame.element,
        shown: (name) => frame.show(name, EXPLANATION),
    };
}

function form({ container }: Client<typeof SCHEMA>): Content {
    const { request, notes } = container.initialObjects;
    const controls = element(
        "form",
        { class: "request" },
        field("Article", element("input", { name: "article", required: "" })),
        field("Count", element("input", { name: "count", type: "number", min: "1", required: "" })),
        field("Due", element("input", { name: "due", type: "date" })),
        field("Urgent", element("input", { name: "urgent", type: "checkbox" })),
        field("Notes", element("textarea", { name: "notes", rows: "2" })),
    );
    controls.onsubmit = (event) => event.preventDefault();
    bindForm(controls, { value: request, container });
    return {
        elements: [controls],
        state: () => JSON.stringify([...FIELDS.map((name) => request.get(name)), notes.getText()]),
    };
}

function field(label: string, control: HTMLElement): HTMLElement {
    // bindForm puts errors and the names of other users after the label.
    return element("div", {}, element("label", {}, element("span", {}, label), control));
}
