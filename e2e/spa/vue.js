import { setBackend } from "thalweg/backend";
import "thalweg/document";
import "thalweg/editor";
import "thalweg/elements.css";
import { createApp } from "vue";
import { API, withToken } from "./login";
import ProductPage from "./ProductPage.vue";

setBackend(`${API}/thalweg`, await withToken());
createApp(ProductPage, { id: new URLSearchParams(location.search).get("id") }).mount("#app");
