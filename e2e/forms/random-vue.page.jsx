// The form of FormsRandomIT in Vue. Texts are in a component with v-model, and numbers in ordinary controls.
import { useField, useForm, useStatus, useValue } from "thalweg/vue";
import { createApp, shallowRef, useTemplateRef } from "vue/dist/vue.esm-bundler.js";
import { move, newRow, SAVE_BUTTONS, start, statusText } from "./random.js";

const TextField = {
    props: ["container", "value", "name"],
    setup: (props) => ({ field: useField(() => ({ ...props })) }),
    template: `<input v-model="field.text" :data-field="name" :aria-invalid="!!field.error" :disabled="field.disabled" @focus="field.onFocus">`,
};

const Row = {
    components: { TextField },
    props: ["container", "line"],
    setup: (props) => useForm(useTemplateRef("row"), () => ({ container: props.container, value: props.line })),
    template: `<li ref="row">
        <output>{{ line.id }}</output>
        <TextField :container="container" :value="line" name="article" /> <input name="count" data-field="count"> <slot />
    </li>`,
};

const shown = shallowRef();
const app = createApp({
    components: { Row, TextField },
    setup() {
        const options = () => ({ container: shown.value.container, value: shown.value.order });
        useForm(useTemplateRef("form"), options);
        return {
            shown, move, newRow, statusText,
            status: useStatus(() => shown.value.container),
            lines: useValue(() => shown.value.order.lines),
            urgent: useField(() => ({ ...options(), name: "urgent" })),
        };
    },
    template: `
        <p id="status">{{ statusText(status, shown.container) }}</p>
        <form ref="form">
            <fieldset>
                <TextField :container="shown.container" :value="shown.order" name="title" /> <input name="amount" data-field="amount">
                <input v-model="urgent.value" type="checkbox" data-field="urgent" :disabled="urgent.disabled">
                <select name="priority" data-field="priority"></select>
                ${SAVE_BUTTONS}
            </fieldset>
            <button type="button" data-action="add" :disabled="status.readOnly" @click="shown.order.lines.push(newRow())">Add</button>
            <ul><Row v-for="(line, i) in lines" :key="line.id" :container="shown.container" :line="line">
                <button type="button" data-action="move" :disabled="status.readOnly" @click="move(shown.order.lines, line)">Move</button>
                <button type="button" data-action="remove" :disabled="status.readOnly" @click="shown.order.lines.removeAt(i)">Remove</button>
            </Row></ul>
        </form>`,
});

await start((container, order) => {
    const first = !shown.value;
    shown.value = { container, order };
    if (first) {
        app.mount("main");
    }
});
