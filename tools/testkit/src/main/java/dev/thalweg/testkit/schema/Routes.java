package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.testkit.schema.JsonType.Simple;
import dev.thalweg.testkit.schema.Route.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the bodies of the routes for the OpenAPI document. The service declares them in its route tables, with which
 * {@code RoutesTest} compares that document.
 */
public final class Routes {
    private static final JsonType EMPTY = JsonType.object();

    /** The routes in the order in which they are documented. */
    public static final List<Route> ALL = new Routes().all;

    private final List<Route> all = new ArrayList<>();
    private String group = "";
    private String prefix = "";
    private Access access = Access.PUBLIC;

    private Routes() {
        documents();
        history();
        management();
        storage();
        sync();
        accounts();
        tenants();
        webhooks();
        administration();
        console();
    }

    private void group(String name, String path, Access who) {
        group = name;
        prefix = path;
        access = who;
    }

    private void add(String method, String path, String summary, @Nullable JsonType body, int status,
            @Nullable JsonType response) {
        add(method, path, summary, Map.of(), body, status, response);
    }

    private void add(String method, String path, String summary, Map<String, String> query, @Nullable JsonType body,
            int status, @Nullable JsonType response) {
        all.add(new Route(method, prefix + path, group, summary, access, query, body, status, response));
    }

    private void get(String path, String summary, String response) {
        add("GET", path, summary, null, 200, ref(response));
    }

    private void post(String path, String summary, String body, int status, String response) {
        add("POST", path, summary, ref(body), status, ref(response));
    }

    private void delete(String path, String summary) {
        add("DELETE", path, summary, null, 200, EMPTY);
    }

    private void documents() {
        group("Service documents", "", Access.PUBLIC);
        get("/health", "Returns whether clients can write.", "Health");
        add("GET", "/api/openapi.json", "Returns this document.", null, 200, new JsonType.Dictionary(Simple.ANY));
        access = Access.DOCUMENT;
        post("/documents/{tenant}", "Creates a document and returns its id.", "NewDocument", 201, "CreatedDocument");
        get("/documents/{tenant}/session/{document}", "Returns the address of the service.", "DocumentSession");
        get("/documents/{tenant}/{document}", "Returns a document without its contents.", "DocumentInfo");
        Map<String, String> range = Map.of("from", "The sequence number before the first message.", "to",
                "The sequence number after the last message.");
        add("GET", "/deltas/{tenant}/{document}", "Returns at most 2000 sequenced messages.", range, null, 200,
                ref("SequencedMessage").list());
        add("GET", "/documents/{tenant}/{document}/deltas", "Returns the same messages for Floodgate's client.", range,
                null, 200, ref("SequencedMessage").list());
    }

    private void history() {
        group("History", "/deltas/{tenant}/{document}/history", Access.DOCUMENT);
        add("GET", "", "Returns editing periods.", Map.of("before", "The member next of the previous page.", "limit",
                "From 1 to 1000. Without it, a page covers 500 to 1500 operations."), null, 200, ref("HistoryPage"));
        add("GET", "/changes", "Returns the first edits between two points.",
                Map.of("from", "Required: the earlier point, or the member next of the previous page.", "to",
                        "Required: the later point.", "node",
                        "The identifier of the only node whose changes are listed."),
                null, 200, ref("StoredEdits"));
        add("GET", "/changes/html", "Returns a rich text with its changes between two points.",
                Map.of("from", "Required: the earlier point.", "to", "Required: the later point.", "text",
                        "Required: the name of a part, or the URL of a handle."),
                null, 200,
                JsonType.object(JsonType.required("html", TEXT, "A fragment in which all text is escaped.")));
        add("GET", "/point", "Returns the summary to which a client applies the messages up to a point.",
                Map.of("sequenceNumber", "The point.", "time",
                        "Instead of sequenceNumber: milliseconds since 1970, for the last point until then."),
                null, 200, ref("HistoryPoint"));
        add("GET", "/versions", "Returns the named versions.", null, 200,
                JsonType.object(JsonType.required("versions", ref("NamedVersion").list(), "The latest point first.")));
        post("/versions", "Gives a point a name. This needs the scope doc:write.", "NewVersion", 200, "NamedVersion");
        add("PUT", "/versions/{version}", "Renames a version. This needs the scope doc:manage.",
                JsonType.object(JsonType.required("name", TEXT, "")), 200, ref("NamedVersion"));
        delete("/versions/{version}", "Deletes a named version. This needs the scope doc:manage.");
        post("/erase", "Permanently erases the history before a point. This needs the scope doc:manage.",
                "ErasureRequest", 200, "ErasureResult");
        post("/restore", "Gives the document the content of a point, with one edit of the caller.", "RestoreRequest",
                200, "RestoreResult");
        post("/restore/preview", "Tells what that would change and leave out.", "RestoreRequest", 200,
                "RestorePreview");
        post("/revert", "Takes back some changes and keeps all later ones, with one edit of the caller.",
                "RevertRequest", 200, "RestoreResult");
        post("/revert/preview", "Tells what that would change, keep and discard.", "RevertRequest", 200,
                "RevertPreview");
    }

    private void management() {
        group("Managing documents", "", Access.DOCUMENT);
        add("GET", "/documents/{tenant}",
                "Returns documents of both kinds. All these routes need the scope doc:manage.",
                Map.of("after", "The member next of the previous page.", "limit", "From 1 to 1000; by default 50."),
                null, 200, ref("DocumentPage"));
        delete("/documents/{tenant}/{document}", "Deletes the documents of both kinds, and revokes their tokens.");
        add("PUT", "/documents/{tenant}/{document}/lock", "Makes a document read-only. The body can be left out.",
                ref("LockCondition"), 200, ref("LockPosition"));
        add("DELETE", "/documents/{tenant}/{document}/lock", "Ends a lock.", null, 200, ref("LockPosition"));
        add("POST", "/documents/{tenant}/{document}/erase",
                "Deletes the documents if they exist, and their attachments from the bucket at once.", null, 200,
                ref("ErasedDocument"));
        post("/documents/{tenant}/{document}/remove-attachments",
                "Removes the attachments that only its history holds.",
                "AttachmentRemoval", 200, "RemovedAttachments");
        post("/deltas/{tenant}/attachments/remove", "Removes such attachments from a page of documents.",
                "AttachmentRemoval", 200, "RemovedAttachments");
        post("/deltas/{tenant}/users/replace", "Replaces a user in the history of a page of documents.",
                "UserReplacement", 200, "UserReplacementPage");
        post("/deltas/{tenant}/feeds/{name}", "Stores the progress in a feed, and returns documents that have changed.",
                "FeedPoll", 200, "FeedPage");
        add("DELETE", "/deltas/{tenant}/feeds/{name}", "Deletes a feed.", null, 200,
                JsonType.object(JsonType.required("deleted", Simple.BOOLEAN, "Whether it existed.")));
        add("GET", "/deltas/{tenant}/{document}/edits", "Returns whether a document was edited after a feed's entry.",
                Map.of("created", "That of the entry.", "from", "The sequence number of the entry."), null, 200,
                ref("DocumentEdits"));
    }

    private void storage() {
        group("Summaries", "/repos/{tenant}", Access.DOCUMENT);
        add("GET", "/commits", "Returns versions of the document, the latest first.",
                Map.of("sha", "The document, or the id of a commit.", "count", "The largest number, at most 100.",
                        "contents", "1 for a single version with its tree and the messages after it.", "last",
                        "With contents: the sequence number of the last message that is wanted.", "limits",
                        "Without contents: 1 for the member maxAttachment.", "packed",
                        "With contents: 1 for the member packed instead of contents. A document that does not exist "
                                + "then has an empty list instead of the status 404."),
                null,
                200, ref("GitCommit").list());
        get("/git/commits/{sha}", "Returns a version.", "GitCommit");
        add("GET", "/git/trees/{sha}", "Returns a tree.",
                Map.of("recursive", "1 to include the trees in it.", "blobs", "1 to include small blobs."), null, 200,
                ref("GitTree"));
        get("/git/blobs/{sha}", "Returns a blob; as bytes if Accept begins with application/octet-stream.", "GitBlob");
        post("/git/blobs", "Stores a blob. With application/octet-stream, the body is its bytes.", "NewBlob", 201,
                "StoredBlob");
        post("/git/commits", "Stores a commit.", "NewCommit", 201, "GitCommit");
        post("/git/trees", "Stores a tree.", "NewTree", 201, "GitTree");
        get("/git/summaries/{commit}", "Returns a whole summary. The latest has the id latest.", "SummaryDownload");
        post("/git/summaries", "Stores a whole summary.", "SummaryUpload", 201, "StoredSummary");
        add("GET", "/git/refs", "Returns the ref of the document in a list.", null, 200, ref("GitRef").list());
        get("/git/refs/{ref}", "Returns the commit of a ref.", "GitRef");
        post("/git/refs", "Stores a ref.", "NewRef", 201, "GitRef");
        post("/git/refs/{ref}", "Stores the ref that the body names; the path is ignored.", "NewRef", 201, "GitRef");
        add("PATCH", "/git/refs/{ref}", "Changes a ref.", JsonType.object(JsonType.required("sha", TEXT, "")), 200,
                ref("GitRef"));
    }

    private void sync() {
        group("Local-first documents", "/api", Access.DOCUMENT);
        get("/state", "Returns what the service has of the token's document.", "SyncState");
        post("/push", "Sends events. The response follows when they are persisted.", "PushRequest", 200,
                "PushResponse");
        post("/pull", "Returns events that the replica lacks.", "PullRequest", 200, "PullResponse");
    }

    private void accounts() {
        group("Accounts", "/api/accounts", Access.PUBLIC);
        get("", "Returns how users can log in.", "AccountInfo");
        post("/register", "Creates a user and logs in.", "Registration", 201, "StartedSession");
        post("/login", "Logs in with a password.", "Login", 200, "StartedSession");
        post("/login/code", "Uses the one-time code of an operator.", "OneTimeCode", 200, "StartedSession");
        add("POST", "/login/code/check", "Checks that code without using it.", ref("CheckedCode"), 200, EMPTY);
        post("/invitation", "Returns what an invitation grants, without using it.", "UsedInvitation", 200,
                "InvitedRole");
        post("/login/{provider}", "Starts a login with another service.", "ProviderLogin", 200, "ProviderPage");
        post("/login/complete", "Completes a login with another service.", "CompletedLogin", 200, "StartedSession");
        add("GET", "/callback", "Receives users from other services, and redirects them to their page.",
                Map.of("state", "Identifies the login.", "code", "Identifies the user."), null, 303, null);
        post("/password-reset", "Sets a new password with a one-time code, and ends the user's sessions.",
                "PasswordReset", 200, "ResetAccount");
        post("/password-reset/account", "Returns whose password a code sets, without using it.", "CheckedCode", 200,
                "ResetAccount");
        access = Access.USER;
        add("POST", "/logout", "Ends the session.", null, 200, EMPTY);
        get("/me", "Returns the user and their tenants.", "OwnAccount");
        add("PATCH", "/me", "Changes the user's name.", ref("NewName"), 200, ref("OwnAccount"));
        add("POST", "/password", "Changes the password, and ends the user's other sessions.", ref("PasswordChange"),
                200,
                EMPTY);
        get("/sessions", "Returns the user's sessions.", "Sessions");
        delete("/sessions/{session}", "Ends a session of the user.");
        post("/join", "Accepts an invitation.", "UsedInvitation", 200, "OwnAccount");
    }

    private void tenants() {
        group("Tenants", "/api/accounts/tenants/{tenant}", Access.USER);
        get("", "Returns a tenant.", "Tenant");
        add("PATCH", "", "Renames a tenant.", ref("NewName"), 200, ref("Tenant"));
        delete("", "Deletes a tenant.");
        post("/token", "Returns a token for a document.", "TokenRequest", 200, "DocumentToken");
        get("/keys", "Returns the keys.", "Keys");
        add("POST", "/keys", "Adds a key and removes the older of the two.", null, 200, ref("Keys"));
        get("/members", "Returns the members.", "Members");
        add("PATCH", "/members/{user}", "Changes the role of a member.", ref("NewRole"), 200, EMPTY);
        delete("/members/{user}", "Removes a member.");
        get("/guests", "Returns the first 1000 roles that users have in single documents.", "Guests");
        get("/invitations", "Returns the invitations.", "Invitations");
        post("/invitations", "Creates an invitation.", "NewInvitation", 201, "Invitation");
        delete("/invitations/{invitation}", "Deletes an invitation.");
        add("GET", "/documents", "Returns the documents that the caller may open. Also accepts some tokens.",
                Map.of("after", "The member next of the previous page.", "limit", "From 1 to 1000; the default is 50."),
                null, 200, ref("DocumentPage"));
        get("/documents/{document}/members", "Returns the members and invitations of a document.", "DocumentMembers");
        add("PUT", "/documents/{document}/members/{user}", "Makes a user a viewer or member of a document.",
                ref("NewRole"), 200, EMPTY);
        delete("/documents/{document}/members/{user}", "Removes a member of a document.");
        delete("/documents/{document}/invitations/{invitation}", "Deletes an invitation to a document.");
        add("POST", "/revocations",
                "Invalidates the tokens of a user. Also accepts a token with the scope tenant:revoke.",
                ref("Revocation"), 200, EMPTY);
    }

    private void webhooks() {
        group("Webhooks", "/api/accounts/tenants/{tenant}/webhooks", Access.USER);
        get("", "Returns the webhooks of a tenant.", "Webhooks");
        post("", "Registers a webhook.", "NewWebhook", 201, "Webhook");
        get("/{webhook}", "Returns a webhook.", "Webhook");
        add("PATCH", "/{webhook}", "Changes a webhook.", ref("WebhookChange"), 200, ref("Webhook"));
        delete("/{webhook}", "Deletes a webhook with its deliveries.");
        add("POST", "/{webhook}/test", "Sends a test event.", null, 202, ref("Delivery"));
        add("POST", "/{webhook}/secret", "Replaces the secret.", null, 200, ref("WebhookSecret"));
        add("GET", "/{webhook}/deliveries", "Returns the latest 100 deliveries.",
                Map.of("failed", "true to select those whose last attempt failed.", "before",
                        "Selects those created before, in milliseconds since 1970.", "after",
                        "From the member next of the previous page."),
                null, 200, ref("Deliveries"));
        add("POST", "/{webhook}/deliveries/{event}", "Sends an event again.", null, 200, EMPTY);
    }

    private void administration() {
        group("Administration", "/api/accounts", Access.ADMINISTRATOR);
        get("/users", "Returns all users.", "Accounts");
        post("/users", "Creates a user.", "Registration", 201, "Account");
        add("PATCH", "/users/{user}", "Appoints an administrator, or makes them a usual user.",
                ref("AdministratorChange"), 200, EMPTY);
        add("POST", "/users/{user}/password-reset", "Issues a code with which a user sets a new password. For a"
                + " locked account, the body must be {\"unlock\":true}, which deletes its password and unlocks it.",
                null,
                201, ref("ResetCode"));
        delete("/users/{user}/sessions", "Ends all sessions of a user.");
        add("PUT", "/users/{user}/lock", "Locks an account, and ends its sessions, links and invitations.", null, 200,
                EMPTY);
        delete("/users/{user}/lock", "Unlocks an account.");
        delete("/users/{user}", "Deletes a user who is not the only owner of a tenant.");
        get("/tenants", "Returns all tenants.", "Tenants");
        post("/tenants", "Creates a tenant.", "NewTenant", 201, "Tenant");
        add("POST", "/tenants/{tenant}/members", "Adds a user to a tenant.", ref("NewMember"), 201, EMPTY);
    }

    private void console() {
        group("Console", "/api/console", Access.ADMINISTRATOR);
        add("GET", "/activity", "Returns the load of the service.",
                Map.of("after", "Selects later samples, in milliseconds since 1970."), null, 200, ref("Activity"));
        access = Access.USER;
        get("/tenants", "Returns the tenants that the user manages.", "ManagedTenants");
        get("/tenants/{tenant}/usage", "Returns what a tenant has stored.", "Usage");
        get("/clients", "Returns at most 500 connections.", "ConnectedClients");
        Map<String, String> search = Map.of("text", "A part of the id.", "tenant", "Only documents of this tenant.",
                "in", "From the previous results.", "after", "From the previous results.");
        add("GET", "/documents", "Searches documents by their id.", search, null, 200, ref("FoundDocuments"));
        String document = "/documents/{tenant}/{document}";
        get(document, "Returns a document and its clients.", "DocumentDetails");
        delete(document, "Deletes a document.");
        delete(document + "/clients/{client}", "Closes a connection to a document of either kind.");
        String whole = "true to receive long values without a cut.";
        add("GET", document + "/contents", "Returns the objects of a document.",
                Map.of("known", "The sequence number of the contents that the client has.", "whole", whole), null, 200,
                ref("Contents"));
        add("GET", document + "/operations", "Returns at most 100 messages of a document, by default the last ones.",
                Map.of("after", "Selects the first ones after this sequence number.", "before",
                        "Only those before this sequence number.", "whole",
                        "true to receive the contents of long messages, too."),
                null, 200, ref("Operations"));
        add("GET", document + "/history", "Returns editing periods of a document.",
                Map.of("before", "The member next of the previous page."), null, 200, ref("HistoryPage"));
        add("GET", document + "/history/changes", "Returns the first edits between two points.",
                Map.of("from", "Required: the earlier point.", "to", "Required: the later point."), null, 200,
                ref("StoredEdits"));
        get(document + "/summaries", "Returns the summaries of a document.", "Summaries");
        add("GET", document + "/summaries/{summary}", "Returns the objects of a document in a summary.",
                Map.of("whole", whole), null, 200, ref("Contents"));
        add("GET", "/local-first", "Searches local-first documents by their id.", search, null, 200,
                ref("LocalFirstDocuments"));
        add("GET", "/local-first/{tenant}/{document}", "Returns the texts, lists or tables of a local-first document.",
                Map.of("known", "The sequence number of the contents that the client has.", "whole", whole), null, 200,
                ref("Contents"));
        delete("/local-first/{tenant}/{document}", "Deletes a local-first document.");
    }
}
