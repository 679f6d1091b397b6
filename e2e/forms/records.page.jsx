// Controlled inputs of OutdatedValuesIT, which stay in the page when it shows another record.
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { useField, useStatus } from "thalweg/react";
import { client, id } from "./client.ts";
import { schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema);
const extras = window.extras = container.initialObjects.extras;

function Input({ record, type }) {
    const field = useField({ container, value: extras, name: `${record}-${type}` });
    return <input name={type} type={type} value={field.text} autoFocus={type === "number"} onFocus={field.onFocus} aria-invalid={!!field.error}
        required={type === "email"} onChange={(event) => field.setValue(event.target.value)} />;
}

function Records() {
    const [record, setRecord] = useState(1);
    const { unsaved, connectionState, returnedValues } = useStatus(container);
    return <>
        <Input record={record} type="number" />
        <Input record={record} type="date" />
        <Input record={record} type="email" />
        <button onClick={() => setRecord(record + 1)}>Next</button>
        <p id="status">{unsaved ? "saving" : connectionState}</p>
        <p id="returned">{returnedValues.map(({ text }) => text).join()}</p>
    </>;
}

createRoot(document.querySelector("main")).render(<StrictMode><Records /></StrictMode>);
