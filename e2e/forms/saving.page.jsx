// The page of the tests that extend SavingForms. `show` binds their HTML as a form, and outlasts a reload.
import Checkbox from "@mui/material/Checkbox";
import MenuItem from "@mui/material/MenuItem";
import Select from "@mui/material/Select";
import TextField from "@mui/material/TextField";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { UndoRedoStackManager } from "thalweg/app";
import "thalweg/elements";
import { bindForm } from "thalweg/forms";
import { useField, useForm } from "thalweg/react";
import { affectedBy, whenSaved } from "thalweg/stores";
import { client, id, newLine } from "./client.ts";
import { watchFormats } from "./node_modules/thalweg/document/formats.js";
import { configurations, schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema, { store: sessionStorage.getItem("store") ?? undefined });
const order = container.initialObjects.order.viewWith(configurations.order).root;
const options = { container, value: order };
const main = document.querySelector("main");

/* The choices pass neither `onFocus` nor `controlRef`. */
function Components() {
    const [title, urgent, priority] = [useField({ ...options, name: "title" }), useField({ ...options, name: "urgent" }), useField({ ...options, name: "priority" })];
    return <form ref={useForm(options)}>
        <TextField id="title" value={title.text} onChange={(event) => title.setValue(event.target.value)} onFocus={title.onFocus}
            ref={title.controlRef} helperText={title.error} />
        <Checkbox id="urgent" checked={urgent.value} onChange={(event) => urgent.setValue(event.target.checked)} />
        <Select id="priority" value={priority.value} onChange={(event) => priority.setValue(event.target.value)} MenuProps={{ transitionDuration: 0 }}>
            <MenuItem value="LOW">LOW</MenuItem>
            <MenuItem value="HIGH">HIGH</MenuItem>
        </Select>
        <button data-thalweg-save="">Save</button> <button type="reset">Cancel</button>
    </form>;
}

/* Nothing but its event tells that this is a password. */
function Password() {
    const { text, setValue } = useField({ ...options, name: "title" });
    return <input type="password" value={text} onChange={(event) => setValue(event.target.value)} />;
}

function show(html) {
    sessionStorage.setItem("html", html);
    if (html === "components" || html === "password") {
        createRoot(main).render(<StrictMode>{html === "password" ? <Password /> : <Components />}</StrictMode>);
    } else {
        main.innerHTML = html;
        main.querySelectorAll("form:not([action])").forEach((form) => bindForm(form, { ...options, newRow: newLine }));
    }
}

await container.connected();
Object.assign(window, { UndoRedoStackManager, affectedBy, bindForm, client, container, id, order, schema, show, watchFormats, whenSaved, saves: 0 });
addEventListener("thalweg-saved", () => window.saves++);
document.body.append(Object.assign(document.createElement("thalweg-status"), { container }));
show(sessionStorage.getItem("html") ?? "");
document.body.append(Object.assign(document.createElement("p"), { id: "status", textContent: "connected" }));
