// A page without a framework. The parameter `dialog` selects a native dialog that is removed when it closes, or Bootstrap's modal.
import * as bootstrap from "bootstrap";
import "bootstrap/dist/css/bootstrap.css";
import "./target/backend";
import { withToken } from "./login";

const parameters = new URLSearchParams(location.search);
const app = document.getElementById("app");
const offer = (buttons) => `<thalweg-document name="product-${parameters.get("id")}"><form method="dialog">
    <input name="name" aria-label="New name"> <input name="price" aria-label="New price"> <button data-thalweg-save>Save</button> ${buttons}
    </form></thalweg-document>`;
const modal = (id, content) => `<div id="${id}" class="modal fade" tabindex="-1"><div class="modal-dialog"><div class="modal-content">${content}</div></div></div>`;
const toggle = (id, label) => `<button type="button" data-bs-toggle="modal" data-bs-target="#${id}">${label}</button>`;

function openNative() {
    const dialog = document.createElement("dialog");
    dialog.setAttribute("closedby", "any");
    dialog.innerHTML = offer('<button formnovalidate>Cancel</button> <button type="button" id="swap">Swap</button>');
    // This runs before the listener of the binding.
    dialog.addEventListener("close", () => dialog.remove());
    // As htmx would, this replaces the dialog and its tag.
    dialog.querySelector("#swap").addEventListener("click", () => (dialog.remove(), openNative()));
    app.appendChild(dialog).showModal();
}

await withToken();
app.innerHTML = "<thalweg-status></thalweg-status>";
if (parameters.get("dialog") === "native") {
    app.appendChild(Object.assign(document.createElement("button"), { textContent: "Change the offer" })).addEventListener("click", openNative);
} else {
    app.insertAdjacentHTML("beforeend", toggle("offer", "Change the offer") + modal("help", `${toggle("offer", "Return")} <button type="button" data-bs-dismiss="modal">Close</button>`)
        + modal("offer", offer(`<button type="button" data-bs-dismiss="modal">Cancel</button> ${toggle("help", "Help")}`)));
    const offerModal = app.querySelector("#offer");
    offerModal.addEventListener("thalweg-saved", () => bootstrap.Modal.getInstance(offerModal).hide());
}
