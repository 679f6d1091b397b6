// The React components of WidgetsIT, bound as the manual shows.
import Autocomplete from "@mui/material/Autocomplete";
import TextField from "@mui/material/TextField";
import { AdapterDayjs } from "@mui/x-date-pickers/AdapterDayjs";
import { DatePicker } from "@mui/x-date-pickers/DatePicker";
import { LocalizationProvider } from "@mui/x-date-pickers/LocalizationProvider";
import dayjs from "dayjs";
import { StrictMode, useEffect, useMemo, useState } from "react";
import { createRoot } from "react-dom/client";
import { useForm as useHookForm } from "react-hook-form";
import { NumericFormat } from "react-number-format";
import { useField, useStatus } from "thalweg/react";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema, { store: "orders" });
const order = window.order = container.initialObjects.order.viewWith(configurations.order).root;
const extras = window.extras = container.initialObjects.extras;

function Due() {
    const due = useField({ container, value: order, name: "due" });
    const date = useMemo(() => (due.value ? dayjs(due.value) : null), [due.value]);
    return <DatePicker value={date} onChange={(next) => due.setValue(next?.toDate() ?? null)} disabled={due.disabled}
        slotProps={{ textField: { onFocus: due.onFocus, helperText: due.error } }} />;
}

function Country() {
    const country = useField({ container, value: extras, name: "country" });
    return <Autocomplete id="country" options={["France", "Italy"]} value={country.value ?? null} onChange={(_, next) => country.setValue(next)}
        onFocus={country.onFocus} disabled={country.disabled} renderInput={(input) => <TextField {...input} helperText={country.error} />} />;
}

function Budget() {
    const budget = useField({ container, value: order, name: "budget" });
    return <NumericFormat id="budget" aria-invalid={!!budget.error} thousandSeparator valueIsNumericString value={budget.value ?? ""}
        onValueChange={({ value }) => budget.setValue(value)} onFocus={budget.onFocus} disabled={budget.disabled} />;
}

function Title() {
    const title = useField({ container, value: order, name: "title" });
    const { register, setValue, watch } = useHookForm();
    useEffect(() => setValue("title", title.text), [setValue, title.text]);
    return <>
        <input {...register("title", { onChange: (event) => title.setValue(event.target.value) })} onFocus={title.onFocus} disabled={title.disabled} />
        <output>{watch("title")}</output>
    </>;
}

function Password() {
    const password = useField({ container, value: extras, name: "password" });
    const [shown, setShown] = useState(false);
    return <input id="password" type={shown ? "text" : "password"} value={password.text} onFocus={password.onFocus}
        onChange={(event) => password.setValue(event.target.value)} onDoubleClick={() => setShown(true)} />;
}

function Status() {
    const { unsaved, connectionState } = useStatus(container);
    return <p id="status">{unsaved ? "saving" : connectionState}</p>;
}

createRoot(document.querySelector("main")).render(<StrictMode>
    <LocalizationProvider dateAdapter={AdapterDayjs}><Status /><Title /><Budget /><Password /><Country /><Due /></LocalizationProvider>
</StrictMode>);
