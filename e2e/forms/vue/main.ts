import { ThalwegProvider } from "thalweg/vue";
import { createApp } from "vue";
import OrderForm from "./OrderForm.vue";
import { client } from "./target/client";

createApp(OrderForm).use(ThalwegProvider, { client }).mount("main");
