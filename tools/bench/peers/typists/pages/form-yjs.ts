import { open, synced } from "./provider.ts";

const provider = await open("form");
const order = provider.document.getMap<string>("order");
document.querySelectorAll("input").forEach((input) => {
    const show = () => (input.value = order.get(input.name) ?? "");
    const write = () => order.set(input.name, input.value);
    if (input.value !== input.defaultValue) write();
    order.observe(show);
    show();
    input.addEventListener("change", write);
});
bound(() => synced(provider));
