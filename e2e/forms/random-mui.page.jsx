// The form of FormsRandomIT in React, with the components of MUI.
import Checkbox from "@mui/material/Checkbox";
import MenuItem from "@mui/material/MenuItem";
import Select from "@mui/material/Select";
import TextField from "@mui/material/TextField";
import { StrictMode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { useField, useForm, useStatus, useValue } from "thalweg/react";
import { hasSave, move, newRow, SAVE_BUTTONS, start, statusText } from "./random.js";

const BUTTONS = { __html: SAVE_BUTTONS };

function Text(options) {
    const field = useField(options);
    return <TextField size="small" slotProps={{ htmlInput: { "data-field": options.name } }} value={field.text} onFocus={field.onFocus}
        onChange={(event) => field.setValue(event.target.value)} error={!!field.error} helperText={field.error} disabled={field.disabled} />;
}

function Choices({ container, order }) {
    const urgent = useField({ container, value: order, name: "urgent" });
    const priority = useField({ container, value: order, name: "priority" });
    return <>
        <Checkbox disableRipple slotProps={{ input: { "data-field": "urgent" } }} checked={urgent.value}
            onChange={(event) => urgent.setValue(event.target.checked)} disabled={urgent.disabled} />
        <Select size="small" sx={{ width: 100 }} SelectDisplayProps={{ "data-field": "priority" }} MenuProps={{ transitionDuration: 0 }}
            value={priority.value} onChange={(event) => priority.setValue(event.target.value)} disabled={priority.disabled}>
            <MenuItem value="LOW">LOW</MenuItem>
            <MenuItem value="HIGH">HIGH</MenuItem>
        </Select>
    </>;
}

function Status({ container }) {
    return <p id="status">{statusText(useStatus(container), container)}</p>;
}

function Returned({ container }) {
    return useStatus(container).returnedValues.map(({ text }, i) => <p key={i} className="thalweg-returned"><q>{text}</q></p>);
}

function Action({ container, name, run }) {
    return <button type="button" data-action={name} disabled={useStatus(container).readOnly} onClick={run}>{name}</button>;
}

function Order({ container, order }) {
    const { lines } = order;
    const form = useForm({ container, value: order });
    return <>
        <Status container={container} />
        <fieldset ref={hasSave ? form : undefined}>
            <Text container={container} value={order} name="title" />
            <Text container={container} value={order} name="amount" />
            <Choices container={container} order={order} />
            <span dangerouslySetInnerHTML={BUTTONS} />
        </fieldset>
        <Action container={container} name="add" run={() => lines.push(newRow())} />
        <ul>{useValue(lines).map((line) => <li key={line.id}>
            <output>{line.id}</output>
            <Text container={container} value={line} name="article" />
            <Text container={container} value={line} name="count" />
            <Action container={container} name="move" run={() => move(lines, line)} />
            <Action container={container} name="remove" run={() => lines.removeAt(lines.indexOf(line))} />
        </li>)}</ul>
        <Returned container={container} />
    </>;
}

const root = createRoot(document.querySelector("main"));
await start((container, order) => flushSync(() => root.render(<StrictMode><Order container={container} order={order} /></StrictMode>)));
