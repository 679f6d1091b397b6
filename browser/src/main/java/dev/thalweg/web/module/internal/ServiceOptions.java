package dev.thalweg.web.module.internal;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.web.module.internal.js.Js;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Reads the options that name a service. */
public final class ServiceOptions {
    private ServiceOptions() {}

    /** Returns the service and the tenant, or null without a {@code url}. */
    public static @Nullable ServiceEndpoint endpoint(JSObject options) {
        String url = Js.optionalText(Js.member(options, "url"), "url");
        return url == null ? null : ServiceEndpoint.at(url, tenant(options));
    }

    /** Returns the {@code tenant}, by default that of development. */
    public static String tenant(JSObject options) {
        String tenant = Js.optionalText(Js.member(options, "tenant"), "tenant");
        return tenant == null ? ServiceEndpoint.DEVELOPMENT_TENANT : tenant;
    }
}
