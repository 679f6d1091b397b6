/* Elements. All text becomes text nodes, so nothing that users write is interpreted as HTML. */
const SVG = "http://www.w3.org/2000/svg";

const LISTENERS = ["onclick", "oninput", "onsubmit"];
const PROPERTIES = [...LISTENERS, "key", "kept"];
/* Labels and hints keep the ids with which they were first shown, and the user opens and closes details. */
const KEPT_ATTRIBUTES = ["id", "for", "aria-describedby", "open"];

const present = (children) => children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== false);

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (PROPERTIES.includes(name)) element[name] = value;
    else if (value === true) element.setAttribute(name, "");
    else if (value !== false && value !== null && value !== undefined) element.setAttribute(name, value);
  }
  for (const child of present(children)) element.append(child);
  return element;
}

/**
 * Creates an HTML element. Attributes that begin with "on" are listeners. For `update`, `key` tells the element from its
 * siblings, and `kept` marks one that only its listeners change.
 */
export const h = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

/** Returns how many characters two texts have in common at their start, and then at their end. */
export function commonEnds(one, other) {
  const shorter = Math.min(one.length, other.length);
  let start = 0;
  while (start < shorter && one[start] === other[start]) start++;
  let end = 0;
  while (end < shorter - start && one[one.length - 1 - end] === other[other.length - 1 - end]) end++;
  return [start, end];
}

function patch(shown, next) {
  if (shown instanceof Text) {
    if (shown.data === next.data) return;
    const [start, end] = commonEnds(shown.data, next.data);
    shown.replaceData(start, shown.length - start - end, next.data.slice(start, next.length - end));
  } else if (!shown.kept) {
    for (const name of LISTENERS) if (shown[name] !== next[name]) shown[name] = next[name];
    for (const name of new Set([...shown.getAttributeNames(), ...next.getAttributeNames()])) {
      const value = next.getAttribute(name);
      if (value === shown.getAttribute(name) || KEPT_ATTRIBUTES.includes(name) || (name === "tabindex" && shown.heir)) continue;
      if (value === null) shown.removeAttribute(name);
      else shown.setAttribute(name, value);
    }
    update(shown, [...next.childNodes]);
  }
}

/**
 * Gives an element other children, and changes only what differs. So scroll positions, the focus, the selection and what
 * the user has typed remain. Most of the new nodes are discarded, so their listeners must not refer to them.
 */
export function update(parent, children) {
  const identity = (node) => `${node.nodeName} ${node.key ?? node.getAttribute?.("class")}`;
  const unused = new Map();
  for (const node of [...parent.childNodes].reverse()) {
    if (!unused.has(identity(node))) unused.set(identity(node), []);
    unused.get(identity(node)).push(node);
  }
  const nodes = present([children]).map((child) => {
    const next = child instanceof Node ? child : new Text(child);
    const shown = unused.get(identity(next))?.pop();
    if (shown) patch(shown, next);
    return shown ?? next;
  });
  for (const node of [...unused.values()].flat()) node.remove();
  let position = parent.firstChild;
  for (const node of nodes) {
    if (node === position) position = node.nextSibling;
    else parent.insertBefore(node, position);
  }
}

/** Returns a function that finds a place for the focus if it has been lost since: the nearest element that is left of its own. */
export function keepFocus() {
  const around = [];
  for (let element = document.activeElement; element && element !== document.body; element = element.parentElement) around.push(element);
  return () => {
    const left = around.find(({ isConnected }) => isConnected);
    if (!left || document.activeElement !== document.body) return;
    // Not the next button, which a second Enter would press.
    if (left !== around[0]) Object.assign(left, { heir: true, tabIndex: -1 });
    left.focus({ preventScroll: true });
  };
}

/** Creates an SVG element. */
export const svg = (tag, attributes, ...children) => fill(document.createElementNS(SVG, tag), attributes, children);

const numbers = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });
const dates = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });
const seconds = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "medium" });
const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

export const number = (value) => numbers.format(value);
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`;
export const date = (millis) => h("time", { datetime: new Date(millis).toISOString() }, dates.format(millis));
export const dateText = (millis) => dates.format(millis);
export const dateAndSeconds = (millis) => h("time", { datetime: new Date(millis).toISOString() }, seconds.format(millis));
export const time = (millis) => clock.format(millis);

function readsAsJson(text) {
  // Exceptions are slow, and a document can have many strings.
  if (!/^\s*([-\d"[{]|true|false|null)/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns a stored value as a text. A string has quotation marks if it is blank, or would read as another value. */
export const valueText = (value) => (typeof value === "string" && value.trim() !== "" && !readsAsJson(value) ? value : JSON.stringify(value));

/** Shows a part of a long text on request. */
export const folded = (text) => h("details", { class: "folded" }, h("summary", null, count(text.length, "more character")), text);

export const section = (title, ...content) => h("section", { key: title }, h("h2", null, title), content);

/** Names a user in a table. Names need not differ. */
export const person = ({ id, name, email, locked }) => [name, locked && [", ", h("strong", { class: "error" }, "locked")], h("code", null, email ?? id)];

/**
 * Creates a table. On narrow screens each row becomes a paragraph.
 *
 * @param columns each with a title and a function that returns the content of its cell; the first one names the row
 * @param key returns what identifies a row
 */
export function table(label, columns, rows, empty, key = ({ id }) => id) {
  if (rows.length === 0) return h("p", { class: "empty" }, empty);
  const [first, ...others] = columns;
  return h("table", { key: label, class: "ledger", "aria-label": label },
    h("thead", null, h("tr", null, columns.map(({ title }) => h("th", { scope: "col" }, title)))),
    h("tbody", null, rows.map((row) => h("tr", { key: key(row) }, h("th", { scope: "row" }, first.cell(row)),
      others.map(({ title, cell, plain }) => h("td", { "data-label": plain ? null : title }, cell(row)))))));
}

let fields = 0;

/** Creates an input with its label, or a select if there are options, each a value or a value and its text. */
export function field(label, attributes, options, hint) {
  const id = `field-${++fields}`;
  const input = options
    ? h("select", { id, ...attributes }, options.map((option) => {
      const [value, text] = Array.isArray(option) ? option : [option, option];
      return h("option", { key: value, value, selected: value === attributes?.value }, text);
    }))
    : h("input", { id, autocomplete: "off", ...attributes });
  if (hint) input.setAttribute("aria-describedby", `${id}-hint`);
  return h("p", { key: label, class: "field" }, h("label", { for: id }, label), input,
    hint && h("span", { class: "note", id: `${id}-hint` }, hint));
}

export const checkbox = (label, name, checked) => h("label", { class: "choice" }, h("input", { type: "checkbox", name, checked }), label);

let runner;

/**
 * Sets how the actions of all forms run.
 *
 * @param run receives a function that performs an action
 * @param lost receives an error whose form is no longer shown
 */
export function runActions(run, lost) {
  runner = { run, lost };
}

/* The form is busy until the page shows the result. Its button is not disabled, because it would lose the focus. */
async function submit(event, action) {
  event.preventDefault();
  const shown = event.currentTarget;
  const [button, error, done] = [".submit", ":scope > .error", ":scope > .done"].map((part) => shown.querySelector(part));
  if (button.ariaDisabled) return;
  button.ariaDisabled = "true";
  // The outcomes of earlier actions may no longer be true.
  for (const outcome of document.querySelectorAll("form > :is(.error, .done)")) outcome.textContent = "";
  try {
    const message = await runner.run(() => action(Object.fromEntries(new FormData(shown)), shown));
    if (typeof message === "string") done.textContent = message;
    shown.closest("dialog")?.close();
  } catch (failure) {
    if (shown.isConnected) {
      error.textContent = failure.message;
      error.scrollIntoView({ block: "nearest" });
    } else {
      runner.lost(failure);
    }
  }
  button.ariaDisabled = null;
}

/* The second click of a double click can follow a response. */
function ignoreSecondClick(event) {
  if (event.detail > 1) event.preventDefault();
}

function formOf(content, label, style, action, attributes, cancel) {
  const button = h("button", { kept: true, class: `submit ${style}`, onclick: ignoreSecondClick }, label);
  return h("form", { key: label, ...attributes, onsubmit: (event) => submit(event, action) }, content, h("p", { class: "actions" }, button, cancel),
    h("p", { kept: true, class: "error", role: "alert" }), h("p", { kept: true, class: "done", role: "status" }));
}

/** Creates a form. An error of its action, or a text that it returns, is shown below the fields. */
export const form = (content, label, action, attributes) => formOf(content, label, "primary", action, attributes);

/** Creates a button that sends a request. An error is shown beside it. */
export const actionButton = (label, action, style = "") => formOf([], label, style, action, { class: "action" });

/** Creates a button that sends no request. Buttons that replace each other share a key, and so the focus. */
export const button = (label, onclick, key = label) => h("button", { key, type: "button", onclick }, label);

/** Shows a form in a dialog, which closes when its action has succeeded. */
export function dialog(title, content, label, action, style = "primary") {
  const cancel = button("Cancel", () => shown.close());
  const shown = h("dialog", { "aria-label": title }, h("h2", null, title), formOf(content, label, style, action, null, cancel));
  // Otherwise a second Enter on the button that opens the dialog would confirm it.
  cancel.autofocus = !shown.querySelector("input, select");
  const restoreFocus = keepFocus();
  shown.addEventListener("close", () => {
    shown.remove();
    restoreFocus();
  });
  document.body.append(shown);
  shown.showModal();
}

/**
 * Asks before an action that cannot be undone.
 *
 * @param text a paragraph's text, or elements
 * @param word what must be typed, or nothing
 * @param action called once after the confirmation; its error is shown
 */
export const confirmed = (title, text, word, label, action) => dialog(title, [typeof text === "string" ? h("p", null, text) : text,
  word && field("Type the name to confirm", { name: "word", required: true, spellcheck: "false", autocapitalize: "off", placeholder: word })],
label, async ({ word: typed }) => {
  if (word && typed !== word) throw new Error(`This is not '${word}'`);
  await action();
}, "primary destructive");

/** Shows a secret with a button that copies it. */
export function secret(label, text) {
  const copy = h("button", {
    kept: true,
    type: "button",
    onclick: async () => {
      try {
        await navigator.clipboard.writeText(text);
        copy.textContent = "Copied";
      } catch {
        getSelection().selectAllChildren(value);
      }
    },
  }, "Copy");
  const value = h("code", { "data-secret": label }, text);
  return h("p", { key: text, class: "secret" }, h("span", { class: "note" }, label), value, copy);
}
