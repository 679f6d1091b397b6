/*
 * The console: session, menu, and which view is shown. The address of a view is in the fragment: #/documents/acme/plan.
 *
 * A view is a function that reads what it shows and returns elements. It is called again every few seconds and after each
 * action, and only the differences reach the page. So views keep no elements, start no timers and handle no failures.
 */
import { get, post } from "./api.js";
import { actionButton, h, keepFocus, runActions, time, update } from "./dom.js";
import { completeLogin, invitationView, linkView, loginView, resetView } from "./login.js";
import { accountView } from "./account.js";
import { clientsView } from "./clients.js";
import { documentView } from "./document.js";
import { documentsView, localFirstView } from "./documents.js";
import { overviewView } from "./overview.js";
import { tenantView, tenantsView } from "./tenants.js";
import { usersView } from "./users.js";

const INTERVAL_MILLIS = 2000;
const SILENCE_SECONDS = 5;

const content = document.getElementById("content");
const menu = document.getElementById("menu");
const problem = document.getElementById("problem");
const who = document.getElementById("who");

const VIEWS = {
  overview: { title: "Overview", view: overviewView, administrator: true },
  documents: { title: "Documents", view: (at) => (at.path.length > 2 ? documentView(at) : documentsView(at)), manager: true },
  "local-first": { title: "Documents", view: localFirstView, manager: true, within: "documents" },
  clients: { title: "Clients", view: clientsView, manager: true },
  tenants: { title: "Tenants", view: (at) => (at.path.length > 1 ? tenantView(at) : tenantsView(at)), manager: true },
  users: { title: "Users", view: usersView, administrator: true },
  account: { title: "Account", view: accountView },
};

/* The address that is shown or being loaded, with what its view remembers, and what was drawn for it and when. */
let visit = null;
let loading = new AbortController();
let timer;
/* The id of the user, until they sign out. */
let signedIn = null;

const allowed = (session, { administrator, manager }) =>
  session.user.administrator || (!administrator && (!manager || session.managed.length > 0));

const decode = (text) => {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
};

/* Returns what the user may do, or null before the login. */
async function readSession(signal) {
  try {
    const me = await get("accounts/me", signal);
    return { ...me, managed: me.tenants.filter(({ role }) => role === "owner" || role === "admin") };
  } catch (error) {
    if (error.status === 401) return null;
    throw error;
  }
}

const developmentWarning = () => h("section", { class: "notice" }, h("p", { class: "error", role: "note" },
  "The key of the development tenant 'tinylicious' is public: everyone who reaches this service can create, read and edit that tenant's documents. Start the service with --no-development-tenant, and without that key."));

async function signOut() {
  await post("accounts/logout");
  signedIn = null;
}

function drawMenu(session, current) {
  update(menu, session && h("ul", null, Object.entries(VIEWS).filter(([, view]) => allowed(session, view) && !view.within)
    .map(([name, { title }]) => h("li", { key: name }, h("a", { href: `#/${name}`, "aria-current": name === current ? "page" : null }, title)))));
  update(who, session && [`${session.user.name}${session.user.administrator ? ", administrator" : ""} ·`, actionButton("Sign out", signOut, "plain")]);
}

function closeDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
}

/* Shows a problem above whatever part of the page is visible. */
function showProblem(text) {
  update(problem, [visit.lostError, text].filter(Boolean).join(" ") || null);
}

/* Marks what the page shows as outdated. */
function showOutdated(reason) {
  showProblem(`${reason}.${visit.drawn ? ` This page shows the state of ${time(visit.drawn.time)}.` : ""} Trying again.`);
  for (const stamp of content.querySelectorAll(".stamp")) {
    stamp.textContent = "State unknown";
    stamp.classList.add("warning");
  }
}

function draw(name, title, nodes) {
  document.title = `${title} – Thalweg console`;
  if (visit.drawn?.name !== name) {
    closeDialogs();
    content.replaceChildren();
  }
  const restoreFocus = keepFocus();
  update(content, nodes);
  restoreFocus();
  if (!visit.drawn && visit.followed) {
    content.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  visit.drawn = { name, time: Date.now() };
  showProblem(null);
}

/* Returns the page for a link with a secret, or for a user without a session; otherwise null. */
async function entrance(at) {
  const [, link, text] = /^#(code|reset|invitation|login-error)=(.+)$/.exec(location.hash) ?? [];
  const secret = link && decode(text);
  const enter = () => history.replaceState(null, "", "#/");
  if (link === "code") return linkView(at, secret, enter);
  if (link === "reset") return resetView(at, secret, enter);
  if (link === "invitation") return invitationView(at, secret, enter, signOut);
  if (at.session) return null;
  return loginView(at, link ? secret : signedIn && "Your session has ended.", link ? enter : () => {});
}

async function load(at) {
  at.session = await readSession(at.signal);
  if (at.session?.user.id !== visit.user) {
    visit.user = at.session?.user.id;
    visit.state = {};
    visit.cache = new Map();
  }
  signedIn = visit.user ?? signedIn;
  at.state = visit.state;
  const page = await entrance(at);
  if (page) {
    at.interval = null;
    drawMenu(null);
    draw(at.title, at.title, page);
    return;
  }
  const [place, query] = location.hash.replace(/^#\/?/, "").split("?");
  const path = place.split("/").map(decode);
  const permitted = Object.keys(VIEWS).filter((name) => allowed(at.session, VIEWS[name]));
  const name = permitted.includes(path[0]) ? path[0] : permitted[0];
  Object.assign(at, { path: name === path[0] ? path : [name], query: new URLSearchParams(query), title: VIEWS[name].title });
  drawMenu(at.session, VIEWS[name].within ?? name);
  const { developmentKey } = at.session.user.administrator ? await at.recent("settings", 60, () => get("console/tenants", at.signal)) : {};
  const nodes = await VIEWS[name].view(at);
  draw(name, at.title, [developmentKey ? developmentWarning() : null, nodes]);
}

function fail(error) {
  const temporary = error.status === 0 || error.status === 429 || error.status >= 500;
  if (temporary && visit.drawn && visit.drawn.name !== "error") {
    showOutdated(error.message.replace(/; try again.*/, ""));
  } else {
    visit.cache = new Map();
    draw("error", "Error", h("section", null, h("h1", null, "This cannot be shown"), h("p", { class: "error", role: "alert" }, error.message)));
  }
}

/* Returns the result of a function, which is called again only for another version. */
async function cached(name, version, read) {
  const { cache } = visit;
  if (cache.get(name)?.version !== version) cache.set(name, { version, value: await read() });
  return cache.get(name).value;
}

/* The same for a result that may be some seconds old. */
const recent = (name, seconds, read) => cached(name, Math.floor(Date.now() / 1000 / seconds), read);

/* Changes the address without leaving the view, so that the browser's history has what was entered. */
function replaceAddress(hash) {
  history.replaceState(null, "", hash);
  visit.address = location.hash;
  refresh();
}

/* Ends the refresh that is running or planned. Returns the signal for the next work, whose silence is shown. */
function restart() {
  loading.abort();
  loading = new AbortController();
  clearTimeout(timer);
  timer = setTimeout(() => showOutdated(`The service has not responded for ${SILENCE_SECONDS} seconds`), SILENCE_SECONDS * 1000);
  return loading.signal;
}

/** Shows the present state of the current address, and plans the next refresh. */
async function refresh() {
  if (visit?.address !== location.hash) {
    closeDialogs();
    visit = { address: location.hash, followed: visit !== null, state: {}, cache: new Map() };
  }
  const started = performance.now();
  const at = { signal: restart(), interval: INTERVAL_MILLIS, refresh, cached, recent, replaceAddress };
  try {
    await load(at);
  } catch (error) {
    if (at.signal.aborted) return;
    // The session has ended since the start of this refresh.
    if (error.status === 401) at.interval = 0;
    else fail(error);
  }
  if (at.signal.aborted) return;
  clearTimeout(timer);
  // A slow view must not keep the service busy.
  if (at.interval !== null) timer = setTimeout(() => document.hidden || refresh(), Math.max(at.interval, 4 * (performance.now() - started)));
}

/* Nothing is read during an action, which may delete what the view shows. */
async function act(action) {
  restart();
  visit.lostError = null;
  let result;
  try {
    result = await action();
  } catch (error) {
    refresh();
    throw error;
  }
  await refresh();
  return result;
}

runActions(act, (error) => {
  visit.lostError = `${error.message}.`;
  showProblem(null);
});
addEventListener("hashchange", refresh);
addEventListener("online", refresh);
document.addEventListener("visibilitychange", () => document.hidden || refresh());
document.querySelector(".skip").addEventListener("click", (event) => {
  event.preventDefault();
  content.focus();
});

const [, loginCode] = /^#login=(.+)$/.exec(location.hash) ?? [];
if (loginCode) {
  history.replaceState(null, "", await completeLogin(decode(loginCode)).then(() => "#/", (error) => `#login-error=${encodeURIComponent(error.message)}`));
}
refresh();
