// A form with optional objects in jsdom, and a user who does in it what a browser does for keys, clicks and reloads.
import { JSDOM } from "jsdom";
import { bindForm } from "thalweg/forms";
import { SchemaFactory, SharedTree, TreeViewConfiguration } from "thalweg/app";
import { affectedBy, statusStore } from "thalweg/stores";
import { SingleField } from "./node_modules/thalweg/forms/field/single.js";

const sf = new SchemaFactory("orders");
const tags = sf.optional(sf.array(sf.string));
class Bank extends sf.object("Bank", { code: sf.number, name: sf.string }) {}
class Payment extends sf.object("Payment", {
    amount: sf.number, count: sf.number, note: sf.string, urgent: sf.boolean, kind: sf.optional(sf.string), tags, bank: sf.optional(Bank),
}) {}
class Address extends sf.object("Address", { city: sf.string, zip: sf.optional(sf.number), tags }) {}
class Order extends sf.object("Order", { total: sf.optional(sf.number), payment: sf.optional(Payment), address: sf.optional(Address) }) {}
const configuration = new TreeViewConfiguration({ schema: Order });
const schema = { initialObjects: { order: SharedTree } };

export const INPUTS = ["total", "payment.amount", "payment.count", "payment.note", "payment.bank.code", "payment.bank.name", "address.city", "address.zip"];
export const SELECT = "payment.kind";
export const CHECKBOX = "payment.urgent";
export const LISTS = ["payment.tags", "address.tags"];
/** The values of all choices. */
export const VALUES = Array.from({ length: 30 }, (_, index) => String(100 + index));

const HTML = `<form>${INPUTS.map((name) => `<input name="${name}">`).join("")}
    <select name="${SELECT}">${["", ...VALUES].map((value) => `<option>${value}</option>`).join("")}</select>
    ${LISTS.flatMap((name) => VALUES.map((value) => `<input type="checkbox" name="${name}" value="${value}">`)).join("")}
    <input type="checkbox" name="${CHECKBOX}"></form><button></button>`;

/* The binding reads globals, and all pages are in one process. So they share the storage, whose keys name the user. */
const { sessionStorage } = new JSDOM("", { url: "http://localhost" }).window;

export class FormUser {
    /** @param components whether the page binds each field as `useField` does */
    constructor(name, client, components) {
        Object.assign(this, { name, client, components });
    }

    async open() {
        const initialize = ({ order }) => order.viewWith(configuration).initialize({});
        const container = this.container = await this.client.open("order", schema, { initialize });
        const value = this.order = container.initialObjects.order.viewWith(configuration).root;
        this.window = Object.defineProperty(new JSDOM(HTML, { pretendToBeVisual: true }).window, "sessionStorage", { value: sessionStorage });
        [this.online, this.hidden, this.work] = [true, false, []];
        container.watchReturnedWork((work) => (this.work = work));
        this.#activate();
        const [form] = this.window.document.forms;
        this.controls = new Map([...INPUTS, SELECT, CHECKBOX, ...LISTS].map((name) => [name, [...form.querySelectorAll(`[name="${name}"]`)]]));
        if (this.components) {
            this.controls.forEach((controls, name) => this.#render(controls, new SingleField({ container, value, name, userOnly: false })));
        } else {
            bindForm(form, { container, value });
        }
    }

    #render(controls, field) {
        const [first] = controls;
        const isList = LISTS.includes(first.name);
        const isChecked = (control, value) => (isList ? value?.includes(control.value) ?? false : value === true);
        const valueOf = (control) => (isList ? this.shown(first.name) : control.type === "checkbox" ? control.checked : control.value);
        const show = () => {
            const { value, text } = field.store.get();
            controls.forEach((control) => Object.assign(control, control.type === "checkbox" ? { checked: isChecked(control, value) } : { value: text }));
        };
        field.store.subscribe(show);
        show();
        for (const control of controls) {
            control.addEventListener("focus", field.onFocus);
            control.addEventListener(first.type === "text" ? "input" : "change", () => field.setValue(valueOf(control)));
        }
    }

    #activate() {
        const { document, MutationObserver, AbortController } = this.window;
        Object.assign(globalThis, { document, MutationObserver, AbortController });
    }

    #fire(target, type) {
        target.dispatchEvent(new this.window.Event(type, { bubbles: true }));
    }

    /** The name of the control that has the focus. */
    get focused() {
        return this.window.document.activeElement.name;
    }

    /** Goes to a field, or leaves the form. */
    focus(name, value) {
        this.#activate();
        const controls = this.controls.get(name) ?? [this.window.document.querySelector("form + button")];
        const control = controls.find((each) => each.value === value) ?? controls[0];
        control.focus();
        return control;
    }

    /** Replaces the text of an input, or chooses an option. */
    enter(name, value) {
        const control = this.focus(name, value);
        if (control.type === "checkbox") {
            control.click();
        } else {
            control.value = value;
            this.#fire(control, control.type === "text" ? "input" : "change");
        }
    }

    press(key) {
        this.#activate();
        this.window.document.activeElement.dispatchEvent(new this.window.KeyboardEvent("keydown", { key, bubbles: true }));
    }

    hide() {
        this.#activate();
        this.#fire(this.window, "pagehide");
        this.hidden = true;
    }

    /** Call it after `hide`. */
    async reload() {
        const kept = Object.entries(sessionStorage);
        await this.container.close();
        // A page that has ended writes nothing.
        sessionStorage.clear();
        kept.forEach(([key, value]) => sessionStorage.setItem(key, value));
        await this.open();
    }

    static clearStorage() {
        sessionStorage.clear();
    }

    stored(name) {
        const value = name.split(".").reduce((node, key) => node?.[key], this.order);
        return (Array.isArray(value) ? [...value] : [String(value ?? "")]).filter(Boolean);
    }

    shown(name) {
        return this.controls.get(name).filter((control) => control.type !== "checkbox" || control.checked).map(({ value }) => value).filter(Boolean);
    }

    get unsaved() {
        return statusStore(this.container).get().unsaved;
    }

    get returned() {
        return [...statusStore(this.container).get().returnedValues.flatMap(({ text }) => text.split("\n")),
            ...this.work.flatMap((work) => affectedBy(work).words)];
    }
}
