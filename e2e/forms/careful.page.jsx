// The form of CarefulFormsIT. `show` binds its fields either with bindForm or with useField.
import { createRoot } from "react-dom/client";
import { ThalwegClient } from "thalweg/app";
import "thalweg/elements";
import { useField, useForm } from "thalweg/react";
import { id, newLine } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const query = new URLSearchParams(location.search);
const fetchToken = () => (window.refusal ? Promise.reject(window.refusal) : query.get("token"));
const container = await new ThalwegClient({ url: query.get("url"), tokenProvider: { fetchToken } }).openExisting(id, schema);
const order = container.initialObjects.order.viewWith(configurations.order).root;
const options = { container, value: order };

const Named = ({ name, children }) => <div>{children({ name })}</div>;

function Controlled({ name, children }) {
    const { text, setValue, onFocus, error, answers } = useField({ ...options, name });
    return <div>
        {children({ name, "data-unbound": "", "value": text, onFocus, "onChange": ({ target }) => setValue(target.value) })}
        {error && <span className="thalweg-error">{error}</span>}
        {answers.map(({ label, choose }) => <button type="button" key={label} onClick={choose}>{label}</button>)}
    </div>;
}

function Order({ Field }) {
    return <form ref={useForm({ ...options, newRow: newLine })}>
        <Field name="title">{(props) => <textarea aria-label="Description" {...props} />}</Field>
        <Field name="budget">{(props) => <input aria-label="Spending limit" {...props} />}</Field>
        <Field name="due">{(props) => <input type="date" {...props} />}</Field>
        <Field name="priority">{(props) => <select {...props}><option>LOW</option><option>HIGH</option></select>}</Field>
        <Field name="payment">{(props) => ["CARD", "INVOICE"].map((value) =>
            <input type="radio" key={value} {...props} value={value} checked={props.value && props.value === value} />)}</Field>
        <ul data-rows="lines"><template><li>
            <input name="article" aria-label="Article" />
            <button type="button" data-move="-1">Up</button>
            <button type="button" data-remove="">Remove</button>
            <button type="button" data-remove="" data-thalweg-confirm="For good?">Delete</button>
        </li></template></ul>
        <p data-new-row="lines"><input name="count" /><button type="button" data-add="lines">Add</button></p>
    </form>;
}

await container.connected();
const root = createRoot(document.querySelector("main"));
Object.assign(window, { container, order, show: (binding) => root.render(<Order Field={binding === "useField" ? Controlled : Named} />) });
document.body.append(Object.assign(document.createElement("thalweg-status"), { container }),
    Object.assign(document.createElement("p"), { id: "status", textContent: "connected" }));
