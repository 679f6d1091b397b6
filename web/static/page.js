// Starts the demo of the front page with the options in the address.
import { mount } from "./thalweg-demo.js";

const query = new URLSearchParams(location.search);

const fragment = () => new URLSearchParams(location.hash.slice(1));

mount(document.querySelector("[data-mount]"), {
  structures: [],
  server: query.get("server") ?? "",
  document: fragment().get("doc") ?? "",
  latency: Number(query.get("latency") ?? 300),
  loopback: query.has("loopback"),
  clients: Number(query.get("clients") ?? 2),
  embedded: false,
}).catch((error) => {
  const stamp = document.querySelector("[data-rig] .stamp");
  stamp.textContent = error.message;
  console.error(error);
});

// Trees and matrices are in a larger program, which is loaded when their section is opened.
document.querySelector("#large").addEventListener("toggle", ({ target }) => {
  target.append(target.querySelector("template").content);
}, { once: true });

// If the id of the document in the address changes, the page is reloaded. A link to a section of the page must not remove
// the id.
addEventListener("hashchange", ({ oldURL, newURL }) => {
  const [shown, wanted] = [oldURL, newURL].map((url) => new URLSearchParams(new URL(url).hash.slice(1)).get("doc"));
  if (shown && !wanted) {
    history.replaceState(history.state, "", "#doc=" + shown);
  } else if (wanted !== shown) {
    location.reload();
  }
});
