// Starts the demo of the front page with the options in the address.
import { building, mount, serverAddress } from "./thalweg-demo.js";

const query = new URLSearchParams(location.search);

const fragment = () => new URLSearchParams(location.hash.slice(1));
const say = (text) => (document.querySelector("[data-rig] .stamp").textContent = text);

mount(document.querySelector("[data-mount]"), {
  structures: [],
  server: query.get("server") ?? "",
  document: fragment().get("doc") ?? "",
  latency: query.get("latency"),
  loopback: query.has("loopback"),
  clients: query.get("clients"),
  target: query.get("target"),
  embedded: false,
}, undefined, say).then(() => {
  [...document.querySelectorAll("[data-rig] [data-tab]")].find(({ dataset }) => dataset.tab === query.get("tab"))?.click();
}).catch((error) => {
  say(error.message);
  console.error(error);
});

// The tabs "Document", "Form", "Rule" and "History" are a program of their own, editors/src/tabs, loaded for the first one.
const tabs = document.querySelector("[data-tabs]");
let program;
let tab;

document.querySelector("[data-mount]").addEventListener("click", async ({ target }) => {
  const button = target.closest("[data-tab], [data-pick]");
  if (!button) {
    return;
  }
  tab = button.dataset.tab;
  tabs.hidden = !tab;
  const address = new URL(location);
  if (tab) {
    address.searchParams.set("tab", tab);
  } else if (address.searchParams.has("tab")) {
    address.searchParams.delete("tab");
  }
  history.replaceState(history.state, "", address);
  if (tab) {
    const loaded = await (program ??= loadTabs());
    if (!loaded) {
      program = undefined;
    } else if (tab) {
      loaded.show(tabs, tab, serverAddress(query.get("server") ?? ""), document.querySelector("[data-rig] [data-control=latency]"));
    }
  }
});

async function loadTabs() {
  const line = Object.assign(document.createElement("p"), { role: "status", textContent: "Loading …" });
  tabs.replaceChildren(line);
  const styles = Object.assign(document.createElement("link"), { rel: "stylesheet", href: "tabs.css" });
  const styled = new Promise((done) => (styles.onload = styles.onerror = done));
  document.head.append(styles);
  for (let retry = false; ; retry = true) {
    // Browsers cache the failure to load a module, so each attempt needs a different address.
    const load = () => import(`./editors/tabs.js${retry ? `?${Date.now()}` : ""}`).catch(() => undefined);
    let loaded = await load();
    if (!loaded?.show && !(await building())) {
      // The build may have ended between the two requests.
      retry = true;
      loaded = await load();
      if (!loaded?.show) {
        line.textContent = loaded
          ? "This page was built without this tab, which needs npm. Install Node.js 26 or newer, and start ./demo again."
          : "This tab could not be loaded. Select it again to retry.";
        return undefined;
      }
    }
    if (loaded?.show) {
      await styled;
      return loaded;
    }
    line.textContent = "This tab is still being built. It will appear here when it is ready.";
    await new Promise((resolve) => setTimeout(resolve, 2000));
  }
}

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
