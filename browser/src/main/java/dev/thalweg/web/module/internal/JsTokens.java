package dev.thalweg.web.module.internal;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Requests tokens from a JavaScript object with a method {@code fetchToken}. */
public final class JsTokens implements TokenProvider {
    private final JSObject provider;
    private final boolean anyTenant;

    JsTokens(JSObject provider) {
        this(provider, false);
    }

    private JsTokens(JSObject provider, boolean anyTenant) {
        Js.function(Js.member(provider, "fetchToken"), "tokenProvider.fetchToken");
        this.provider = provider;
        this.anyTenant = anyTenant;
    }

    /** Returns the tokens for a local-first document, whose tenant the service takes from its token. */
    public static TokenProvider ofLocalFirst(JSObject options, Request document) {
        boolean unnamed = Js.missing(Js.member(options, "tenant"))
                && document.tenantId().equals(ServiceEndpoint.DEVELOPMENT_TENANT);
        JsTokens tokens = new JsTokens(Js.member(options, "tokenProvider"), unnamed);
        String store = Js.optionalText(Js.member(options, "store"), "store");
        return store == null && Js.missing(Js.member(options, "userId")) ? tokens
                : new DocumentUser(ClientUser.of(tokens, options), store, document, options);
    }

    @JSFunctor
    private interface Resolved extends JSObject {
        void accept(JSObject token);
    }

    @JSFunctor
    private interface Rejected extends JSObject {
        void accept(int status, String message, boolean retryable, double afterMillis, @Nullable String userId,
                @Nullable String key);
    }

    @Override
    public void token(Request request, Outcome<String> outcome) {
        Plain members = Plain.object().put("tenantId", request.tenantId()).put("documentId", request.documentId())
                .put("refresh", request.refresh());
        if (anyTenant) {
            members.put("anyTenant", true);
        }
        fetch(provider, Js.out(members.build()), token -> {
            String text = null;
            try {
                text = Js.text(token, "a token");
            } catch (IllegalArgumentException e) {
                outcome.failed(Failure.permanent(0, "tokenProvider: " + e.getMessage()));
            }
            if (text != null) {
                outcome.succeeded(text);
            }
        }, (status, message, retryable, after, userId, key) -> {
            JsonObject details = Reason.details(key == null ? null : Reason.of(message, key));
            outcome.failed(new Failure(status, "tokenProvider: " + message, retryable, after,
                    userId == null ? details : details.with(DocumentUser.REFUSED, JsonValue.of(userId))));
        });
    }

    /*
     * The callbacks run outside of the promise: it would report an exception of theirs as a rejection of the provider.
     * Errors have the members of Fluid's errors, or those of a ThalwegError.
     */
    @JSBody(params = {"provider", "request", "resolved", "rejected"}, script = """
            new Promise(function(resolve) { resolve(provider.fetchToken(request)); }).then(
              function(token) { setTimeout(function() { resolved(token); }, 0); },
              function(thrown) {
                var e = Object(thrown), retryable = true, status = 0, after = 0, message = typeof thrown, user = null;
                var key = null;
                try {
                  retryable = e.canRetry !== false && e.retryable !== false;
                  status = (e.statusCode | 0) || (e.status | 0);
                  after = e.retryAfterSeconds * 1000 || +e.retryAfterMillis;
                  message = String(e.message || thrown);
                  if (typeof e.userId === 'string') user = e.userId;
                  if (typeof e.key === 'string') key = e.key;
                } catch (unreadable) {}
                setTimeout(function() {
                  rejected(status || (retryable ? 0 : 403), message, retryable, after > 0 && isFinite(after) ? after : 0, user, key);
                }, 0);
              });""")
    private static native void fetch(JSObject provider, JSObject request, Resolved resolved, Rejected rejected);
}
