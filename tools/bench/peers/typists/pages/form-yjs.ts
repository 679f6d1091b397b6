import { open } from "./provider.ts";

const order = (await open("form")).document.getMap<string>("order");
document.querySelectorAll("input").forEach((input) => {
  const show = () => (input.value = order.get(input.name) ?? "");
  order.observe(show);
  show();
  input.addEventListener("change", () => order.set(input.name, input.value));
});
dispatchEvent(new Event("editable"));
