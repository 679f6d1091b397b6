package dev.thalweg.service.internal.accounts;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.ANYONE;
import static dev.thalweg.server.internal.http.route.Permission.USER;
import static dev.thalweg.service.internal.accounts.AccountCall.now;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountStore.Added;
import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.AccountStore.Login;
import dev.thalweg.service.internal.accounts.AccountStore.Member;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import dev.thalweg.service.internal.accounts.DocumentMemberStore.Host;
import dev.thalweg.service.internal.operations.Logs;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Routes of users and their sessions. */
final class UserRoutes {
    private static final int MAX_NAME = 100;
    private static final int MAX_EMAIL = 254;
    /* The administrator who uses a one-time code without creating an account. */
    private static final String OPERATOR = "operator";
    private static final String WRONG_LOGIN = "Wrong email address or password";
    private static final String WRONG_CURRENT = "The current password is wrong";

    private final AccountStore store;
    private final DocumentMemberStore documents;
    private final AccountOptions options;
    private final Callers callers;
    private final Passwords passwords;
    private final LoginThrottle throttle;
    private final ProviderRoutes providers;
    private final LongSupplier clock;
    private final Sessions opened;

    UserRoutes(AccountStore store, DocumentMemberStore documents, AccountOptions options, Callers callers,
            Passwords passwords, LoginThrottle throttle, ProviderRoutes providers, LongSupplier clock) {
        this.documents = documents;
        this.store = store;
        this.options = options;
        this.callers = callers;
        this.passwords = passwords;
        this.throttle = throttle;
        this.providers = providers;
        this.clock = clock;
        opened = new Sessions(store, options, clock);
    }

    void addTo(RouteTable<AccountCall.Handler> table) {
        table.add("GET", "", ANYONE, now(call -> ways()))
                .add("POST", "/register", ANYONE, call -> register(call.request()))
                .add("POST", "/login", ANYONE, call -> login(call.request()))
                .add("POST", "/login/code", ANYONE, call -> useCode(call.request()))
                .add("POST", "/login/code/check", ANYONE, now(call -> checkCode(call.request())))
                .add("POST", "/login/complete", ANYONE, now(call -> completeLogin(call.request())))
                .add("POST", "/login/{provider}", ANYONE,
                        call -> providers.start(call.request(), call.parameter("provider")))
                .add("GET", "/callback", ANYONE, call -> providers.callback(call.request()))
                .add("POST", "/logout", USER, now(call -> logout(call.request(), call.user())))
                .add("GET", "/me", USER, now(call -> me(call.user().user())))
                .add("PATCH", "/me", USER, now(call -> rename(call.request(), call.user().user())))
                .add("POST", "/password", USER, call -> changePassword(call.request(), call.user()))
                .add("GET", "/sessions", USER, now(call -> sessions(call.user())))
                .add("DELETE", "/sessions/{session}", USER, now(this::endSession))
                .add("POST", "/invitation", ANYONE, now(call -> invitation(call.request())))
                .add("POST", "/join", USER, now(call -> join(call.request(), call.user().user())))
                .add("GET", "/users", ADMINISTRATOR, now(call -> users()))
                .addAudited("POST", "/users", ADMINISTRATOR, call -> add(call.request(), null, false))
                .addAudited("PATCH", "/users/{user}", ADMINISTRATOR, now(this::changeRights))
                .addAudited("DELETE", "/users/{user}/sessions", ADMINISTRATOR, now(this::endSessions))
                .addAudited("PUT", "/users/{user}/lock", ADMINISTRATOR, now(this::lock))
                .addAudited("DELETE", "/users/{user}/lock", ADMINISTRATOR, now(this::unlock))
                .addAudited("DELETE", "/users/{user}", ADMINISTRATOR, now(this::remove));
    }

    // ---- users

    static AccountException noUser(String id) {
        return new AccountException(404, "There is no user '" + id + "'");
    }

    /* Returns the id of the user in the path. */
    private String existing(AccountCall call) throws AccountException, SQLException {
        String id = call.parameter("user");
        if (store.user(id) == null) {
            throw noUser(id);
        }
        return id;
    }

    private static Response done(AccountCall call, boolean userExists) throws AccountException {
        if (!userExists) {
            throw noUser(call.parameter("user"));
        }
        return Responses.done();
    }

    private Response changeRights(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String id = call.parameter("user");
        if (call.caller().actor().equals(id)) {
            throw new AccountException(409, "You cannot change your own rights");
        }
        return done(call, store.setAdministrator(id, call.request().json().optionalBool("administrator", false)));
    }

    private Response endSessions(AccountCall call) throws AccountException, SQLException {
        store.removeSessions(existing(call));
        return Responses.done();
    }

    private Response lock(AccountCall call) throws AccountException, SQLException {
        String id = call.parameter("user");
        if (call.caller().actor().equals(id)) {
            throw new AccountException(409, "You cannot lock your own account");
        }
        return done(call, store.lock(id));
    }

    private Response unlock(AccountCall call) throws AccountException, SQLException {
        return done(call, store.unlock(call.parameter("user"), true));
    }

    private Response remove(AccountCall call) throws AccountException, SQLException {
        List<String> owned = store.removeUser(existing(call));
        if (!owned.isEmpty()) {
            throw new AccountException(409, "The user is the only owner of '" + String.join("', '", owned)
                    + "'; appoint another first, or lock the account");
        }
        return Responses.done();
    }

    private CompletionStage<Response> register(Request request)
            throws AccountException, ProtocolException, SQLException {
        String invitation = request.json().optionalString("invitation");
        if (invitation == null && !options.registration()) {
            throw new AccountException(403, "Registration needs an invitation");
        }
        requireAllowedCookie(request);
        // Every registration counts as a failed login, so that nobody can register or look for thousands of addresses.
        throttle.start(null, callers.address(request));
        return add(request, invitation, true);
    }

    /* Adds a user with a password. An administrator does not get a session for them. */
    private CompletionStage<Response> add(Request request, @Nullable String invitation, boolean registers)
            throws AccountException, ProtocolException {
        JsonObject body = request.json();
        String email = email(body);
        String given = body.optionalString("name");
        User user = new User(Secrets.USER + Secrets.id(),
                name(given == null ? email.substring(0, email.indexOf('@')) : given), email,
                clock.getAsLong());
        return passwords.hash(Passwords.checked(body.string("password"))).thenApply(hash -> Responses.attempt(() -> {
            Added added = store.addUser(user, hash, null, invitation == null ? null : Secrets.hash(invitation),
                    clock.getAsLong());
            return switch (added) {
                case OK -> registers ? start(request, user, 201) : Response.json(201, json(user));
                case TAKEN -> throw new AccountException(409, "There is an account with the address " + email);
                case NOT_INVITED -> throw notInvited();
            };
        }));
    }

    /*
     * Makes the operator an administrator. With an email address they can log in again later, also if they have an
     * account already and forgot its password.
     */
    private CompletionStage<Response> useCode(Request request) throws AccountException, ProtocolException {
        JsonObject body = request.json();
        String code = Secrets.hash(body.string("code"));
        requireAllowedCookie(request);
        LoginThrottle.Attempt attempt = throttle.start(null, callers.address(request));
        if (!body.has("email")) {
            User user = new User(OPERATOR, "Operator", null, clock.getAsLong());
            return CompletableFuture
                    .completedFuture(Responses.attempt(() -> useCode(request, attempt, code, user, null)));
        }
        String email = email(body);
        String name = body.optionalString("name");
        User user = new User(Secrets.id(), name(name == null ? email.substring(0, email.indexOf('@')) : name), email,
                clock.getAsLong());
        return passwords.hash(Passwords.checked(body.string("password")))
                .thenApply(hash -> Responses.attempt(() -> useCode(request, attempt, code, user, hash)));
    }

    private Response useCode(Request request, LoginThrottle.Attempt attempt, String code, User user,
            @Nullable String password) throws AccountException, ProtocolException, SQLException {
        User administrator = store.useCode(code, user, password, clock.getAsLong());
        if (administrator == null) {
            throw codeEnded();
        }
        attempt.succeeded();
        Logs.audit(administrator.id(), "became administrator", Map.of("address", callers.address(request)));
        return start(request, administrator, 200);
    }

    private Response checkCode(Request request) throws AccountException, ProtocolException, SQLException {
        if (!store.hasCode(Secrets.hash(request.json().string("code")), clock.getAsLong())) {
            throw codeEnded();
        }
        return Responses.done();
    }

    private static AccountException codeEnded() {
        return new AccountException(401, "The link has expired or was used already; the service's command"
                + " 'console-link' prints another one");
    }

    static AccountException notInvited() {
        return new AccountException(404, "The invitation has expired or was used already");
    }

    private Response users() throws SQLException {
        Map<String, List<JsonValue>> tenants = new HashMap<>();
        for (Member member : store.memberships()) {
            tenants.computeIfAbsent(member.userId(), id -> new ArrayList<>()).add(tenant(member));
        }
        Map<String, List<JsonValue>> hosts = new HashMap<>();
        for (Host host : documents.hosts(null)) {
            hosts.computeIfAbsent(host.userId(), id -> new ArrayList<>()).add(tenant(host));
        }
        return Responses.list("users", store.users(), user -> json(user).with("locked", JsonValue.of(user.locked()))
                .with("tenants", new JsonArray(tenants.getOrDefault(user.id(), List.of())))
                .with("guestOf", new JsonArray(hosts.getOrDefault(user.id(), List.of()))));
    }

    private Response me(User user) throws SQLException {
        List<JsonValue> hosts = documents.hosts(user.id()).stream().map(UserRoutes::tenant).toList();
        return Responses.ok(JsonObject.builder().put("user", json(user))
                .put("tenants", new JsonArray(store.memberships(user.id()).stream().map(UserRoutes::tenant).toList()))
                .put("guestOf", new JsonArray(hosts)));
    }

    private Response rename(Request request, User user) throws ProtocolException, SQLException {
        String name = name(request.json().string("name"));
        store.setName(user.id(), name);
        return me(new User(user.id(), name, user.email(), user.created(), user.administrator(), user.locked()));
    }

    private static JsonValue tenant(Host host) {
        return JsonObject.builder().put("id", host.tenantId()).put("name", host.tenantName()).build();
    }

    private static JsonValue tenant(Member member) {
        return JsonObject.builder().put("id", member.tenantId()).put("name", member.tenantName())
                .put("role", member.role().label()).build();
    }

    /* Returns what an invitation grants, to any caller that has its secret. */
    private Response invitation(Request request) throws AccountException, ProtocolException, SQLException {
        Invitation invitation = store.invitation(Secrets.hash(request.json().string("invitation")), clock.getAsLong());
        AccountStore.Tenant tenant = invitation == null ? null : store.tenant(invitation.tenantId());
        if (invitation == null || tenant == null) {
            throw notInvited();
        }
        return Responses.ok(JsonObject.builder()
                .put("tenant", JsonObject.builder().put("id", tenant.id()).put("name", tenant.name()).build())
                .put("role", invitation.role().label()).putIfPresent("document", invitation.document())
                .put("expires", invitation.expires()));
    }

    private Response join(Request request, User user) throws AccountException, ProtocolException, SQLException {
        Invitation invitation = store.accept(Secrets.hash(request.json().string("invitation")), user.id(),
                clock.getAsLong());
        if (invitation == null) {
            throw notInvited();
        }
        return me(user);
    }

    private static JsonObject json(User user) {
        return JsonObject.builder().put("id", user.id()).put("name", user.name()).putIfPresent("email", user.email())
                .put("created", user.created()).put("administrator", user.administrator()).build();
    }

    /** Returns a name of a user or tenant without surrounding spaces. */
    static String name(String text) throws ProtocolException {
        String name = text.strip();
        if (name.isEmpty() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw new ProtocolException("name must have from 1 to " + MAX_NAME
                    + " characters without control characters, had " + name.length());
        }
        return name;
    }

    /** Returns a name from another service in a form that is valid here. */
    static String shortened(String text) {
        String name = text.replaceAll("\\p{Cntrl}", " ").strip();
        if (name.length() <= MAX_NAME) {
            return name.isEmpty() ? "?" : name;
        }
        // The limit must not split a surrogate pair.
        return name.substring(0, Character.isHighSurrogate(name.charAt(MAX_NAME - 1)) ? MAX_NAME - 1 : MAX_NAME);
    }

    private static String email(JsonObject body) throws ProtocolException {
        String email = body.string("email").strip().toLowerCase(Locale.ROOT);
        if (email.length() > MAX_EMAIL || !email.matches("[^@\\s\\p{Cntrl}]+@[^@\\s\\p{Cntrl}]+")) {
            throw new ProtocolException("email must be an address like ada@example.org with at most " + MAX_EMAIL
                    + " characters");
        }
        return email;
    }

    // ---- sessions

    /* Returns how users can log in. */
    private Response ways() {
        return Response.json(200, JsonObject.of("registration", JsonValue.of(options.registration()), "providers",
                JsonArray.ofStrings(providers.ids())));
    }

    private Response completeLogin(Request request) throws AccountException, ProtocolException, SQLException {
        requireAllowedCookie(request);
        return start(request, providers.complete(request), 200);
    }

    private Response endSession(AccountCall call) throws AccountException, SQLException {
        String id = call.parameter("session");
        if (!store.removeSession(call.user().user().id(), id)) {
            throw new AccountException(404, "You have no session '" + id + "'");
        }
        return Responses.done();
    }

    private CompletionStage<Response> login(Request request) throws AccountException, ProtocolException, SQLException {
        JsonObject body = request.json();
        String email = email(body);
        requireAllowedCookie(request);
        return verify(request, email, body.string("password"), WRONG_LOGIN, login -> {
            Sessions.Started started = opened.start(request, login.user());
            // A password that was set during the check has ended only the sessions that existed by then.
            Login current = store.login(email);
            if (current == null || !Objects.equals(current.password(), login.password())) {
                store.removeSession(login.user().id(), started.session().id());
                throw new AccountException(401, WRONG_LOGIN);
            }
            return CompletableFuture.completedFuture(respond(request, login.user(), started, 200));
        });
    }

    @FunctionalInterface
    private interface Verified {
        CompletionStage<Response> respond(Login login) throws AccountException, ProtocolException, SQLException;
    }

    private CompletionStage<Response> verify(Request request, String email, String password, String wrong,
            Verified next) throws AccountException, SQLException {
        Login login = store.login(email);
        // Guesses count against one password, so that a reset restores all attempts, on every node.
        LoginThrottle.Attempt attempt = throttle.start(
                Secrets.hash(email + " " + (login == null ? null : login.password())), callers.address(request));
        return passwords.matches(password, login == null ? null : login.password())
                .thenCompose(matches -> Responses.attemptLater(() -> {
                    if (login == null || !matches) {
                        throw new AccountException(401, wrong);
                    }
                    attempt.succeeded();
                    return next.respond(login);
                }));
    }

    private CompletionStage<Response> changePassword(Request request, Caller.LoggedIn caller)
            throws AccountException, ProtocolException, SQLException {
        String email = caller.user().email();
        if (email == null) {
            throw new AccountException(409, "This account has no password");
        }
        String password = Passwords.checked(request.json().string("password"));
        return verify(request, email, request.json().string("current"), WRONG_CURRENT,
                login -> passwords.hash(password).thenApply(hash -> Responses.attempt(() -> {
                    // The password may have been reset while the hashes were computed.
                    if (!store.replacePassword(login, hash, caller.session().id())) {
                        throw new AccountException(401, WRONG_CURRENT);
                    }
                    return Responses.done();
                })));
    }

    private void requireAllowedCookie(Request request) throws AccountException, ProtocolException {
        if (request.json().optionalBool("cookie", false)) {
            callers.requireSameOrigin(request);
        }
    }

    private Response start(Request request, User user, int status)
            throws AccountException, ProtocolException, SQLException {
        return respond(request, user, opened.start(request, user), status);
    }

    /* The token of a session is either in a cookie, which scripts of the page cannot read, or in the body. */
    private Response respond(Request request, User user, Sessions.Started started, int status)
            throws ProtocolException {
        JsonObject.Builder body = JsonObject.builder().put("user", json(user)).put("expires",
                started.session().expires());
        return request.json().optionalBool("cookie", false)
                ? callers.withCookie(request, Response.json(status, body.build()), started.token())
                : Response.json(status, body.put("session", started.token()).build());
    }

    private Response logout(Request request, Caller.LoggedIn caller) throws SQLException {
        store.removeSession(caller.user().id(), caller.session().id());
        return callers.withCookie(request, Responses.done(), null);
    }

    private Response sessions(Caller.LoggedIn caller) throws SQLException {
        return Responses.list("sessions", store.sessions(caller.user().id(), clock.getAsLong()), session -> JsonObject
                .builder().put("id", session.id()).put("client", session.client()).put("created", session.created())
                .put("expires", session.expires()).put("current", session.id().equals(caller.session().id())).build());
    }
}
