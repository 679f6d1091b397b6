// Single fields of React, Vue and Angular beside one thalweg-threads, for FieldThreadsIT.
import "@angular/compiler";
import { Component, provideZonelessChangeDetection } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import TextField from "@mui/material/TextField";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { ThalwegField } from "thalweg/angular/forms";
import { Comments } from "thalweg/comments";
import { useField, useForm } from "thalweg/react";
import { useField as useVueField } from "thalweg/vue";
import { createApp, shallowRef } from "vue/dist/vue.esm-bundler.js";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema);
const order = container.initialObjects.order.viewWith(configurations.order).root;
const comments = new Comments({ container, part: "extras" });
const options = (value, name) => ({ container, comments, value, name });
order.lines.insertAtEnd({ article: "axe", count: 2 });
document.querySelector("main").innerHTML = '<form><div id="react"></div><p id="vue"></p><p id="angular"></p></form><thalweg-threads></thalweg-threads>';

function Line({ line }) {
    const { text, setValue, controlRef } = useField(options(line, "article"));
    return <div ref={useForm(options(line))}>
        <TextField ref={controlRef} label="Article" value={text} onChange={({ target }) => setValue(target.value)} />
    </div>;
}

const [root, line] = [createRoot(document.querySelector("#react")), shallowRef()];
window.show = (index) => root.render(<StrictMode><Line line={line.value = order.lines[index]} /></StrictMode>);
window.show(0);

createApp({
    components: { Count: { props: ["text"], template: '<label>Count <input :value="text" disabled></label>' } },
    setup: () => ({ count: useVueField(() => options(line.value, "count")) }),
    template: '<Count :ref="count.controlRef" :text="count.text" />',
}).mount("#vue");

await bootstrapApplication(Component({ selector: "#angular", imports: [ThalwegField], template: '<input aria-label="Title" [thalwegField]="title">' })(class {
    title = options(order, "title");
}), { providers: [provideZonelessChangeDetection()] });

// The element is defined after it has got its properties, as the guide to the WebJar advises.
Object.assign(document.querySelector("thalweg-threads"), { comments, form: document.querySelector("form") });
await import("thalweg/elements");
await container.connected();
document.body.append(Object.assign(document.createElement("p"), { id: "status", textContent: container.connectionState }));
