// The components of UserOnlyIT: those of MUI, and in each framework a number input that reports its limit by itself.
import "@angular/compiler";
import { Component, forwardRef, provideZonelessChangeDetection, signal } from "@angular/core";
import { NG_VALUE_ACCESSOR } from "@angular/forms";
import { bootstrapApplication } from "@angular/platform-browser";
import Checkbox from "@mui/material/Checkbox";
import MenuItem from "@mui/material/MenuItem";
import Select from "@mui/material/Select";
import Slider from "@mui/material/Slider";
import { AdapterDayjs } from "@mui/x-date-pickers/AdapterDayjs";
import { DatePicker } from "@mui/x-date-pickers/DatePicker";
import { LocalizationProvider } from "@mui/x-date-pickers/LocalizationProvider";
import dayjs from "dayjs";
import { StrictMode, useEffect, useMemo } from "react";
import { createRoot } from "react-dom/client";
import { ThalwegField } from "thalweg/angular/forms";
import { useField } from "thalweg/react";
import { useField as useVueField } from "thalweg/vue";
import { createApp, h, watch } from "vue";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const MAX = 100;
const container = await client.openExisting(id, schema);
const order = container.initialObjects.order.viewWith(configurations.order).root;
const options = { container, value: order };
const count = { ...options, value: order.lines[0], name: "count" };
const main = document.querySelector("main");

/** Counts how often a component has reported its limit. */
function limit(value, report) {
    if (value > MAX) {
        window.limits++;
        report(MAX);
    }
}

function Choices() {
    const urgent = useField({ ...options, name: "urgent" });
    const priority = useField({ ...options, name: "priority" });
    const due = useField({ ...options, name: "due" });
    const amount = useField(count);
    const date = useMemo(() => (due.value ? dayjs(due.value) : null), [due.value]);
    return <LocalizationProvider dateAdapter={AdapterDayjs}>
        <Checkbox checked={urgent.value} onChange={(event) => urgent.setValue(event.target.checked)} />
        <Select value={priority.value} onChange={(event) => priority.setValue(event.target.value)}>
            <MenuItem value="LOW">Low</MenuItem>
            <MenuItem value="HIGH">High</MenuItem>
        </Select>
        <DatePicker value={date} onChange={(next) => due.setValue(next?.toDate() ?? null)} slotProps={{ textField: { onFocus: due.onFocus } }} />
        <Slider value={amount.value} onChange={(_, next) => amount.setValue(next)} />
    </LocalizationProvider>;
}

function LimitedInReact() {
    const { value, text, setValue, onFocus } = useField(count);
    useEffect(() => limit(value, setValue), [value, setValue]);
    return <input id="count" value={text} onChange={(event) => setValue(event.target.value)} onFocus={onFocus} onBlur={() => limit(value, setValue)} />;
}

const LimitedInVue = {
    setup() {
        const field = useVueField(() => count);
        watch(() => field.value, (value) => limit(value, field.setValue), { immediate: true, flush: "post" });
        return () => h("input", {
            id: "count", value: field.text, onFocus: field.onFocus,
            onInput: (event) => field.setValue(event.target.value), onBlur: () => limit(field.value, field.setValue),
        });
    },
};

class Limited {
    value = signal("");

    writeValue(value) {
        this.value.set(value);
        this.limit();
    }

    limit() {
        limit(this.value(), this.report);
    }

    registerOnChange(report) {
        this.report = report;
    }

    registerOnTouched() {}
}

class LimitedInAngular {
    count = count;
}

const inReact = (element) => createRoot(main).render(<StrictMode>{element}</StrictMode>);
const views = {
    mui: () => inReact(<Choices />),
    react: () => inReact(<LimitedInReact />),
    vue: () => createApp(LimitedInVue).mount(main),
    angular: () => bootstrapApplication(Component({
        selector: "main",
        imports: [ThalwegField, Component({
            selector: "limited-number",
            providers: [{ provide: NG_VALUE_ACCESSOR, useExisting: forwardRef(() => Limited), multi: true }],
            template: '<input id="count" [value]="value()" (input)="value.set($event.target.value); report(value())" (blur)="limit()">',
        })(Limited)],
        template: '<limited-number [thalwegField]="count" />',
    })(LimitedInAngular), { providers: [provideZonelessChangeDetection()] }),
};

await container.connected();
Object.assign(window, { container, order, count, limits: 0 });
// As in an application with a router, a click shows the view.
main.before(...Object.entries(views).map(([name, onclick]) => Object.assign(document.createElement("button"), { id: name, textContent: name, onclick })),
    Object.assign(document.createElement("p"), { id: "status", textContent: "connected" }));
