// The page of ElementsScenario. A framework's bundle from e2e/forms renders the elements, and imports a second copy of their module.
import { addElements, openOrder, query } from "./order-page.mjs";

const BUNDLES = { react: "elements/page.js", vue: "vue/elements.js", angular: "angular/main.js" };

document.dir = "rtl";
// The windows of Firefox and WebKit cannot be this narrow.
document.documentElement.style.width = "320px";
await openOrder();
if (query.framework === "plain") {
    await addElements();
} else {
    await import("thalweg/elements");
    await import(new URL(`/forms/target/${BUNDLES[query.framework]}`, location.href).href);
}
