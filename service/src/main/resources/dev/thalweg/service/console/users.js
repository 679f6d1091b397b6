/* All users of the service, for administrators. */
import { get, path, post, request } from "./api.js";
import { confirmed, dateText, field, form, h, secret, table } from "./dom.js";

export async function usersView(at) {
  const [{ users }, { tenants }] = await Promise.all([get("accounts/users", at.signal), get("console/tenants", at.signal)]);
  const own = at.session.user.id;
  const managed = tenants.filter(({ configured }) => !configured);
  const issued = h("div", { role: "status" });
  const reset = (id, name) => confirmed(`Reset the password of ${name}?`,
    "You receive a link with which the user chooses a new password. The old one works until then.", null, "Create link", async () => {
      const { code, expires } = await post(`accounts/${path("users", id, "password-reset")}`);
      issued.replaceChildren(secret(`Link for ${name}`, new URL(`../console/#reset=${code}`, import.meta.url).href),
        h("p", { class: "note" }, `It works once, until ${dateText(expires)}, and is not shown again.`));
      issued.scrollIntoView({ block: "nearest" });
    });
  return [h("section", null, h("h1", null, "Users"),
    table("Users", [
      { title: "User", cell: ({ name, email }) => [name, email && h("code", null, email)] },
      { title: "Tenants", cell: ({ tenants: roles }) => (roles.length === 0 ? "none" : roles.map(({ id, name, role }, index) =>
        [index > 0 && ", ", h("a", { href: `#/${path("tenants", id)}` }, name), ` (${role})`])) },
      { title: "Administrator", cell: ({ id, administrator }) => (administrator ? "yes" : "no") + (id === own ? ", you" : "") },
      { title: "", plain: true, cell: ({ id, name, email, administrator }) => id !== own && h("span", { class: "buttons" }, email ? h("button", {
        type: "button", onclick: () => reset(id, name),
      }, "Reset password…") : null, h("button", {
        type: "button", onclick: () => confirmed(administrator ? `Remove ${name}'s rights?` : `Make ${name} an administrator?`,
          "Administrators manage all tenants, users and documents of this service.", null, administrator ? "Remove rights" : "Make administrator", async () => {
            await request("PATCH", `accounts/${path("users", id)}`, { administrator: !administrator });
            await at.reload();
          }),
      }, administrator ? "Remove rights…" : "Make administrator…"), h("button", {
        type: "button", onclick: () => confirmed(`Delete ${name}?`, "The user's sessions end, and they lose their roles in all tenants. Documents are not changed.", name, "Delete user",
          async () => {
            await request("DELETE", `accounts/${path("users", id)}`);
            await at.reload();
          }),
      }, "Delete…")) },
    ], users, "There are no users."), issued),
  h("section", null, h("h2", null, "New user"), h("p", { class: "lead" }, "You choose the first password. To let people choose their own, invite them to a tenant."),
    form([field("Name", { name: "name", required: true, maxlength: 100 }), field("Email", { name: "email", type: "email", required: true }),
      field("Password", { name: "password", type: "password", required: true, minlength: 10, maxlength: 200, autocomplete: "new-password" }, null, "At least 10 characters"),
      field("Tenant", { name: "tenant" }, [["", "none"], ...managed.map(({ id, name }) => [id, name])]),
      field("Role", { name: "role", value: "member" }, ["viewer", "member", "admin", "owner"])], "Create user", async ({ tenant, role, ...values }) => {
      const { id } = await post("accounts/users", values);
      if (tenant) await post(`accounts/${path("tenants", tenant, "members")}`, { user: id, role });
      await at.reload();
    }, { class: "filter" }))];
}
