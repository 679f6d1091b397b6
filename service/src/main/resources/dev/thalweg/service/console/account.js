/* The user's own account: roles, name, password and sessions. */
import { get, pages, path, post, request } from "./api.js";
import { actionButton, button, date, field, form, h, section, table } from "./dom.js";

const BROWSERS = { "Edg/": "Edge", "OPR/": "Opera", "Firefox/": "Firefox", "Chrome/": "Chrome", "Safari/": "Safari" };
const SYSTEMS = ["Windows", "Android", "iPhone", "iPad", "Mac OS", "Linux"];

/* Returns a short name for a program that sends this description of itself. */
function program(client) {
  const browser = Object.keys(BROWSERS).find((mark) => client.includes(mark));
  const system = SYSTEMS.find((name) => client.includes(name));
  return browser ? BROWSERS[browser] + (system ? ` on ${system}` : "") : client || "unknown";
}

/* Lists the documents of the tenants in which the user has no role. */
async function sharedDocuments(at) {
  const { guestOf } = at.session;
  const wanted = at.state.pages ?? 1;
  const lists = await Promise.all(guestOf.map(({ id }) => pages(`accounts/${path("tenants", id, "documents")}`, {}, "documents", wanted, at.signal)));
  const rows = lists.flatMap((list, index) => list.rows.map((row) => ({ ...row, tenant: guestOf[index] })));
  return rows.length > 0 && section("Shared with you", table("Your documents", [
    { title: "Document", cell: ({ id }) => id }, { title: "Tenant", cell: ({ tenant }) => tenant.name }, { title: "Your role", cell: ({ role }) => role },
  ], rows, "", ({ tenant, id }) => path(tenant.id, id)),
  lists.some(({ more }) => more) && h("p", { class: "actions" }, button("Show more", () => {
    at.state.pages = wanted + 1;
    at.refresh();
  })));
}

export async function accountView(at) {
  const { user, tenants, managed } = at.session;
  const { sessions } = await get("accounts/sessions", at.signal);
  return [h("section", null, h("h1", null, user.name), h("p", { class: "note facts" }, user.email ?? "without an email address"),
    !user.administrator && managed.length === 0 && h("p", { class: "lead" },
      "This console is for administrators, and for owners and admins of tenants. You open documents with the applications of your tenants."),
    tenants.length > 0 && table("Your tenants", [
      { title: "Tenant", cell: ({ name }) => name }, { title: "Your role", cell: ({ role }) => role }], tenants)),
  await sharedDocuments(at),
  section("Name",
    form([field("Your name", { name: "name", value: user.name, required: true, maxlength: 100, autocomplete: "name" }, null, "Other users see it")],
      "Change name", (values) => request("PATCH", "accounts/me", values), { class: "filter" })),
  user.email && section("Password",
    form([field("Current password", { name: "current", type: "password", required: true, autocomplete: "current-password" }),
      field("New password", { name: "password", type: "password", required: true, minlength: 10, maxlength: 200, autocomplete: "new-password" }, null, "At least 10 characters")],
    "Change password", async (values, shown) => {
      await post("accounts/password", values);
      shown.reset();
      return "The password was changed. Your other sessions have ended.";
    }, { class: "filter" })),
  section("Sessions", table("Sessions", [
    { title: "Program", cell: ({ client }) => h("span", { title: client }, program(client)) },
    { title: "Since", cell: ({ created }) => date(created) },
    { title: "Ends", cell: ({ expires }) => date(expires) },
    { title: "", plain: true, cell: ({ id, current }) => (current ? "this one" : actionButton("End", () => request("DELETE", `accounts/${path("sessions", id)}`))) },
  ], sessions))];
}
