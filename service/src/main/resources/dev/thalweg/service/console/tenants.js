/* Tenants with their members, invitations and keys, and the members of single documents. */
import { get, path, post, request } from "./api.js";
import { actionButton, button, confirmed, count, date, dialog, field, form, h, number, person, secret, section, table } from "./dom.js";
import { documentAddress } from "./documents.js";
import { webhookSection } from "./webhooks.js";

const ROLES = ["viewer", "member", "admin", "owner"];
export const MEANINGS = { viewer: "reads documents", member: "edits documents", admin: "edits, and manages viewers and members", owner: "manages everything" };
export const DOCUMENT_MEANINGS = { viewer: "reads it", member: "edits it" };
const roleOptions = (roles) => roles.map((role) => [role, `${role}: ${MEANINGS[role]}`]);

export async function tenantsView(at) {
  const { tenants, deleted = [] } = await get("console/tenants", at.signal);
  const role = new Map(at.session.tenants.map(({ id, role: own }) => [id, own]));
  return [h("section", null, h("h1", null, "Tenants"),
    h("p", { class: "lead" }, "A tenant owns documents. Its keys sign the tokens with which clients open them."),
    table("Tenants", [
      { title: "Tenant", cell: ({ id, name }) => [h("a", { href: `#/${path("tenants", id)}` }, name), name !== id && h("code", null, id)] },
      { title: "Documents", cell: ({ id }) => h("a", { href: `#/${path("documents", id)}` }, "show") },
      { title: "Clients", cell: ({ clients }) => number(clients) },
      { title: "Managed in", cell: ({ id, configured }) => (configured ? "the configuration" : `the console${role.has(id) ? `, you are ${role.get(id)}` : ""}`) },
    ], tenants, "There are no tenants yet.")),
  at.session.user.administrator && section("New tenant",
    form([field("Name", { name: "name", required: true, maxlength: 100 }),
      field("Id", { name: "id", required: true, maxlength: 100, spellcheck: "false", autocapitalize: "off" }, null, "Clients use it. It cannot be changed.")],
    "Create tenant", async ({ id, name }) => {
      await post("accounts/tenants", { id, name });
      location.hash = `#/${path("tenants", id)}`;
    }, { class: "filter" })),
  deleted.length > 0 && section("Deleted tenants", h("p", { class: "lead" }, "Their documents remain stored until you delete them."),
    table("Deleted tenants", [
      { title: "Tenant", cell: ({ id, name }) => [name, name !== id && h("code", null, id)] },
      { title: "Documents", cell: ({ id }) => h("a", { href: `#/${path("documents", id)}` }, "show") },
    ], deleted))];
}

/* Nobody is chosen at first or after a success, so that a second Enter gives nobody a role. */
const addUserForm = (users, roles, label, add) => form([
  field("Add a user", { name: "user", required: true }, [["", "Choose a user"], ...users.map(({ id, name, email, locked }) => [id, `${name}, ${email ?? id}${locked ? ", locked" : ""}`])]),
  field("Role", { name: "role", value: "member" }, roles),
], label, async (values, shown) => {
  await add(values);
  shown.elements.user.value = "";
}, { class: "filter" });

/* A dialog, so that a table shows only roles that the service has accepted, and no key changes one by accident. */
const roleButton = (user, options, change) => button("Change role…", () => dialog(`Role of ${user.name}`,
  field("Role", { name: "role", value: user.role }, options), "Change role", change));

/* What a removal does not take from a member. */
const remainingAccess = (member, webhooks) => [
  h("p", null, "The user keeps the account, but loses all documents of this tenant, also those that are open. Their invitations end."),
  h("p", null, "These stay as they are, and the user may know them:"),
  h("ul", { class: "remaining" },
    h("li", null, `The tenant's two keys, which open all its documents. ${member.role === "owner" ? "As an owner, this user can read them" : "Owners can read them"}. To make both useless, replace the older key twice.`),
    webhooks.map(({ url }) => h("li", null, "The webhook ", h("code", null, url), ", and its secret.")))];

function memberSection(address, own, members, users, webhooks) {
  const manages = (role) => own === "owner" || (own === "admin" && (role === "viewer" || role === "member"));
  const ids = new Set(members.map(({ id }) => id));
  const candidates = users.filter(({ id }) => !ids.has(id));
  const ofMember = ({ id }) => `${address}/${path("members", id)}`;
  return section("Members",
    table("Members", [
      { title: "User", cell: person },
      { title: "Role", cell: ({ role }) => role },
      { title: "", plain: true, cell: (member) => manages(member.role) && h("div", { class: "buttons" },
        roleButton(member, roleOptions(ROLES.filter(manages)), (values) => request("PATCH", ofMember(member), values)),
        button("Remove…", () => confirmed(`Remove ${member.name}?`, remainingAccess(member, webhooks), null, "Remove member", () => request("DELETE", ofMember(member))))) },
    ], members, "The tenant has no members yet."),
    candidates.length > 0 && addUserForm(candidates, roleOptions(ROLES), "Add member", (values) => post(`${address}/members`, values)));
}

const guestSection = (tenant, { guests, complete }) => guests.length > 0 && section("Guests",
  h("p", { class: "lead" }, "These users have a role in single documents."),
  table("Guests", [
    { title: "User", cell: person },
    { title: "Document", cell: ({ document }) => h("a", { href: documentAddress(tenant, document, "access") }, document) },
    { title: "Role", cell: ({ role }) => role },
  ], guests, "", ({ id, document }) => path(id, document)),
  !complete && h("p", { class: "note" }, `These are the first ${number(guests.length)}.`));

const issuerName = (issuer) => (!issuer ? "not recorded" : issuer.id ? h("span", { title: issuer.id }, issuer.name) : h("i", null, "the administrator key"));

/*
 * Lists open invitations, and creates others. A new link is shown for as long as it is valid.
 *
 * @param address of the tenant
 * @param document to which they are, or undefined for the tenant
 */
function invitationList(at, address, document, open, roles) {
  const links = (at.state.links ??= new Map());
  const owner = document === undefined ? address : `${address}/${path("documents", document)}`;
  return [open.length > 0 && table("Open invitations", [
    { title: "Invited as", cell: ({ role }) => role },
    { title: "To", cell: (invitation) => (invitation.document === undefined ? "all documents" : h("code", null, invitation.document)) },
    { title: "Issued by", cell: ({ issuer }) => issuerName(issuer) },
    { title: "Valid until", cell: ({ expires }) => date(expires) },
    { title: "", plain: true, cell: ({ id }) => actionButton("Withdraw", () => request("DELETE", `${owner}/${path("invitations", id)}`)) },
  ], open),
  form([field("Invite as", { name: "role", value: "member" }, roles)], "Invite", async ({ role }, shown) => {
    const { id, invitation } = await post(`${address}/invitations`, { role, document });
    links.set(id, new URL(`#invitation=${invitation}`, location.href).href);
    // Otherwise a second Enter would create another invitation.
    Object.assign(shown, { heir: true, tabIndex: -1 }).focus({ preventScroll: true });
  }, { class: "filter" }),
  h("div", { "aria-live": "polite" }, open.filter(({ id }) => links.has(id))
    .map(({ id, role }) => secret(`Send this link to the new ${role}. It is shown only on this visit.`, links.get(id))))];
}

async function keySection(at, address, id) {
  const { state } = at;
  const { keys } = state.showsKeys ? await get(`${address}/keys`, at.signal) : {};
  return section("Keys",
    h("p", { class: "lead" }, `Servers that sign tokens themselves need a key of '${id}'. Everyone who has one can read and change all documents.`),
    h("div", { class: "keys", "aria-live": "polite" }, keys && [secret("Newer key", keys[0]), secret("Older key", keys[1])]),
    h("div", { class: "actions" }, keys ? button("Replace the older key…", () => confirmed("Replace the older key?",
      "A new key is added and the older one is removed. Tokens that were signed with the older key are rejected. Clients with the other key are not affected.", null, "Replace key",
      () => post(`${address}/keys`))) : actionButton("Show keys", async () => {
      await get(`${address}/keys`);
      state.showsKeys = true;
    })));
}

const nameSection = (address, { name }) => section("Name",
  form([field("Name of the tenant", { name: "name", value: name, required: true, maxlength: 100 }, null, "Its id stays as it is")],
    "Rename tenant", (values) => request("PATCH", address, values), { class: "filter" }));

const deleteSection = (address, { name }) => section("Delete",
  h("p", { class: "lead" }, "No client can open the documents of a deleted tenant. They remain stored, and administrators can still read and delete them in this console. The id remains reserved."),
  h("p", { class: "actions" }, button("Delete tenant…", () => confirmed("Delete this tenant?", `All members lose their access to '${name}'.`, name, "Delete tenant", async () => {
    await request("DELETE", address);
    location.hash = "#/tenants";
  }))));

const size = (bytes) => (bytes < 1e5 ? `${number(bytes / 1e3)} kB` : `${number(bytes / 1e6)} MB`);

const allUsers = async (at) => (at.session.user.administrator ? (await at.recent("users", 10, () => get("accounts/users", at.signal))).users : null);

export async function tenantView(at) {
  const id = at.path[1];
  const { tenants } = await get("console/tenants", at.signal);
  const tenant = tenants.find((each) => each.id === id);
  if (!tenant) throw new Error(`There is no tenant '${id}', or you do not manage it`);
  at.title = tenant.name;
  const address = `accounts/${path("tenants", id)}`;
  // Adding up a large tenant takes long, so the page does not wait for it.
  const usage = await at.recent("usage", 15, () => {
    const later = { ...at.state.usage };
    get(`console/${path("tenants", id, "usage")}`).then((result) => Object.assign(later, result), () => {});
    return later;
  });
  at.state.usage = usage;
  const { webhooks } = await get(`${address}/webhooks`, at.signal);
  const head = (...content) => h("section", null, h("p", { class: "note trail" }, h("a", { href: "#/tenants" }, "Tenants")), h("h1", null, tenant.name),
    h("p", { class: "note facts" }, `${id} · ${count(tenant.clients, "client")} connected · `, h("a", { href: `#/${path("documents", id)}` }, "documents"),
      usage.documents !== undefined && ` · ${count(usage.documents, "document")}, ${size(usage.bytes)}`), content);
  if (tenant.configured) {
    return [head(h("p", { class: "lead" }, "This tenant is set in the configuration of the service, where its keys can be changed. It has no members."),
      id === "tinylicious" && h("p", { class: "error" }, "This is the tenant for development. Everyone knows its key, unless you have set another one.")),
    await webhookSection(at, address, webhooks)];
  }
  const [{ role }, { members }, guests, { invitations }, users] = await Promise.all([
    ...["", "/members", "/guests", "/invitations"].map((part) => get(address + part, at.signal)), allUsers(at)]);
  return [head(), memberSection(address, role, members, users ?? [], webhooks), guestSection(id, guests),
    section("Invitations",
      h("p", { class: "lead" }, "An invitation is a link with which one person joins, with or without an account. It is valid for 7 days, unless its issuer loses the right to invite."),
      invitationList(at, address, undefined, invitations, roleOptions(role === "owner" ? ROLES : ROLES.slice(0, 2)))),
    role === "owner" && await keySection(at, address, id), await webhookSection(at, address, webhooks), role === "owner" && [nameSection(address, tenant), deleteSection(address, tenant)]];
}

const DOCUMENT_ROLES = Object.entries(DOCUMENT_MEANINGS).map(([role, meaning]) => [role, `${role}: ${meaning}`]);

/** Shows and changes the access to a document of either kind. */
export async function accessSection(at, tenant, id) {
  const { tenants } = await get("console/tenants", at.signal);
  const { configured } = tenants.find((each) => each.id === tenant) ?? {};
  if (configured !== false) {
    return h("p", { class: "lead" }, configured ? "This tenant has no members. The server that signs its tokens decides who has access."
      : "This tenant was deleted, or is no longer in the configuration. No client can open its documents.");
  }
  const ofTenant = `accounts/${path("tenants", tenant)}`;
  const address = `${ofTenant}/${path("documents", id)}`;
  const [{ members: everywhere }, { members: own, invitations, creator }, users] = await Promise.all([
    get(`${ofTenant}/members`, at.signal), get(`${address}/members`, at.signal), allUsers(at)]);
  const member = (user) => `${address}/${path("members", user)}`;
  // Only administrators see all users; the others add those of the tenant, or invite.
  const candidates = users ?? everywhere;
  return h("div", null,
    h("p", { class: "lead" }, "The tenant has ", h("a", { href: `#/${path("tenants", tenant)}` }, count(everywhere.length, "member")),
      ", whose roles apply to all its documents. The users below have a role in this one.", creator && ` ${creator.name} created it.`),
    table("Members of the document", [
      { title: "User", cell: person },
      { title: "Role", cell: ({ role }) => role },
      { title: "", plain: true, cell: (user) => h("div", { class: "buttons" },
        roleButton(user, DOCUMENT_ROLES, (values) => request("PUT", member(user.id), values)),
        button("Remove…", () => confirmed(`Remove ${user.name}?`, "The user loses this document at once, unless they are a member of the tenant.", null,
          "Remove member", () => request("DELETE", member(user.id))))) },
    ], own, "It is not shared with anyone else."),
    candidates.length > 0 && addUserForm(candidates, DOCUMENT_ROLES, "Share", ({ user, role }) => request("PUT", member(user), { role })),
    invitationList(at, ofTenant, id, invitations, DOCUMENT_ROLES));
}
