package dev.thalweg.teavm.internal.backend;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Asks the route {@code service}, and remembers its answer for when the backend is unreachable. */
public final class ServiceLookup {
    /* A page that knows the last answer does not wait longer for a new one. */
    private static final int KNOWN_MILLIS = 2_000;

    /** @param multiTenant whether the tenant depends on the user */
    private record Service(String url, String tenant, boolean multiTenant) {
        static @Nullable Service in(@Nullable JsonObject body) {
            return body != null && body.get("url") instanceof JsonString url
                    && body.get("tenant") instanceof JsonString tenant
                            ? new Service(url.value(), tenant.value(),
                                    JsonValue.of(true).equals(body.get("multiTenant")))
                            : null;
        }

        String toJson() {
            return JsonObject.builder().put("url", url).put("tenant", tenant).put("multiTenant", multiTenant).build()
                    .toJson();
        }
    }

    private ServiceLookup() {}

    /** @param tenant null for that of the user */
    public static CompletableFuture<ServiceEndpoint> find(Routes routes, @Nullable String tenant) {
        String url = routes.base() + "service";
        Service last = Service.in(Answer.object(recall(url)));
        // The user may have switched since the last answer, and would then edit the documents of the previous tenant.
        Service known = last == null ? null
                : tenant != null ? new Service(last.url, tenant, last.multiTenant) : last.multiTenant ? null : last;
        return routes
                .get(tenant == null ? "service" : "service?tenant=" + Percent.encode(tenant),
                        known == null ? Routes.TIMEOUT_MILLIS : KNOWN_MILLIS)
                .thenApply(body -> accept(url, body, tenant)).exceptionally(error -> {
                    Failure failure = Routes.failure(error);
                    if (last == null || !failure.retryable()) {
                        throw new ServiceException(failure);
                    } else if (known == null) {
                        throw new ServiceException(Failure.temporary(failure.code(),
                                failure.message() + "; to start offline, name the tenant with withTenant"));
                    }
                    return known;
                }).thenApply(service -> ServiceEndpoint.at(Fetch.absolute(service.url, url), service.tenant));
    }

    private static Service accept(String url, JsonObject body, @Nullable String tenant) {
        Service service = Service.in(body);
        if (service == null) {
            throw new ServiceException(Failure.temporary(0, url + " did not respond with a url and a tenant"));
        } else if (tenant != null && !tenant.equals(service.tenant)) {
            throw new ServiceException(
                    Failure.permanent(403, "the backend serves the tenant " + service.tenant + ", not " + tenant));
        }
        remember(url, service.toJson());
        return service;
    }

    /* Workers have no storage, and a browser's may be blocked or full. Then the backend has to respond. */
    @JSBody(params = "url", script = "try { return localStorage.getItem('thalweg:' + url) || ''; } catch (e) { return ''; }")
    private static native String recall(String url);

    @JSBody(params = {"url", "json"}, script = "try { localStorage.setItem('thalweg:' + url, json); } catch (e) {}")
    private static native void remember(String url, String json);
}
