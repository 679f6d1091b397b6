// The form of StrayKeysIT. `show` renders it without a framework, or with the single fields of React, Vue or Angular.
import "@angular/compiler";
import { Component, provideZonelessChangeDetection } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { createRoot } from "react-dom/client";
import { injectValue } from "thalweg/angular";
import { ThalwegField } from "thalweg/angular/forms";
import { messages } from "thalweg/elements";
import { bindForm } from "thalweg/forms";
import * as react from "thalweg/react";
import * as vue from "thalweg/vue";
import { createApp } from "vue/dist/vue.esm-bundler.js";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema);
const order = container.initialObjects.order.viewWith(configurations.order).root;
const optionsOf = (value, name) => ({ container, value, name });
const remove = (line) => order.lines.removeAt(order.lines.indexOf(line));
const main = document.querySelector("main");

function Input({ value, name, type }) {
    const field = react.useField(optionsOf(value, name));
    return <input name={name} type={type} value={field.text} onFocus={field.onFocus} onChange={({ target }) => field.setValue(target.value)} />;
}

/* With their indexes as keys, the controls of a removed row stay for the next one. */
function Order({ byIndex }) {
    return <>
        <Input value={order} name="title" /> <Input value={order} name="budget" />
        {react.useValue(order.lines).map((line, index) => <p key={byIndex ? index : line.id}>
            <Input value={line} name="article" /> <Input value={line} name="count" type="number" />
            <button type="button" onClick={() => remove(line)}>Remove</button>
        </p>)}
    </>;
}

const Field = {
    props: ["value", "name"],
    setup: (props) => ({ field: vue.useField(() => optionsOf(props.value, props.name)) }),
    template: '<input :name="name" :value="field.text" @input="field.setValue($event.target.value)" @focus="field.onFocus">',
};

const BINDINGS = {
    bindForm() {
        main.innerHTML = `<form><input name="title" aria-label="Title"> <input name="budget" aria-label="Budget">
            <div data-rows="lines"><template><p>
                <input name="article" aria-label="Article"> <input name="count" type="number" aria-label="Count">
                <button type="button" data-remove>Remove</button>
            </p></template></div></form>`;
        bindForm(document.forms[0], optionsOf(order));
    },
    react: () => createRoot(main).render(<Order />),
    indexes: () => createRoot(main).render(<Order byIndex />),
    vue: () => createApp({
        components: { Field },
        setup: () => ({ order, remove, lines: vue.useValue(order.lines) }),
        template: `<Field :value="order" name="title" /> <Field :value="order" name="budget" />
            <p v-for="line in lines" :key="line.id">
                <Field :value="line" name="article" /> <Field :value="line" name="count" type="number" />
                <button type="button" @click="remove(line)">Remove</button>
            </p>`,
    }).mount(main),
    angular: () => bootstrapApplication(Component({
        selector: "main",
        imports: [ThalwegField],
        template: `<input name="title" [thalwegField]="of(order, 'title')"> <input name="budget" [thalwegField]="of(order, 'budget')">
            @for (line of lines(); track line.id) {
                <p>
                    <input name="article" [thalwegField]="of(line, 'article')">
                    <input name="count" type="number" [thalwegField]="of(line, 'count')">
                    <button type="button" (click)="remove(line)">Remove</button>
                </p>
            }`,
    })(class {
        order = order;
        remove = remove;
        lines = injectValue(order.lines);
        #options = new Map();
        of(value, name) {
            const key = `${value.id} ${name}`;
            return this.#options.get(key) ?? this.#options.set(key, optionsOf(value, name)).get(key);
        }
    }), { providers: [provideZonelessChangeDetection()] }),
};

await container.connected();
const other = await client.openExisting(id, schema);
const theirs = other.initialObjects.order.viewWith(configurations.order).root;
Object.assign(window, { container, messages, order, theirs, show: async (binding) => void await BINDINGS[binding]() });
document.body.append(Object.assign(document.createElement("thalweg-status"), { container }),
    Object.assign(document.createElement("p"), { id: "status", textContent: "connected" }));
