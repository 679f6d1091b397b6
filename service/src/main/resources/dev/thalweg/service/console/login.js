/* The pages before a session: login, the operator's one-time link, password resets, and invitations. */
import { get, path, post } from "./api.js";
import { field, form, h } from "./dom.js";

const EMAIL = { name: "email", type: "email", required: true, autocomplete: "username" };
const NEW_PASSWORD = { name: "password", type: "password", required: true, minlength: 10, maxlength: 200, autocomplete: "new-password" };

const page = (title, lead, ...content) =>
  [h("section", { class: "entrance" }, h("div", null, h("h1", null, title), h("p", { class: "lead" }, lead), content),
    h("img", { src: new URL("../console/river.svg", import.meta.url).href, alt: "" }))];

/* Where a login provider sends its users. */
const PAGE = new URL("../console/", import.meta.url).href;
const TICKET = "thalweg-login";

/* Buttons for the login providers of the service, such as GitHub. */
function providers(invitation) {
  const shown = h("div");
  get("accounts").then(({ providers: names }) => shown.append(...names.map((name) => form([], `Continue with ${name}`, async () => {
    const { ticket, url } = await post(`accounts/login/${path(name)}`, { redirect: PAGE, invitation });
    sessionStorage.setItem(TICKET, ticket);
    location.assign(url);
  }, { class: "secondary" }))), () => {});
  return shown;
}

/** Completes the login of a user whom a provider has sent back. */
export const completeLogin = (code) =>
  post("accounts/login/complete", { code, ticket: sessionStorage.getItem(TICKET) ?? "", cookie: true });

export const loginView = (entered, problem) => page("Sign in", "Administrators manage the service, owners and admins their tenants.",
  problem && h("p", { class: "error", role: "alert" }, problem),
  form([field("Email", EMAIL), field("Password", { name: "password", type: "password", required: true, autocomplete: "current-password" })],
    "Sign in", async (values) => {
      await post("accounts/login", { ...values, cookie: true });
      await entered();
    }), providers(),
  h("p", { class: "note" }, "Forgotten password: ask an administrator for a link. The operator can run 'console-link' on the machine of the service."));

/** The page of a link with a one-time code. */
export const linkView = (code, entered) => page("Administer this service",
  "This link makes you an administrator, once. Choose how you sign in from now on. If you have an account, enter its address to set a new password.",
  form([field("Email", EMAIL), field("Password", NEW_PASSWORD, null, "At least 10 characters")], "Continue", async (values) => {
    await post("accounts/login/code", { ...values, code, cookie: true });
    await entered();
  }),
  form([], "Continue without an account", async () => {
    await post("accounts/login/code", { code, cookie: true });
    await entered();
  }, { class: "secondary" }),
  h("p", { class: "note" }, "Without an account, you need another link when this session ends."));

/** The page of a link that resets a password. */
export const resetView = (code, entered) => page("Choose a new password", "This link works once. Your sessions on other devices end.",
  form([field("New password", NEW_PASSWORD, null, "At least 10 characters")], "Set password", async ({ password }) => {
    const { email } = await post("accounts/password-reset", { code, password });
    await post("accounts/login", { email, password, cookie: true }).catch((error) => {
      throw new Error(`The password was set, but you are not signed in: ${error.message}`);
    });
    await entered();
  }), h("p", { class: "note" }, h("a", { href: "#/" }, "Sign in")));

/** The page of an invitation to a tenant, for a new user or for one who has signed in. */
export const invitationView = (invitation, user, entered) => user
  ? page("Join a tenant", `You are signed in as ${user.name}.`, form([], "Accept the invitation", async () => {
    await post("accounts/join", { invitation });
    await entered();
  }))
  : page("Create your account", "You were invited to a tenant. If you have an account, sign in first and open this link again.",
    form([field("Name", { name: "name", required: true, maxlength: 100, autocomplete: "name" }), field("Email", EMAIL),
      field("Password", NEW_PASSWORD, null, "At least 10 characters")], "Create account", async (values) => {
      await post("accounts/register", { ...values, invitation, cookie: true });
      await entered();
    }), providers(invitation), h("p", { class: "note" }, h("a", { href: "#/" }, "Sign in")));
