import { ThalwegProvider, useDocument, useForm } from "thalweg/vue";
import { createApp, ref, useTemplateRef, watch } from "vue";
import { createClient, currentId, FIELDS, schema, showText, titleOf } from "./application.js";

const id = ref(currentId());
addEventListener("hashchange", () => (id.value = currentId()));

// Unlike that of React, this view stays when its document changes.
const App = {
    template: `<thalweg-status :titleOf.prop="titleOf" /><p v-if="error" id="error">{{ error.status }}</p>
        <form ref="form"><input v-for="name in FIELDS" :name="name"></form><div ref="text" /><thalweg-threads ref="threads" />`,
    setup() {
        const { document: page, error, retry } = useDocument(id, schema);
        const [text, threads] = [useTemplateRef("text"), useTemplateRef("threads")];
        useForm(useTemplateRef("form"), () => page.value && { container: page.value, value: page.value.initialObjects.fields });
        watch(page, (container, _, onCleanup) => container && onCleanup(showText(container, text.value, threads.value)), { flush: "post" });
        window.retry = retry;
        return { error, FIELDS, titleOf };
    },
};

let app;
window.start = (options) => {
    app?.unmount();
    app = createApp(App).use(ThalwegProvider, { client: createClient(options) });
    app.config.compilerOptions.isCustomElement = (tag) => tag.startsWith("thalweg-");
    app.mount("#app");
};
window.start();
