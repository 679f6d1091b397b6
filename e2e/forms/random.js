// What the pages of FormsRandomIT share: the document, drafts, and the description of the page that the test reads.
import { bindInput } from "thalweg/forms";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/random-schema.ts";

/** Whether the fields above the list are in a fieldset with these buttons. */
export const hasSave = new URLSearchParams(location.search).has("save");
export const SAVE_BUTTONS = hasSave ? `<button type="button" data-thalweg-save="fieldset" data-action="apply">Save</button>
    <button type="reset" data-action="reset">Cancel</button>` : "";
export const newRow = () => ({ article: "", count: 0 });
export const statusText = ({ unsaved }, container) => ("merge" in container ? "Draft" : unsaved ? "Not saved" : "Saved");

/** Moves a row up, or the first one to the end. */
export function move(lines, line) {
    const index = lines.indexOf(line);
    lines.moveToIndex(index === 0 ? lines.length : index - 1, index);
}

// Messages move the controls below them by a row. Painting would only cost time.
document.head.insertAdjacentHTML("beforeend", `<style>
    .thalweg-error { display: block; }
    output { display: none; }
    body { opacity: 0; }
    *, ::before, ::after { caret-animation: manual; transition: none !important; animation: none !important; }
</style>`);
document.body.insertAdjacentHTML("afterbegin", `<nav>
    <button data-action="draft">Draft</button> <button data-action="save">Save</button> <button data-action="cancel">Cancel</button>
    <a data-action="link" href="${location.search}&amp;next">Next</a> <textarea data-action="notes"></textarea>
</nav>`);

// Like the controls for a new row, it gets the Tab that leaves the last row.
document.body.append(document.createElement("input"));

const all = (selector) => [...document.querySelectorAll(selector)];
const rowOf = (element) => element.closest("li")?.querySelector("output").textContent ?? "";
const keyOf = (element) => `${rowOf(element)}/${element.dataset.field}`;

function centreOf(element) {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

/* By their places when the test has last looked at the page. */
const targets = new Map();

function place(element) {
    const { x, y } = centreOf(element);
    targets.set(`${x} ${y}`, element);
    return { x, y, enabled: !element.disabled && element.ariaDisabled !== "true" };
}

/* A first click whose target has moved since then does nothing. This is the only slip that the test excuses. */
let missed = false;
for (const type of ["mousedown", "mouseup", "click"]) {
    addEventListener(type, (event) => {
        const { clientX, clientY, detail, target } = event;
        if (type === "mousedown") {
            const aimed = detail === 1 && targets.get(`${clientX} ${clientY}`);
            const { x, y } = aimed ? centreOf(aimed) : {};
            missed = !!aimed && !aimed.contains(target) && (x !== clientX || y !== clientY || !!target.closest(".thalweg-removed"));
        }
        if (missed && detail > 0) {
            event.preventDefault();
            event.stopImmediatePropagation();
        }
    }, true);
}

addEventListener("click", ({ target }) => target.matches(".thalweg-unsaved :last-child") && sessionStorage.setItem("asked", "yes"), true);

function takeReturned() {
    const works = JSON.parse(sessionStorage.getItem(id) ?? "[]");
    sessionStorage.removeItem(id);
    return works;
}

/* Work can return after the test has last looked at a page. */
function listen(container) {
    container.onReturnedWork(({ document: seen }) =>
        sessionStorage.setItem(id, JSON.stringify([...takeReturned(), JSON.stringify(seen.initialObjects.order.toJson())])));
}

/** @param render shows the form of a container in place of the previous one */
export async function start(render) {
    const container = await client.openExisting(id, schema, { store: new URLSearchParams(location.search).get("store") ?? undefined });
    const show = (each) => render(each, each.initialObjects.order.viewWith(configurations.order).root);
    const notes = document.querySelector("nav textarea");
    const removed = [];
    let draft;
    let busy = 0;
    let merges = 0;

    const actions = {
        async draft() {
            if (!draft) {
                listen(draft = await client.draft(id, schema));
                show(draft);
            }
        },
        async save() {
            if (await draft?.merge().then(() => true, (error) => (error.status === 403 || error.code === "state" ? false : Promise.reject(error)))) {
                merges++;
                await actions.cancel();
            }
        },
        async cancel() {
            const closed = draft?.close();
            draft = undefined;
            show(container);
            await closed;
        },
    };
    const run = (action) => action && (busy++, action().finally(() => busy--));
    addEventListener("click", ({ target }) => {
        if (target.dataset.action === "remove") {
            removed.push(rowOf(target));
        }
        run(actions[target.dataset.action]);
    }, true);
    addEventListener("keydown", ({ key }) => key === "F2" && run(actions.save));
    bindInput(notes, { container, text: container.initialObjects.notes });
    listen(container);
    show(container);

    window.container = container;
    window.isBusy = () => busy > 0;
    window.look = () => (targets.clear(), JSON.stringify({
        status: document.querySelector("#status")?.textContent ?? "",
        settled: container.connectionState === "connected" && !container.dirty && !container.readOnly,
        merges,
        missed,
        inNotice: document.activeElement.matches(".thalweg-removed *"),
        notes: notes.value,
        sharedNotes: container.initialObjects.notes.getText(),
        active: document.activeElement.dataset.field ? keyOf(document.activeElement) : "",
        controls: all("[data-field]").map((control) => ({
            key: keyOf(control),
            value: control.type === "checkbox" ? String(control.checked) : control.value ?? control.textContent,
            invalid: control.ariaInvalid === "true",
            ...place(control),
        })),
        buttons: all("[data-action]").map((button) => ({ key: button.dataset.action, value: rowOf(button), invalid: false, ...place(button) })),
        returnedValues: all(".thalweg-returned q").flatMap((quote) => quote.textContent.split("\n")),
        returnedWork: takeReturned(),
        removed: removed.splice(0),
    }));
}
