// The application around the guide's components for Vue. A further page has a date input, which passes a text on only when it is finished.
import "./target/backend";
import { createApp, h } from "vue";
import { createRouter, createWebHashHistory, RouterView } from "vue-router";
import { createVuetify } from "vuetify";
import { VApp, VBtn, VCard, VCardActions, VDateInput, VDialog, VTextField } from "vuetify/components";
import "vuetify/styles";
import LaunchPage from "./LaunchPage.vue";
import { withToken } from "./login";
import ProductPage from "./target/ProductPage.vue";
import ShopHeader from "./target/ShopHeader.vue";

const router = createRouter({ history: createWebHashHistory(), routes: [
    { path: "/", component: { render: () => h("h1", "All products") } },
    { path: "/products/:id", component: ProductPage, props: true },
    { path: "/launches/:id", component: LaunchPage, props: true },
] });

await withToken();
createApp({ render: () => h(VApp, () => [h(ShopHeader), h(RouterView)]) })
    .use(router).use(createVuetify({ components: { VBtn, VCard, VCardActions, VDateInput, VDialog, VTextField } })).mount("#app");
await router.isReady();
globalThis.go = (path) => router.push(path);
