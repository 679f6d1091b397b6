/* All users of the service, for administrators. */
import { get, path, post, request } from "./api.js";
import { button, confirmed, count, dateText, dialog, field, form, h, person, secret, section, table } from "./dom.js";

const ROWS = 100;

const addressOf = ({ id }) => `accounts/${path("users", id)}`;

const REMAINING = "Webhooks and the keys of tenants stay as they are, and the user may know them.";

function resetPassword(state, user) {
  const { id, name, locked } = user;
  confirmed(`Reset the password of ${name}?`, `You receive a link with which the user chooses a new password. ${locked
    ? "The old one is deleted now, and the account is unlocked." : "The old one and all sessions work until then; if the account was stolen, lock it first."}`,
  null, "Create link", async () => {
    state.link = { id, ...await post(`${addressOf(user)}/password-reset`, { unlock: locked }) };
  });
}

const lock = (user) => confirmed(`Lock the account of ${user.name}?`,
  `The user's sessions, open documents, reset links and invitations end at once, and they cannot sign in until you unlock it. Their roles remain. ${REMAINING}`,
  null, "Lock account", () => request("PUT", `${addressOf(user)}/lock`));

const unlock = (user) => dialog(`Unlock the account of ${user.name}?`,
  h("p", null, `The user can sign in as before.${user.email ? " If someone else knows the password, reset it instead, which also unlocks the account." : ""}`),
  "Unlock account", () => request("DELETE", `${addressOf(user)}/lock`));

const endSessions = (user) => confirmed(`End all sessions of ${user.name}?`, "The user is signed out on all devices, and can sign in again.",
  null, "End sessions", () => request("DELETE", `${addressOf(user)}/sessions`));

const changeRights = (user) => confirmed(user.administrator ? `Remove ${user.name}'s rights?` : `Make ${user.name} an administrator?`,
  `Administrators manage all tenants, users and documents of this service.${user.administrator ? ` The links and invitations that need these rights end. ${REMAINING}` : ""}`,
  null, user.administrator ? "Remove rights" : "Make administrator", () => request("PATCH", addressOf(user), { administrator: !user.administrator }));

const remove = (user) => confirmed(`Delete ${user.name}?`, `The user's sessions and invitations end, and they lose their roles in all tenants. Documents are not changed. ${REMAINING}`,
  user.name, "Delete user", () => request("DELETE", addressOf(user)));

const actions = (state, user) => h("div", { class: "buttons" },
  user.email && button("Reset password…", () => resetPassword(state, user)),
  !user.locked && button("End sessions…", () => endSessions(user)),
  user.locked ? button("Unlock…", () => unlock(user), "lock") : button("Lock…", () => lock(user), "lock"),
  button(user.administrator ? "Remove rights…" : "Make administrator…", () => changeRights(user), "rights"),
  button("Delete…", () => remove(user)));

const resetLink = ({ name }, { code, expires }) => h("div", { role: "status" },
  secret(`Link for ${name}. It works once, until ${dateText(expires)}, and is shown only on this visit.`, new URL(`../console/#reset=${code}`, import.meta.url).href));

/* A link also ends by its use, a lock, another link or a new password. */
async function forgetEndedLink({ state, signal }) {
  const { link } = state;
  try {
    if (link) await request("POST", "accounts/password-reset/account", { code: link.code }, signal);
  } catch (error) {
    if (error.status !== 401) throw error;
    if (state.link === link) state.link = null;
  }
}

function roles({ tenants, guestOf = [] }) {
  const all = [...tenants, ...guestOf];
  return all.length === 0 ? "none" : all.map(({ id, name, role = "guest" }, index) => [index > 0 && ", ", h("a", { href: `#/${path("tenants", id)}` }, name), ` (${role})`]);
}

export async function usersView(at) {
  const [{ users }, { tenants }] = await Promise.all([get("accounts/users", at.signal), get("console/tenants", at.signal), forgetEndedLink(at)]);
  const { state } = at;
  const own = at.session.user.id;
  const managed = tenants.filter(({ configured }) => !configured);
  const text = at.query.get("text") ?? "";
  const found = users.filter(({ name, email = "" }) => `${name} ${email}`.toLowerCase().includes(text.trim().toLowerCase()));
  const shown = found.slice(0, state.rows ?? ROWS);
  return [h("section", null, h("h1", null, "Users"),
    h("form", {
      class: "filter", role: "search", onsubmit: (event) => event.preventDefault(),
      oninput: (event) => at.replaceAddress(`#/users?${new URLSearchParams(new FormData(event.currentTarget))}`),
    }, field("Part of the name or address", { name: "text", value: text, type: "search", spellcheck: "false", autocapitalize: "off" })),
    h("div", { class: "users" }, table("Users", [
      { title: "User", cell: person },
      { title: "Tenants", cell: roles },
      { title: "Account", cell: ({ id, administrator }) => [administrator ? "administrator" : "user", id === own && ", you"] },
      { title: "", plain: true, cell: (user) => user.id !== own && [actions(state, user), state.link?.id === user.id && resetLink(user, state.link)] },
    ], shown, "No user matches.")),
    found.length > shown.length && h("p", { class: "actions" }, button("Show more", () => {
      state.rows = shown.length + ROWS;
      at.refresh();
    }), h("span", { class: "note" }, `${count(found.length - shown.length, "user")} more`))),
  section("New user", h("p", { class: "lead" }, "You choose the first password. To let people choose their own, invite them to a tenant."),
    form([field("Name", { name: "name", required: true, maxlength: 100 }), field("Email", { name: "email", type: "email", required: true }),
      field("Password", { name: "password", type: "password", required: true, minlength: 10, maxlength: 200, autocomplete: "new-password" }, null, "At least 10 characters"),
      field("Tenant", { name: "tenant" }, [["", "none"], ...managed.map(({ id, name }) => [id, name])]),
      field("Role", { name: "role", value: "member" }, ["viewer", "member", "admin", "owner"])], "Create user", async ({ tenant, role, ...values }, filled) => {
      const { id, name } = await post("accounts/users", values);
      filled.reset();
      if (tenant) {
        await post(`accounts/${path("tenants", tenant, "members")}`, { user: id, role }).catch((error) => {
          throw new Error(`${name} was created, but is no member of the tenant: ${error.message}`);
        });
      }
      return `${name} was created.`;
    }, { class: "filter" }))];
}
