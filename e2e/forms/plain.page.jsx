// The form of FormsIT, without a framework.
import { bindForm, bindInput } from "thalweg/forms";
import { clearStore, ThalwegClient } from "thalweg/app";
import { statusStore, unsentDocuments } from "thalweg/stores";
import { client, id, newLine } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

document.querySelector("main").innerHTML = `
    <form>
        <label>Title <input name="title" required></label>
        <label>Budget <input name="budget"></label>
        <label>Due <input name="due" type="date"></label>
        <label><input name="urgent" type="checkbox"> Urgent</label>
        <select name="priority" aria-label="Priority"></select>
        <label><input name="payment" type="radio" value="CARD"> Card</label>
        <label><input name="payment" type="radio" value="INVOICE"> Invoice</label>
        <textarea name="notes" aria-label="Notes"></textarea>
        <ul data-rows="lines"><template><li>
            <input name="article" aria-label="Article">
            <input name="count" type="number" aria-label="Count">
            <button type="button" data-move="-1">Up</button>
            <button type="button" data-remove>Remove</button>
        </li></template></ul>
        <button type="button" data-add="lines">Add</button>
    </form>
    <p id="status"></p>`;

const container = await client.openExisting(id, schema);

/** Binds the form to a document or a draft, instead of the previous one. */
function bind(next) {
    window.unbind?.();
    const order = window.order = next.initialObjects.order.viewWith(configurations.order).root;
    const editable = (name) => name !== "priority" || !order.urgent;
    window.unbind = bindForm(document.forms[0], { value: order, container: next, editable, newRow: newLine });
}

bind(container);
const status = statusStore(container);
const show = () => (document.getElementById("status").textContent = status.get().unsaved ? "saving" : status.get().connectionState);
status.subscribe(show);
show();
const openDraft = () => client.draft(id, schema);
const openAgain = (options) => client.openExisting(id, schema, options);
Object.assign(window, { bind, bindForm, bindInput, clearStore, client, container, openAgain, openDraft, schema, statusStore, ThalwegClient, unsentDocuments });
