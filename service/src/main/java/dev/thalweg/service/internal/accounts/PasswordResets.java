package dev.thalweg.service.internal.accounts;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.ANYONE;
import static dev.thalweg.service.internal.accounts.AccountCall.now;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountStore.Login;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import dev.thalweg.service.internal.accounts.OneTimeSecrets.Purpose;
import dev.thalweg.service.internal.operations.Logs;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Routes with which an administrator issues a code, and a user sets a new password with it. A code is valid once, until
 * it expires, another one is issued, or the password is changed, and only while its issuer is an administrator and
 * neither account is locked.
 */
final class PasswordResets {
    /** The member of a stored code that has the id of its administrator. */
    static final String ISSUER = "issuer";

    private final AccountStore store;
    private final OneTimeSecrets secrets;
    private final AccountOptions options;
    private final Callers callers;
    private final Passwords passwords;
    private final LoginThrottle throttle;

    PasswordResets(AccountStore store, OneTimeSecrets secrets, AccountOptions options, Callers callers,
            Passwords passwords, LoginThrottle throttle) {
        this.store = store;
        this.secrets = secrets;
        this.options = options;
        this.callers = callers;
        this.passwords = passwords;
        this.throttle = throttle;
    }

    void addTo(RouteTable<AccountCall.Handler> table) {
        table.addAudited("POST", "/users/{user}/password-reset", ADMINISTRATOR, now(this::issue))
                .add("POST", "/password-reset/account", ANYONE, now(call -> account(call.request())))
                .add("POST", "/password-reset", ANYONE, call -> use(call.request()));
    }

    private Response issue(AccountCall call) throws AccountException, ProtocolException, SQLException {
        Caller issuer = call.caller();
        String userId = call.parameter("user");
        User user = store.user(userId);
        if (user == null) {
            throw UserRoutes.noUser(userId);
        }
        if (user.locked() && user.email() != null) {
            if (call.request().body().isEmpty() || !call.request().json().optionalBool("unlock", false)) {
                throw new AccountException(409, "This account is locked; send 'unlock' to delete its password and"
                        + " unlock it");
            }
            store.unlock(userId, false);
        }
        Login login = login(user.email());
        if (login == null) {
            throw new AccountException(409, "This account has no password");
        }
        String code = Secrets.secret(Secrets.RESET);
        secrets.remove(Purpose.PASSWORD_RESET, userId);
        long expires = secrets.add(Purpose.PASSWORD_RESET, code, userId,
                describe(login, issuer instanceof Caller.LoggedIn ? issuer.actor() : null));
        return Response.json(201, JsonObject.builder().put("code", code).put("expires", expires).putIfPresent("link",
                options.publicUrl() == null ? null : options.address("/console/") + "#reset=" + code).build());
    }

    private @Nullable Login login(@Nullable String email) throws SQLException {
        return email == null ? null : store.login(email);
    }

    /* Differs after each change of the password, because its hash has a salt. */
    private static JsonObject describe(Login login, @Nullable String issuer) {
        return JsonObject.builder().putIfPresent("email", login.user().email())
                .put("password", Secrets.hash(String.valueOf(login.password()))).putIfPresent(ISSUER, issuer).build();
    }

    /* Otherwise an administrator could keep a link to another's account for the time after their own removal. */
    private Login current(OneTimeSecrets.@Nullable Entry issued)
            throws AccountException, ProtocolException, SQLException {
        if (issued == null) {
            throw ended();
        }
        Login login = login(issued.contents().optionalString("email"));
        String issuerId = issued.contents().optionalString(ISSUER);
        User issuer = issuerId == null ? null : store.user(issuerId);
        if (login == null || login.user().locked() || !describe(login, issuerId).equals(issued.contents())
                || issuerId != null && (issuer == null || !issuer.administrator() || issuer.locked())) {
            throw ended();
        }
        return login;
    }

    private static AccountException ended() {
        return new AccountException(401, "The link has expired or was used already; ask an administrator for another"
                + " one");
    }

    private static Response json(Login login) {
        return Responses.ok(JsonObject.builder().putIfPresent("email", login.user().email()));
    }

    private Response account(Request request) throws AccountException, ProtocolException, SQLException {
        return json(current(secrets.read(Purpose.PASSWORD_RESET, request.json().string("code"))));
    }

    private CompletionStage<Response> use(Request request) throws AccountException, ProtocolException {
        String code = request.json().string("code");
        // A password that is too short must not use up the code.
        String password = Passwords.checked(request.json().string("password"));
        LoginThrottle.Attempt attempt = throttle.start(null, callers.address(request));
        return passwords.hash(password).thenApply(hash -> Responses.attempt(() -> {
            Login login = current(secrets.take(Purpose.PASSWORD_RESET, code));
            // All sessions end, because someone else may have known the old password.
            if (!store.replacePassword(login, hash, "")) {
                throw ended();
            }
            attempt.succeeded();
            Logs.audit(login.user().id(), "reset password", Map.of("address", callers.address(request)));
            return json(login);
        }));
    }
}
