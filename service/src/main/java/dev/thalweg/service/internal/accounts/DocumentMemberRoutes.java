package dev.thalweg.service.internal.accounts;

import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_LISTER;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_MANAGER;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_MANAGER_OR_SELF;
import static dev.thalweg.server.internal.http.route.Permission.REVOKER;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;
import static dev.thalweg.service.internal.accounts.AccountCall.now;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.DocumentMemberStore.Guest;
import dev.thalweg.service.internal.operations.Logs;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Routes of the members of single documents, of the list of documents, and of revocations. Blocks. */
final class DocumentMemberRoutes {
    private static final String TENANT = "/tenants/{tenant}";
    private static final String DOCUMENT = TENANT + "/documents/{document}";
    private static final int MAX_GUESTS = 1000;

    private final AccountStore accounts;
    private final DocumentMemberStore members;
    private final DocumentRights rights;
    private final AccountAuthority authority;
    private final Callers callers;
    private final LongSupplier clock;

    DocumentMemberRoutes(AccountStore accounts, DocumentMemberStore members, AccountAuthority authority,
            Callers callers, LongSupplier clock) {
        this.accounts = accounts;
        this.members = members;
        this.rights = authority.rights();
        this.authority = authority;
        this.callers = callers;
        this.clock = clock;
    }

    void addTo(RouteTable<AccountCall.Handler> table) {
        table.add("GET", TENANT + "/documents", DOCUMENT_LISTER, now(new DocumentList(members, rights)::respond))
                .add("GET", TENANT + "/guests", TENANT_ADMIN, now(this::guests))
                .add("GET", DOCUMENT + "/members", DOCUMENT_MANAGER, now(this::list))
                .addAudited("PUT", DOCUMENT + "/members/{user}", DOCUMENT_MANAGER, now(this::put))
                .addAudited("DELETE", DOCUMENT + "/members/{user}", DOCUMENT_MANAGER_OR_SELF, now(this::remove))
                .addAudited("DELETE", DOCUMENT + "/invitations/{invitation}", DOCUMENT_MANAGER, now(this::withdraw))
                .addAudited("POST", TENANT + "/revocations", REVOKER, this::revoke);
    }

    private static DocumentKey key(AccountCall call) throws ProtocolException {
        return DocumentRights.key(call.parameter("tenant"), call.parameter("document"));
    }

    private static Role role(AccountCall call) throws ProtocolException {
        String label = call.request().json().string("role");
        if (!label.equals(Role.VIEWER.label()) && !label.equals(Role.MEMBER.label())) {
            throw new ProtocolException("role must be viewer or member for a document, was '" + label + "'");
        }
        return Role.read(label);
    }

    /* Returns the user whose right depends on a role in the tenant, or null. */
    private static @Nullable String manager(AccountCall call) {
        return call.caller().administrates() ? null : call.caller().actor();
    }

    private Response list(AccountCall call) throws ProtocolException, SQLException {
        DocumentKey key = key(call);
        DocumentMemberStore.Known known = members.known(key);
        AccountStore.User creator = known == null || known.creator() == null ? null : accounts.user(known.creator());
        List<JsonValue> guests = members.members(key).stream().<JsonValue>map(guest -> json(call, guest).build())
                .toList();
        List<JsonValue> invitations = members.invitations(key, clock.getAsLong()).stream()
                .<JsonValue>map(invitation -> TenantRoutes.json(invitation).build()).toList();
        JsonObject.Builder body = JsonObject.builder().put("members", new JsonArray(guests)).put("invitations",
                new JsonArray(invitations));
        return Responses.ok(creator == null ? body : body.put("creator", user(creator.id(), creator.name()).build()));
    }

    private Response guests(AccountCall call) throws SQLException {
        List<Guest> found = members.guests(call.tenant().id(), MAX_GUESTS + 1);
        return Responses.ok(JsonObject.builder().put("guests", new JsonArray(found.stream().limit(MAX_GUESTS)
                .<JsonValue>map(guest -> json(call, guest).put("document", guest.document()).build()).toList()))
                .put("complete", found.size() <= MAX_GUESTS));
    }

    private static JsonObject.Builder json(AccountCall call, Guest guest) {
        boolean manages = call.role().includes(Role.ADMIN);
        return user(guest.userId(), guest.userName()).put("role", guest.role().label())
                .putIfPresent("email", manages ? guest.email() : null)
                .putIfPresent("locked", manages && guest.locked() ? JsonValue.of(true) : null);
    }

    private static JsonObject.Builder user(String id, String name) {
        return JsonObject.builder().put("id", id).put("name", name);
    }

    private Response put(AccountCall call) throws AccountException, ProtocolException, SQLException {
        DocumentKey key = key(call);
        String user = call.parameter("user");
        if (!members.change(key, rights.incarnation(key), user, role(call), manager(call))) {
            throw accounts.user(user) == null ? new AccountException(404, "There is no user '" + user + "'")
                    : changedMeanwhile();
        }
        return Responses.done();
    }

    private static AccountException changedMeanwhile() {
        return new AccountException(409, "Your role was changed at the same time");
    }

    private Response remove(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String user = call.parameter("user");
        if (!members.change(key(call), 0, user, null, null)) {
            throw new AccountException(404, "The document has no member '" + user + "'");
        }
        return Responses.done();
    }

    /** Stores an invitation to a document. */
    void invite(AccountCall call, String document, Invitation invitation, String hash)
            throws AccountException, ProtocolException, SQLException {
        DocumentKey key = DocumentRights.key(invitation.tenantId(), document);
        role(call);
        String inviter = call.caller() instanceof Caller.LoggedIn ? call.caller().actor() : null;
        if (!members.invite(key, rights.incarnation(key), invitation, hash, inviter, manager(call))) {
            throw changedMeanwhile();
        }
    }

    private Response withdraw(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String id = call.parameter("invitation");
        if (!members.removeInvitation(key(call), id)) {
            throw new AccountException(404, "There is no invitation '" + id + "'");
        }
        return Responses.done();
    }

    private CompletionStage<Response> revoke(AccountCall call) throws ProtocolException, SQLException {
        JsonObject body = call.request().json();
        Revocation.Target target;
        try {
            String user = body.string("user");
            String document = body.optionalString("document");
            target = user.isEmpty() && document != null ? Authority.everybody(call.parameter("tenant"), document)
                    : Authority.target(call.parameter("tenant"), user, document);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
        Revocation revocation = authority.add(target);
        if (call.known() == null) {
            // The audit of routes knows only users and the administrator key.
            Logs.audit("tenant key", "revoke", Map.of("tenant", target.tenant(), "user", target.user(), "document",
                    target.document(), "address", callers.address(call.request())));
        }
        return settled(revocation);
    }

    private CompletableFuture<Response> settled(Revocation revocation) {
        long left = revocation.settled() - clock.getAsLong();
        return left <= 0 ? CompletableFuture.completedFuture(Responses.done())
                : new CompletableFuture<Revocation>().completeOnTimeout(revocation, left, TimeUnit.MILLISECONDS)
                        .thenCompose(this::settled);
    }
}
