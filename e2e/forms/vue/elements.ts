import { createApp } from "vue";
import OrderElements from "./OrderElements.vue";

createApp(OrderElements).mount("main");
