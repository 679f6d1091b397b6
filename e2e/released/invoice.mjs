// The careful form and the text whose typed values and unsent keys are in data/44f21930/browser.
import { bindForm, bindInput } from "../../web/target/module/forms/index.js";
import {
    InsecureTokenProvider, SchemaFactory, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration,
} from "../../web/target/module/thalweg-full.js";

const types = new SchemaFactory("released");
class Invoice extends types.object("Invoice", { town: types.string, payee: types.string, amount: types.number }) {}
const view = ({ invoice }) => invoice.viewWith(new TreeViewConfiguration({ schema: Invoice }));

export async function showInvoice(url, user, store) {
    document.body.innerHTML = `
        <form><label>Town <input name="town"></label><label>Payee <input name="payee"></label>
        <label>Amount <input name="amount" inputmode="decimal"></label></form><textarea></textarea>`;
    const container = await new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", { id: user }) }).open(
        "invoice", { initialObjects: { invoice: SharedTree, notes: SharedString } },
        { store, typingInterval: 10_000, initialize: (parts) => view(parts).initialize({ town: "Ulm", payee: "Mill", amount: 20 }) });
    bindForm(document.forms[0], { container, value: view(container.initialObjects).root, careful: true });
    bindInput(document.querySelector("textarea"), { container, text: container.initialObjects.notes });
    return container;
}
