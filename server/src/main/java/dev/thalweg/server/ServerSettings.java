package dev.thalweg.server;

import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.ServerExtensions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The complete configuration of a service: its {@link ServerOptions}, all {@linkplain ResourceLimits limits}, the web
 * origins that may use it, additional routes, and a callback for fatal errors. Immutable; each {@code with} returns a
 * changed copy.
 */
public final class ServerSettings extends ServerExtensions.Owner {
    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://[^/?#\\s]+/?",
            Pattern.CASE_INSENSITIVE);

    private final ServerOptions options;
    private final ResourceLimits limits;
    private final Set<String> origins;
    private final Map<String, HttpEndpoint> endpoints;
    private final Consumer<Throwable> fatalErrors;
    private final ServerMonitor monitor;
    private final boolean briefHealth;
    private final boolean leveeResponses;
    private final @Nullable TlsFiles tls;
    private final ServerExtensions extensions;
    /** Applied to service documents. */
    final Rules rules;

    private ServerSettings(ServerOptions options, ResourceLimits limits, Set<String> origins,
            Map<String, HttpEndpoint> endpoints, Consumer<Throwable> fatalErrors,
            ServerMonitor monitor, boolean briefHealth, boolean leveeResponses, @Nullable TlsFiles tls,
            ServerExtensions extensions, Rules rules) {
        this.options = options;
        this.limits = limits;
        this.origins = origins;
        this.endpoints = endpoints;
        this.fatalErrors = fatalErrors;
        this.monitor = monitor;
        this.briefHealth = briefHealth;
        this.leveeResponses = leveeResponses;
        this.tls = tls;
        this.extensions = extensions;
        this.rules = rules;
    }

    /**
     * Returns settings with these options and the default limits. Pages of every origin may use the service; fatal errors are
     * only logged.
     */
    public static ServerSettings of(ServerOptions options) {
        return new ServerSettings(options, ResourceLimits.DEFAULT, Set.of(), Map.of(),
                error -> {
                }, ServerMonitor.NONE, false, false, null, ServerExtensions.NONE,
                Rules.NONE);
    }

    /** Returns the options. */
    public ServerOptions options() {
        return options;
    }

    /** Returns all limits. */
    public ResourceLimits limits() {
        return limits;
    }

    /** Returns the origins whose pages may use the service, besides its own; empty for every origin. */
    public Set<String> origins() {
        return origins;
    }

    /** Returns the additional endpoints by the prefix of their paths, without those of {@link #options}. */
    public Map<String, HttpEndpoint> endpoints() {
        return endpoints;
    }

    /** Returns the callback for the first fatal error. */
    public Consumer<Throwable> fatalErrors() {
        return fatalErrors;
    }

    /** Returns what observes the service. */
    public ServerMonitor monitor() {
        return monitor;
    }

    /** Returns the files for encrypted connections, or null if connections are not encrypted. */
    public @Nullable TlsFiles tls() {
        return tls;
    }

    /** Returns a copy with other options. */
    public ServerSettings withOptions(ServerOptions others) {
        return new ServerSettings(others, limits, origins, endpoints, fatalErrors,
                monitor, briefHealth, leveeResponses, tls, extensions, rules);
    }

    /** Returns a copy with other limits. */
    public ServerSettings withLimits(ResourceLimits others) {
        return new ServerSettings(options, others, origins, endpoints, fatalErrors,
                monitor, briefHealth, leveeResponses, tls, extensions, rules);
    }

    /**
     * Returns a copy that only pages of these origins and of the service's own address may use.
     *
     * @param allowed for example {@code https://docs.example.org}; none for every origin
     * @throws IllegalArgumentException if one of them is not an origin
     */
    public ServerSettings withOrigins(List<String> allowed) {
        for (String origin : allowed) {
            if (!ORIGIN.matcher(origin).matches()) {
                throw new IllegalArgumentException(
                        "An origin must be like https://docs.example.org, without a path, was '" + origin + "'");
            }
        }
        return new ServerSettings(options, limits, Set.copyOf(allowed), endpoints, fatalErrors, monitor,
                briefHealth, leveeResponses, tls, extensions, rules);
    }

    /**
     * Returns a copy with an endpoint for all paths that begin with a prefix. Of several, the one with the longest
     * prefix receives a request. The service's own routes and those of {@link ServerOptions#endpoints} take precedence,
     * pages do not.
     *
     * @param prefix for example {@code /api/accounts}
     * @throws IllegalArgumentException if it does not start with a slash
     */
    public ServerSettings withEndpoint(String prefix, HttpEndpoint endpoint) {
        if (!prefix.startsWith("/")) {
            throw new IllegalArgumentException("the prefix of an endpoint starts with a slash, was '" + prefix + "'");
        }
        Map<String, HttpEndpoint> more = new HashMap<>(endpoints);
        more.put(prefix, endpoint);
        return new ServerSettings(options, limits, origins, Map.copyOf(more), fatalErrors, monitor,
                briefHealth, leveeResponses, tls, extensions, rules);
    }

    /**
     * Returns a copy with a callback for errors after which the service is unreliable, such as
     * {@link OutOfMemoryError}. A program usually exits then, so that a supervisor restarts it.
     *
     * @param callback called once, on the thread where the error occurred
     */
    public ServerSettings withFatalErrors(Consumer<Throwable> callback) {
        return new ServerSettings(options, limits, origins, endpoints, callback, monitor, briefHealth,
                leveeResponses, tls, extensions, rules);
    }

    /** Returns a copy that another monitor observes. */
    public ServerSettings withMonitor(ServerMonitor other) {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, other, briefHealth,
                leveeResponses, tls, extensions, rules);
    }

    /** Returns whether {@code GET /health} has only a status. */
    public boolean briefHealth() {
        return briefHealth;
    }

    /**
     * Returns a copy whose {@code GET /health} has only a status, without the numbers of documents and connections. They
     * are for a service without other metrics.
     */
    public ServerSettings withBriefHealth() {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, monitor, true,
                leveeResponses, tls, extensions, rules);
    }

    /** Returns whether {@link #withLeveeResponses} is set. */
    public boolean leveeResponses() {
        return leveeResponses;
    }

    /**
     * Returns a copy whose {@code GET /deltas} responds to every request with a {@code Bearer} token as Levee does: with
     * an object that has the messages as {@code value}, including the one whose number is {@code to}.
     */
    public ServerSettings withLeveeResponses() {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, monitor, briefHealth, true,
                tls, extensions, rules);
    }

    /**
     * Returns a copy that accepts only encrypted connections, with HTTP/2 or HTTP/1.1, or none if the files are
     * null.
     */
    public ServerSettings withTls(@Nullable TlsFiles files) {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, monitor, briefHealth,
                leveeResponses, files, extensions, rules);
    }

    /** Returns a copy with a further rule for service documents. All nodes of a cluster need the same rules. */
    public ServerSettings withRule(EditRule<?> rule) {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, monitor, briefHealth,
                leveeResponses, tls, extensions, rules.and(rule));
    }

    @Override
    protected ServerExtensions extensions() {
        return extensions;
    }

    @Override
    protected ServerSettings withExtensions(ServerExtensions others) {
        return new ServerSettings(options, limits, origins, endpoints, fatalErrors, monitor, briefHealth,
                leveeResponses, tls, others, rules);
    }
}
