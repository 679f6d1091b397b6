// Loads the demo program, preferably as WebAssembly, and defines the custom element <thalweg-demo>.

const base = new URL("./", import.meta.url);
const programs = new Map();
const STRUCTURES = ["map", "text", "counter", "pn-counter", "or-map", "claims", "directory", "cell", "registers", "queue", "tasks",
  "pact-map", "g-counter", "g-set", "2p-set", "or-set", "tree", "matrix"];
const COMPILING = "This program is still being compiled. The demo will appear here when it is ready.";

/**
 * Loads a demo program once for the page: the larger one only if the structures need it. prefer is "wasm-gc", "js", or empty to
 * choose automatically. waiting receives a message for the user while ./demo is compiling the program.
 */
export function load(prefer = "", structures = [], waiting = () => {}) {
  const name = structures.includes("tree") || structures.includes("matrix") ? "full" : "thalweg";
  if (!programs.has(name)) {
    performance.mark("thalweg-asked");
    const listeners = [];
    const program = start(prefer, name, () => listeners.forEach((listener) => listener(COMPILING))).catch((cause) => {
      // The next demo retries: the network may be available again.
      programs.delete(name);
      throw missing(cause);
    });
    programs.set(name, { program, listeners });
  }
  const { program, listeners } = programs.get(name);
  listeners.push(waiting);
  return program.finally(() => listeners.splice(listeners.indexOf(waiting), 1));
}

/**
 * Loads a program of the site. name is the name of its files in app/. If ./demo is still compiling it, this calls waiting and
 * polls until the program is available.
 */
export async function start(prefer, name, waiting = () => {}) {
  const target = prefer || new URLSearchParams(location.search).get("target") || "";
  for (let attempt = 0; ; attempt++) {
    try {
      return await fetchProgram(target, name, attempt);
    } catch (error) {
      if (!(await building())) {
        throw error;
      }
      waiting();
      await new Promise((resolve) => setTimeout(resolve, 2000));
    }
  }
}

/** Returns whether ./demo is still building parts of the site. */
export function building() {
  return fetch(new URL("app/compiling.json", base), { cache: "no-store" }).then((response) => response.ok, () => false);
}

async function fetchProgram(prefer, name, attempt) {
  const began = performance.now();
  if (prefer !== "js" && hasWasmGc()) {
    try {
      const wasm = new URL(`app/${name}.wasm`, base).href;
      preload(wasm);
      const { load } = await import(new URL("app/thalweg.wasm-runtime.js", base).href);
      const { exports } = await load(wasm);
      return { exports, target: "wasm-gc", file: `${name}.wasm`, began };
    } catch (error) {
      // A strict content security policy blocks the WebAssembly runtime, but not JavaScript.
      console.warn("Thalweg: WebAssembly could not start, using JavaScript.", error);
    }
  }
  // Browsers cache the failure to load a module, so each attempt needs a different address.
  const exports = await import(new URL(`app/${name}.js${attempt ? `?${attempt}` : ""}`, base).href);
  return { exports, target: "js", file: `${name}.js`, began };
}

/** Starts loading a file that will be needed soon. */
function preload(href) {
  const hint = document.createElement("link");
  hint.rel = "preload";
  hint.as = "fetch";
  hint.crossOrigin = "anonymous";
  hint.href = href;
  document.head.append(hint);
}

/** Whether the browser supports WebAssembly GC: then a module with a struct type is valid. */
function hasWasmGc() {
  return typeof WebAssembly === "object"
    && WebAssembly.validate(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 0x5f, 1, 0x7f, 0));
}

/** Starts a demo in an element and returns a function that stops it. web/README.md describes the performance marks. */
export async function mount(place, options = {}, tell = () => {}, waiting) {
  const checked = check(options);
  return show(await load(options.target, options.structures, waiting), place, checked, tell);
}

/** Converts the texts among the options, and throws an error with a message for the user if one is invalid. */
function check({ structures = [], server, latency, clients, target, ...others }) {
  const require = (valid, name, value, wanted) => {
    if (!valid) {
      throw new Error(`${name} must be ${wanted}, was "${value}".`);
    }
  };
  const [millis, count] = [Number(latency ?? 300), Number(clients ?? 2)];
  structures.forEach((each) => require(STRUCTURES.includes(each), "structure", each, `one of ${STRUCTURES.join(", ")}`));
  require(millis >= 0 && millis <= 2000, "latency", latency, "a number of milliseconds from 0 to 2000");
  require(/^[!-~]{0,200}$/.test(others.document ?? "") && !/[/\\?#%]/.test(others.document ?? ""), "document", others.document,
    "at most 200 printable ASCII characters without spaces and any of /\\?#%");
  require(count === 2 || count === 3, "clients", clients, "2 or 3");
  require(!target || target === "js" || target === "wasm-gc", "target", target, "js or wasm-gc");
  return { ...others, structures, server: serverAddress(server), latency: millis, clients: count, target };
}

function show({ exports, target, file, began }, place, options, tell) {
  performance.mark("thalweg-loaded");
  const url = new URL("app/" + file, base).href;
  const entry = performance.getEntriesByName(url)[0];
  const id = exports.mount(place, JSON.stringify({
    ...options,
    target,
    base: base.href,
    loadMillis: Math.round(performance.now() - began),
    transferBytes: entry ? entry.encodedBodySize || entry.decodedBodySize || 0 : 0,
  }), (name, detail) => tell(name, JSON.parse(detail)));
  performance.mark("thalweg-mounted");
  return () => exports.unmount(id);
}

function missing(cause) {
  return new Error(`The demo could not be loaded from ${base.href}. Are all files of the folder there, not only `
    + "thalweg-demo.js? The browser’s console has the details.", { cause });
}

/**
 * Converts a URL, a host with an optional port, or a path on the host of the page to the URL of a service. Returns an empty
 * text if there is none, and throws an error with a message for the user if the address is invalid.
 */
export function serverAddress(text = "") {
  const value = text.trim();
  if (!value) {
    return "";
  }
  const complete = /^(https?:|wss?:|[a-z][a-z0-9+.-]*:\/\/)/i.test(value) || /^[./]/.test(value);
  const scheme = location.protocol === "https:" ? "https" : "http";
  let url;
  try {
    url = new URL(complete ? value : `${scheme}://${value}`, document.baseURI);
  } catch {
    // Reported below, like other invalid addresses.
  }
  // Chromium accepts spaces in a host name and encodes them as %20.
  if (!url || !/^(https?|wss?):$/.test(url.protocol) || /%|^$/.test(url.hostname) || url.username || url.search
    || url.hash) {
    throw new Error(`"${value}" is not the address of a server. Write https://example.com/path, example.com:7070 or /path.`);
  }
  return url.href.replace(/^ws/i, "http");
}

/** Converts the attributes of an element to the options of the demo. */
function optionsOf(element) {
  const words = (name) => (element.getAttribute(name) ?? "").split(/[\s,]+/).filter(Boolean);
  return {
    structures: words("structure"),
    server: element.getAttribute("server") ?? "",
    document: (element.getAttribute("document") ?? "").trim(),
    latency: element.getAttribute("latency"),
    loopback: element.hasAttribute("loopback"),
    clients: element.getAttribute("clients"),
    target: element.getAttribute("target") ?? "",
    embedded: true,
  };
}

/*
 * Reserves the height of the demo while it loads, so that the content below it does not move. The widths are those of
 * rig/columns.css. A demo with one panel has no picker.
 */
const ROOM = `
  :host { display: block; container: thalweg / inline-size; }
  .waiting { min-height: 890px; }
  .waiting.several { min-height: 960px; }
  @container thalweg (min-width: 560px) {
    .waiting { min-height: 770px; }
    .waiting.several { min-height: 880px; }
  }
  @container thalweg (min-width: 900px) {
    .waiting { min-height: 510px; }
    .waiting.several { min-height: 555px; }
  }
  .waiting p { margin: 0; padding: 1rem; animation: appear 0s 0.5s both; }
  .failed p { margin: 0; padding: 1rem; border: 1px solid; }
  @keyframes appear { from { visibility: hidden; } }
`;

let styles;

/**
 * Loads the styles of the demo once for the page. A link element would load them again whenever the demo moves within the
 * page, and show the demo without styles meanwhile.
 */
function loadStyles() {
  styles ??= sheet("rig.css").catch((cause) => {
    styles = undefined;
    throw missing(cause);
  });
  return styles;
}

let fonts;

/**
 * Adds the fonts to the page once. Font faces have no effect in a shadow root, only in the document. A link element would be
 * removed by sites that replace their head on navigation.
 */
function loadFonts() {
  fonts ??= sheet("fonts.css").then(
    (faces) => document.adoptedStyleSheets.push(faces),
    (error) => console.warn("Thalweg: the fonts could not be loaded.", error),
  );
}

async function sheet(name) {
  const response = await fetch(new URL(name, base));
  if (!response.ok) {
    throw new Error(`${response.url}: status ${response.status}`);
  }
  // Constructed style sheets resolve relative URLs against the page.
  const text = (await response.text()).replaceAll('url("', `url("${base.href}`);
  return new CSSStyleSheet().replace(text);
}

class ThalwegDemo extends HTMLElement {
  static observedAttributes = ["structure", "server", "document", "latency", "loopback", "clients", "target"];

  #place = document.createElement("div");
  #room = new CSSStyleSheet();
  /* The current demo, which may still be loading: {options, stop}; null while the element is disconnected. */
  #shown = null;
  /* The id of the document, so that it is opened again if the element is removed and inserted again. */
  #document = "";

  constructor() {
    super();
    this.#room.replaceSync(ROOM);
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [this.#room];
    root.append(this.#place);
  }

  connectedCallback() {
    loadFonts();
    if (!this.#shown) {
      this.#wait();
    }
    this.#settle();
  }

  disconnectedCallback() {
    this.#settle();
  }

  attributeChangedCallback() {
    this.#settle();
  }

  /*
   * Starts or stops the demo after the running script has ended. To move the element, a script removes and inserts it: then
   * the demo continues.
   */
  #settle() {
    queueMicrotask(() => {
      const options = this.isConnected ? JSON.stringify(optionsOf(this)) : null;
      if (options === (this.#shown?.options ?? null)) {
        return;
      }
      if (this.#shown && options !== null) {
        // Different attributes start a new demo with a new document.
        this.#document = "";
      }
      this.#shown?.stop();
      this.#shown = null;
      if (options !== null) {
        this.#shown = { options, stop() {} };
        this.#start(this.#shown);
      }
    });
  }

  async #start(run) {
    const tell = (name, detail) => {
      this.#document = detail.document;
      this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
    };
    this.#wait();
    try {
      const options = check(JSON.parse(run.options));
      const waiting = (text) => run === this.#shown && this.#wait(text);
      const [program, sheet] = await Promise.all([load(options.target, options.structures, waiting), loadStyles()]);
      if (run !== this.#shown) {
        return;
      }
      this.shadowRoot.adoptedStyleSheets = [this.#room, sheet];
      run.stop = show(program, this.#place, { ...options, document: options.document || this.#document }, tell);
      this.#place.className = "";
    } catch (error) {
      console.error(error);
      if (run === this.#shown) {
        this.#say("failed", "alert", error.message);
      }
    }
  }

  #wait(text = "Loading the demo …") {
    const several = optionsOf(this).structures.length !== 1;
    this.#say(several ? "waiting several" : "waiting", "status", text);
  }

  #say(state, role, text) {
    this.#place.className = state;
    const line = document.createElement("p");
    line.setAttribute("role", role);
    line.textContent = text;
    this.#place.replaceChildren(line);
  }
}

if (!customElements.get("thalweg-demo")) {
  customElements.define("thalweg-demo", ThalwegDemo);
}
