/* The pages before a session: login, the operator's one-time link, password resets, and invitations. */
import { get, path, post, request } from "./api.js";
import { actionButton, field, form, h } from "./dom.js";
import { DOCUMENT_MEANINGS, MEANINGS } from "./tenants.js";

const EMAIL = { name: "email", type: "email", required: true, autocomplete: "username" };
const NEW_PASSWORD = { name: "password", type: "password", required: true, minlength: 10, maxlength: 200, autocomplete: "new-password" };

function page(at, title, lead, ...content) {
  at.title = title;
  return h("section", { class: "entrance" }, h("div", null, h("h1", null, title), h("p", { class: "lead" }, lead), content),
    h("img", { src: new URL("../console/river.svg", import.meta.url).href, alt: "" }));
}

/* Where a login provider sends its users. */
const PAGE = new URL("../console/", import.meta.url).href;
const TICKET = "thalweg-login";

/* Buttons for the login providers of the service, such as GitHub. */
async function providers(at, invitation) {
  const { providers: names } = await get("accounts", at.signal);
  return names.map((name) => form([], `Continue with ${name}`, async () => {
    const { ticket, url } = await post(`accounts/login/${path(name)}`, { redirect: PAGE, invitation });
    sessionStorage.setItem(TICKET, ticket);
    location.assign(url);
  }, { class: "secondary" }));
}

/** Completes the login of a user whom a provider has sent back. */
export const completeLogin = (code) =>
  post("accounts/login/complete", { code, ticket: sessionStorage.getItem(TICKET) ?? "", cookie: true });

const loginForm = (entered) => form([field("Email", EMAIL), field("Password", { name: "password", type: "password", required: true, autocomplete: "current-password" })],
  "Sign in", async (values) => {
    await post("accounts/login", { ...values, cookie: true });
    entered();
  });

export const loginView = async (at, problem, entered) => page(at, "Sign in", "Administrators manage the service, owners and admins their tenants.",
  problem ? h("p", { class: "error", role: "alert" }, problem) : null, loginForm(entered), await providers(at),
  h("p", { class: "note" }, "Forgotten password: ask an administrator for a link. The operator can run 'console-link' on the machine of the service."));

const back = (at) => h("p", { class: "note" }, h("a", { href: "#/" }, at.session ? "Back to the console" : "Sign in"));

/* Asks the service about the secret of a link before anything is entered, and returns the page for its answer. */
async function checkedLink(at, route, body, show) {
  let answer;
  try {
    answer = await request("POST", `accounts/${route}`, body, at.signal);
  } catch (error) {
    if (error.status !== 401 && error.status !== 404) throw error;
    return page(at, "This link does not work", `${error.message}.`, back(at));
  }
  return show(answer);
}

/** The page of a link with a one-time code. */
export const linkView = (at, code, entered) => checkedLink(at, "login/code/check", { code }, () => page(at, "Administer this service",
  "This link makes you an administrator, once. Choose how you sign in from now on. If you have an account, enter its address to set a new password.",
  form([field("Email", EMAIL), field("Password", NEW_PASSWORD, null, "At least 10 characters")], "Continue", async (values) => {
    await post("accounts/login/code", { ...values, code, cookie: true });
    entered();
  }),
  form([], "Continue without an account", async () => {
    await post("accounts/login/code", { code, cookie: true });
    entered();
  }, { class: "secondary" }),
  h("p", { class: "note" }, "Without an account, you need another link when this session ends.")));

/** The page of a link that resets a password. It does not replace the session of another user. */
export function resetView(at, code, entered) {
  if (at.state.reset) return page(at, "The password was set", `${at.state.reset} can sign in with it now.`, back(at));
  return checkedLink(at, "password-reset/account", { code }, ({ email }) => resetPage(at, code, email, entered));
}

function resetPage(at, code, email, entered) {
  const other = at.session && at.session.user.email !== email ? at.session.user : null;
  return page(at, "Choose a new password", `This link sets the password of ${email}, once. All sessions of that account end.${other ? ` You stay signed in as ${other.name}.` : ""}`,
    form([field("New password", NEW_PASSWORD, null, "At least 10 characters")], "Set password", async ({ password }) => {
      await post("accounts/password-reset", { code, password });
      at.state.reset = email;
      if (other) return;
      await post("accounts/login", { email, password, cookie: true });
      entered();
    }), back(at));
}

function granted({ tenant: { id, name }, role, document }) {
  const tenant = `the tenant '${name}'${name === id ? "" : ` (${id})`}`;
  return document === undefined ? `You are invited to ${tenant} as ${role}, who ${MEANINGS[role]}.`
    : `You are invited to the document '${document}' of ${tenant} as ${role}, who ${DOCUMENT_MEANINGS[role]}.`;
}

/** The page of an invitation to a tenant or a document, for a new user or for one who has an account. */
export const invitationView = (at, invitation, entered, signOut) => checkedLink(at, "invitation", { invitation }, (offer) => {
  if (!at.session) return invitationLogin(at, invitation, granted(offer), entered);
  const { name, email } = at.session.user;
  return page(at, offer.document === undefined ? "Join a tenant" : "Join a document", `${granted(offer)} You are signed in as ${name}${email ? `, ${email}` : ""}.`,
    form([], "Accept the invitation", async () => {
      await post("accounts/join", { invitation });
      entered();
    }), actionButton("Sign out", signOut, "plain"));
});

async function invitationLogin(at, invitation, offer, entered) {
  const { state } = at;
  const other = (label) => h("p", { class: "note" }, h("button", {
    type: "button", class: "plain", onclick: () => {
      state.hasAccount = !state.hasAccount;
      at.refresh();
    },
  }, label));
  const buttons = await providers(at, invitation);
  return state.hasAccount
    ? page(at, "Sign in", `${offer} You can accept after you have signed in.`, loginForm(() => {}), buttons, other("Create an account"))
    : page(at, "Create your account", `${offer} If you have an account, sign in instead.`,
      form([field("Name", { name: "name", required: true, maxlength: 100, autocomplete: "name" }), field("Email", EMAIL),
        field("Password", NEW_PASSWORD, null, "At least 10 characters")], "Create account", async (values) => {
        await post("accounts/register", { ...values, invitation, cookie: true });
        entered();
      }), buttons, other("Sign in"));
}
