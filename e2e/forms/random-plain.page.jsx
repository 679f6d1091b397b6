// The form of FormsRandomIT, without a framework.
import { bindForm } from "thalweg/forms";
import { statusStore } from "thalweg/stores";
import { newRow, SAVE_BUTTONS, start, statusText } from "./random.js";

document.querySelector("main").innerHTML = `
    <p id="status"></p>
    <form>
        <fieldset>
            <input name="title" data-field="title"> <input name="amount" data-field="amount">
            <input name="urgent" data-field="urgent" type="checkbox"> <select name="priority" data-field="priority"></select>
            ${SAVE_BUTTONS}
        </fieldset>
        <button type="button" data-add="lines" data-action="add">Add</button>
        <ul data-rows="lines"><template><li>
            <output name="id"></output>
            <input name="article" data-field="article"> <input name="count" data-field="count">
            <button type="button" data-move="-1" data-action="move">Up</button>
            <button type="button" data-move="2" data-action="move">Down</button>
            <button type="button" data-remove data-action="remove">Remove</button>
        </li></template></ul>
    </form>`;

let ends = [];
await start((container, order) => {
    ends.forEach((end) => end());
    const status = statusStore(container);
    const show = () => (document.getElementById("status").textContent = statusText(status.get(), container));
    ends = [bindForm(document.forms[0], { value: order, container, newRow }), status.subscribe(show)];
    show();
});
