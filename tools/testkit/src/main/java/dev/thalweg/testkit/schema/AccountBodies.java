package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.object;
import static dev.thalweg.testkit.schema.JsonType.optional;
import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.required;
import static dev.thalweg.testkit.schema.JsonType.Simple.BOOLEAN;
import static dev.thalweg.testkit.schema.JsonType.Simple.INTEGER;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.testkit.schema.JsonType.Choice;
import dev.thalweg.testkit.schema.JsonType.Member;
import java.util.List;

/** The bodies of requests for accounts; {@link Routes} lists the routes. */
final class AccountBodies {
    private static final Member ID = required("id", TEXT, "");
    private static final Member NAME = required("name", TEXT, "");
    private static final Member ROLE = required("role", ref("Role"), "");
    private static final Member CREATED = required("created", INTEGER, "Milliseconds since 1970.");
    private static final Member EXPIRES = required("expires", INTEGER, "Milliseconds since 1970.");
    private static final Member PASSWORD = required("password", TEXT, "10 to 200 characters.");
    private static final Member COOKIE = optional("cookie", BOOLEAN,
            "Whether the session is stored in a cookie, which scripts cannot read.");
    private static final Member KEYS = required("keys", TEXT.list(), "They sign document tokens. The newer one first.");

    private static final Member ADMINISTRATOR = required("administrator", BOOLEAN,
            "Whether the user manages all tenants and users.");
    private static final JsonType OWN_TENANTS = object(ID, NAME, ROLE).list();
    private static final Member EMAIL = optional("email", TEXT, "Only for admins and owners.");
    private static final Member LOCKED = optional("locked", BOOLEAN,
            "True if the account is locked. Only for admins and owners.");

    static final List<Definition> ALL = List.of(
            new Definition("Role", "What a user can do in a tenant. Each role includes the earlier ones.",
                    new Choice(List.of("viewer", "member", "admin", "owner"))),
            new Definition("AccountInfo", "How users can log in.", object(
                    required("registration", BOOLEAN, "Whether users can register without an invitation."),
                    required("providers", TEXT.list(), "Login providers."))),
            new Definition("Registration", "A new user.", object(required("email", TEXT, ""), PASSWORD,
                    optional("name", TEXT, "Shown to other users."),
                    optional("invitation", TEXT, "Required unless everyone can register."), COOKIE)),
            new Definition("Login", "A user's password.", object(required("email", TEXT, ""),
                    required("password", TEXT, ""), COOKIE)),
            new Definition("ProviderLogin", "Starts a login with another service.", object(
                    required("redirect", TEXT, "The page to which the user returns."),
                    optional("invitation", TEXT, "For a new user."))),
            new Definition("ProviderPage", "Where the user logs in.", object(
                    required("url", TEXT, "The page of the other service."),
                    required("ticket", TEXT, "Needed to complete the login."))),
            new Definition("CompletedLogin", "Completes a login with another service.", object(
                    required("code", TEXT, "From the URL of the page."), required("ticket", TEXT, ""), COOKIE)),
            new Definition("StartedSession", "A new session.", object(
                    optional("session", TEXT, "The token, unless it is in a cookie."), EXPIRES,
                    required("user", ref("Account"), ""))),
            new Definition("Account", "A user of the service.", object(ID, NAME,
                    optional("email", TEXT, "With which the user logs in."), CREATED, ADMINISTRATOR,
                    optional("tenants", OWN_TENANTS, "Only in the list of all users."),
                    optional("guestOf", object(ID, NAME).list(), "Only in the list of all users."),
                    optional("locked", BOOLEAN, "Only in the list of all users."))),
            new Definition("OwnAccount", "The user who sent the request.", object(required("user", ref("Account"), ""),
                    required("tenants", OWN_TENANTS, "With the user's role."),
                    optional("guestOf", object(ID, NAME).list(),
                            "Tenants of which the user has only single documents."))),
            new Definition("AdministratorChange", "Appoints an administrator, or makes them a usual user.",
                    object(optional("administrator", BOOLEAN, "False if absent."))),
            new Definition("OneTimeCode", "The code with which an operator becomes an administrator.", object(
                    required("code", TEXT, "From the link that the service prints."),
                    optional("email", TEXT, "With which the operator logs in later."),
                    optional("password", TEXT, "Needed with an email address."), optional("name", TEXT, ""), COOKIE)),
            new Definition("PasswordChange", "A new password.", object(required("current", TEXT, ""), PASSWORD)),
            new Definition("ResetCode", "A code with which a user sets a new password, once.", object(
                    required("code", TEXT, ""), EXPIRES,
                    optional("link", TEXT, "A page of the console that uses it, if the service has a public URL."))),
            new Definition("PasswordReset", "A new password and the code that permits it.",
                    object(required("code", TEXT, ""), PASSWORD)),
            new Definition("CheckedCode", "A one-time code.", object(required("code", TEXT, ""))),
            new Definition("ResetAccount", "The account whose password a code sets.",
                    object(required("email", TEXT, "With which the user logs in."))),
            new Definition("Sessions", "The sessions of a user.", object(required("sessions", object(ID,
                    required("client", TEXT, "The program that logged in."), CREATED, EXPIRES,
                    required("current", BOOLEAN, "Whether it sent the request.")).list(), ""))),
            new Definition("UsedInvitation", "An invitation to accept.", object(required("invitation", TEXT, ""))),
            new Definition("InvitedRole", "What an invitation grants.", object(
                    required("tenant", object(ID, NAME), ""), ROLE,
                    optional("document", TEXT, "Missing for the whole tenant."), EXPIRES)),
            new Definition("Accounts", "All users.", object(required("users", ref("Account").list(), ""))),
            new Definition("Tenant", "A tenant, which owns documents.", object(ID, NAME, CREATED,
                    optional("role", ref("Role"), "That of the user who sent the request."),
                    optional("keys", TEXT.list(), "Only in the response to its creation."))),
            new Definition("Tenants", "All tenants.", object(required("tenants", ref("Tenant").list(), ""))),
            new Definition("NewTenant", "A tenant to create.", object(
                    required("id", TEXT, "Letters, digits, dots, dashes and underscores."),
                    optional("name", TEXT, "Shown to users."), optional("owner", TEXT, "The id of a user."),
                    optional("keys", TEXT.list(), "At most 2 keys of at least 16 characters."))),
            new Definition("NewName", "Another name.", object(NAME)),
            new Definition("Keys", "The keys of a tenant.", object(KEYS)),
            new Definition("TokenRequest", "Requests a document token.", object(
                    optional("document", TEXT, "Absent or empty for a token that creates a document."),
                    optional("role", ref("Role"), "Limits the permissions of the token."),
                    optional("user", object(ID, NAME), "Only with the administrator key."))),
            new Definition("DocumentToken", "A document token.", object(required("token", TEXT, "A JWT."), EXPIRES,
                    ROLE, required("user", object(ID, NAME), ""))),
            new Definition("Members", "The members of a tenant.", object(
                    required("members", object(ID, NAME, ROLE, EMAIL, LOCKED).list(), ""))),
            new Definition("Guests", "Roles in single documents, by user and document.", object(
                    required("guests", object(ID, NAME, ROLE, EMAIL, LOCKED, required("document", TEXT, "")).list(),
                            ""),
                    required("complete", BOOLEAN, "False if there are more."))),
            new Definition("NewMember", "A user to add to a tenant.", object(
                    required("user", TEXT, "The id of the user."), ROLE)),
            new Definition("NewRole", "Another role.", object(ROLE)),
            new Definition("Invitation", "An invitation to a tenant or to one document.", object(ID, ROLE, EXPIRES,
                    optional("document", TEXT, "Missing for the whole tenant."),
                    optional("issuer", object(optional("id", TEXT, "Missing for the administrator key."), NAME),
                            "Missing if an earlier release has created the invitation."),
                    optional("invitation", TEXT, "The secret, only in the response to its creation."))),
            new Definition("NewInvitation", "An invitation to create.", object(ROLE,
                    optional("document", TEXT, "Invites a viewer or member to this document only."))),
            new Definition("DocumentMembers", "Who has access to a document, besides the members of its tenant.",
                    object(
                            required("members", object(ID, NAME, ROLE, EMAIL, LOCKED).list(), ""),
                            required("invitations", ref("Invitation").list(), "Those that are still valid."),
                            optional("creator", object(ID, NAME),
                                    "Manages the members while they can edit in the tenant."))),
            new Definition("DocumentPage", "Documents that the caller may open, by id.", object(
                    required("documents", object(ID, ROLE,
                            required("service", BOOLEAN, "Whether a service document has this id."),
                            required("localFirst", BOOLEAN, "Whether a local-first document has this id.")).list(), ""),
                    optional("next", TEXT, "The parameter after of the next page. Missing on the last one."))),
            new Definition("Revocation", "Whose tokens become invalid.", object(
                    required("user", TEXT, "The id in the claim user, or empty for all users of the document."),
                    optional("document", TEXT, "Revokes only the tokens for this document."))),
            new Definition("Invitations", "The invitations of a tenant.", object(
                    required("invitations", ref("Invitation").list(), ""))));

    private AccountBodies() {}
}
