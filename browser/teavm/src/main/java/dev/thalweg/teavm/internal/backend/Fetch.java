package dev.thalweg.teavm.internal.backend;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The browser's URLs and requests. {@code BrowserHttp} would follow redirects, and use the cache. */
final class Fetch {
    private Fetch() {}

    static String absolute(String url, String base) {
        String resolved = resolve(url, base);
        if (resolved == null) {
            throw new IllegalArgumentException("\"" + url + "\" is no URL");
        }
        return resolved;
    }

    static CompletableFuture<Answer> get(String url, Map<String, String> more, boolean credentials, int millis) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        JSObject all = usualHeaders();
        more.forEach((name, value) -> set(all, name, value));
        fetch(url, all, credentials, millis,
                (status, challenge, text) -> answer.complete(Answer.of(status, challenge, text)),
                message -> answer.completeExceptionally(new IllegalStateException(message)));
        return answer;
    }

    @JSFunctor
    private interface Responded extends JSObject {
        void accept(int status, String challenge, String text);
    }

    @JSFunctor
    private interface Failed extends JSObject {
        void accept(String message);
    }

    @JSBody(script = "return location.href;")
    static native String page();

    @JSBody(params = {"url", "base"}, script = "try { return new URL(url, base).href; } catch (e) { return null; }")
    private static native @Nullable String resolve(String url, String base);

    /* With the second one, Spring Security shows no password dialog, and does not return to this URL after a login. */
    @JSBody(script = "return { 'Accept': 'application/json', 'X-Requested-With': 'XMLHttpRequest' };")
    private static native JSObject usualHeaders();

    @JSBody(params = {"headers", "name", "value"}, script = "headers[name] = value;")
    private static native void set(JSObject headers, String name, String value);

    /* After Back, a cache would have the token of the previous user. Browsers hide the status of a redirect. */
    @JSBody(params = {"url", "headers", "credentials", "millis", "responded", "failed"}, script = """
            fetch(url, {
              headers: headers, credentials: credentials ? 'include' : 'same-origin', redirect: 'manual',
              cache: 'no-store', signal: AbortSignal.timeout(millis)
            }).then(function(r) {
              return r.text().then(function(text) {
                responded(r.type === 'opaqueredirect' ? 302 : r.status, r.headers.get('WWW-Authenticate') || '', text);
              });
            }).catch(function(e) { failed(String(e)); });""")
    private static native void fetch(String url, JSObject headers, boolean credentials, int millis, Responded responded,
            Failed failed);
}
