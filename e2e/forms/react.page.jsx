// The form of FormsIT in React.
import { StrictMode, Suspense } from "react";
import { createRoot } from "react-dom/client";
import { ThalwegProvider, useDocument, useForm, useStatus, useTree, useValue } from "thalweg/react";
import { client, id, newLine } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

function Row({ container, lines, line }) {
    const { readOnly } = useStatus(container);
    return (
        <li ref={useForm({ value: line, container })}>
            <input name="article" aria-label="Article" />
            <input name="count" type="number" aria-label="Count" />
            <button type="button" disabled={readOnly} onClick={() => lines.moveToIndex(lines.indexOf(line) - 1, lines.indexOf(line))}>Up</button>
            <button type="button" disabled={readOnly} onClick={() => lines.removeAt(lines.indexOf(line))}>Remove</button>
        </li>
    );
}

function Order() {
    const container = window.container = useDocument(id, schema);
    const order = window.order = useTree(container.initialObjects.order, configurations.order);
    const urgent = useValue(order, (order) => order.urgent);
    const status = useStatus(container);
    const form = useForm({ value: order, container, editable: (name) => name !== "priority" || !urgent });
    return (
        <>
            <form ref={form}>
                <label>Title <input name="title" required /></label>
                <label>Budget <input name="budget" /></label>
                <label>Due <input name="due" type="date" /></label>
                <label><input name="urgent" type="checkbox" /> Urgent</label>
                <select name="priority" aria-label="Priority" />
                <label><input name="payment" type="radio" value="CARD" /> Card</label>
                <label><input name="payment" type="radio" value="INVOICE" /> Invoice</label>
                <textarea name="notes" aria-label="Notes" />
                <ul>{useValue(order.lines).map((line) => <Row key={line.id} container={container} lines={order.lines} line={line} />)}</ul>
                <button type="button" disabled={status.readOnly} onClick={() => order.lines.push(newLine())}>Add</button>
            </form>
            <p id="status">{status.unsaved ? "saving" : status.connectionState}</p>
        </>
    );
}

createRoot(document.querySelector("main")).render(
    <StrictMode><ThalwegProvider client={client}><Suspense><Order /></Suspense></ThalwegProvider></StrictMode>,
);
