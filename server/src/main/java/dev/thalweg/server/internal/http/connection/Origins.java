package dev.thalweg.server.internal.http.connection;

import io.netty.util.NetUtil;
import io.vertx.core.MultiMap;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The web origins whose pages may use a service. Programs other than browsers send no origin and are not restricted.
 */
public final class Origins {
    private static final String ANY = "*";

    private final Set<String> allowed = new HashSet<>();
    private final Set<String> hosts = new HashSet<>();

    /** @param allowed for example {@code https://docs.example.org}; none for every origin */
    public Origins(Set<String> allowed) {
        for (String origin : allowed) {
            this.allowed.add(normal(origin));
            hosts.add(host(origin));
        }
    }

    /**
     * Returns the value of {@code access-control-allow-origin} for a request, or null if its page may not use the
     * service.
     */
    public @Nullable String allow(MultiMap headers) {
        if (allowed.isEmpty()) {
            return ANY;
        }
        String origin = headers.get("origin");
        String host = headers.get("host");
        if (origin == null) {
            // A page sends no origin when it reads from its own address. That address must belong to this service,
            // because the domain of another site may resolve to it, too (DNS rebinding).
            return headers.get("sec-fetch-site") == null || host != null && own(host) ? ANY : null;
        }
        boolean same = host != null && own(host) && normal(origin).endsWith("://" + host.toLowerCase(Locale.ROOT));
        return same || allowed.contains(normal(origin)) ? origin : null;
    }

    private boolean own(String host) {
        String name = host("http://" + host);
        String address = name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
        return name.equals("localhost") || hosts.contains(name) || NetUtil.isValidIpV4Address(address)
                || NetUtil.isValidIpV6Address(address);
    }

    private static String normal(String origin) {
        String text = origin.toLowerCase(Locale.ROOT);
        return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    }

    private static String host(String origin) {
        try {
            String host = new URI(normal(origin)).getHost();
            return host == null ? "" : host;
        } catch (URISyntaxException e) {
            return "";
        }
    }
}
