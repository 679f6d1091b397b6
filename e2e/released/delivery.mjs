// The form whose unsent edits and typed values are in data/ae5d505f/browser.
import { bindForm } from "../../web/target/module/forms/index.js";
import { InsecureTokenProvider, SchemaFactory, SharedTree, ThalwegClient, TreeViewConfiguration } from "../../web/target/module/thalweg-full.js";

const types = new SchemaFactory("released");
class Address extends types.object("Address", { street: types.optional(types.string), town: types.optional(types.string) }) {}
class Delivery extends types.object("Delivery", { note: types.string, mail: types.string, address: types.optional(Address) }) {}
const view = ({ delivery }) => delivery.viewWith(new TreeViewConfiguration({ schema: Delivery }));

export async function showDelivery(url, user, store) {
    document.body.innerHTML = `<form><input name="note"><input name="mail" type="email"><input name="address.street"><input name="address.town"></form>`;
    const container = await new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", user) }).open(
        "delivery", { initialObjects: { delivery: SharedTree } }, { store, initialize: (parts) => view(parts).initialize({ note: "", mail: "" }) });
    bindForm(document.forms[0], { container, value: view(container.initialObjects).root });
    return container;
}
