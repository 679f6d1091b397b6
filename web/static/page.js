// Starts the demo of the front page with the options in the address.
import { building, mount, serverAddress } from "./thalweg-demo.js";

const query = new URLSearchParams(location.search);

const fragment = () => new URLSearchParams(location.hash.slice(1));
const say = (text) => (document.querySelector("[data-rig] .stamp").textContent = text);

const place = document.querySelector("[data-mount]");
const control = (name) => place.querySelector(`[data-control=${name}]`);
const notice = document.querySelector("[data-notice]");

// The settings of the links outlast a reload. A cut does not, because a client needs its link to start.
const LINKS = "thalweg-demo-links";
const links = performance.getEntriesByType("navigation")[0]?.type === "reload" && inSession((stored) => JSON.parse(stored[LINKS])) || {};
addEventListener("pagehide", () => inSession((stored) => (stored[LINKS] = JSON.stringify({
  latency: control("latency")?.value,
  jitter: control("jitter")?.checked,
  cut: document.querySelector(".rig[data-state=cut]") !== null,
}))));

// The browser may deny access to the storage.
function inSession(use) {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

mount(place, {
  structures: [],
  server: query.get("server") ?? "",
  document: fragment().get("doc") ?? "",
  latency: links.latency ?? query.get("latency"),
  loopback: query.has("loopback"),
  clients: query.get("clients"),
  target: query.get("target"),
  embedded: false,
}, undefined, say).then(() => {
  if (links.jitter) {
    control("jitter").click();
  }
  if (links.cut) {
    notice.textContent = "The reload has restored the links that you had cut.";
  }
  resume().catch(console.error);
  [...document.querySelectorAll("[data-rig] [data-tab]")].find(({ dataset }) => dataset.tab === query.get("tab"))?.click();
}).catch((error) => {
  say(error.message);
  console.error(error);
});

// The tabs "Document", "Form", "Rule" and "History" are a program of their own, editors/src/tabs, loaded for the first one.
const tabs = document.querySelector("[data-tabs]");
let program;
let tab;

place.addEventListener("click", async ({ target, isTrusted }) => {
  const button = target.closest("[data-tab], [data-pick]");
  if (!button) {
    return;
  }
  tab = button.dataset.tab;
  tabs.hidden = !tab;
  if (isTrusted) {
    notice.replaceChildren();
  }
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
      loaded.show(tabs, tab, serverAddress(query.get("server") ?? ""), control("latency"));
    }
  }
});

// The work of a tab from before a reload waits in the session storage, under a key with the id of its document.
async function resume() {
  const keys = inSession(Object.keys)?.filter((key) => key.startsWith("thalweg/")) ?? [];
  const waiting = Object.entries({ Document: "report", Form: "form", Rule: "rule" })
    .filter(([, id]) => keys.some((key) => key.includes(`thalweg-demo-${id}-`))).map(([title]) => title);
  if (waiting.length > 0) {
    place.dataset.unsaved = waiting.join(", ");
    place.dispatchEvent(new Event("thalweg-unsaved"));
    const loaded = await (program ??= loadTabs());
    if (!loaded) {
      program = undefined;
    }
    await loaded?.resume(waiting.map((title) => title.toLowerCase()), serverAddress(query.get("server") ?? ""), control("latency"));
  }
}

addEventListener("beforeunload", (event) => {
  const demos = [place, document.querySelector("#large > thalweg-demo")?.shadowRoot];
  if (place.dataset.unsaved || demos.some((demo) => demo?.querySelector("[data-at-risk]"))) {
    event.preventDefault();
  }
});

// Words of the headline select their tabs, and keep the document.
for (const link of document.querySelectorAll("a[data-selects]")) {
  link.addEventListener("click", (event) => {
    const button = place.querySelector(`[data-tab=${link.dataset.selects}]`);
    if (button) {
      event.preventDefault();
      button.click();
    }
  });
}

document.querySelector("[data-invite]").addEventListener("click", async () => {
  if (!fragment().has("doc")) {
    notice.textContent = "The document has no address yet. Try again when the demo is connected.";
    return;
  }
  const address = Object.assign(document.createElement("code"), { textContent: location.href });
  // Only secure pages have a clipboard.
  const copied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
  notice.replaceChildren(`${copied ? "The address is copied." : "Copy this address."} Open it in a second browser or window, and edit in both: `, address);
  if (!copied) {
    getSelection().selectAllChildren(address);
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
