package dev.thalweg.server.internal.cli;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.auth.Tenants;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of every program with a service, as a mixin for a picocli command. All methods throw an
 * {@link IllegalArgumentException} that names an invalid option and its value.
 */
public final class ServiceOptions {
    /* The exit status after a fatal error, such as OutOfMemoryError. */
    private static final int FATAL = 3;

    @Option(names = "--port", defaultValue = "7070", description = "Port to listen on, 0 for any free one (default ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--host", defaultValue = "127.0.0.1", description = "Address to listen on (default ${DEFAULT-VALUE}).")
    private String host = "127.0.0.1";

    @Option(names = "--data", paramLabel = "DIR", description = "Folder in which documents are stored (default thalweg-data).")
    private @Nullable Path data;

    @Option(names = "--memory", description = "Keep the documents in memory only.")
    private boolean memory;

    @Option(names = "--tenant", paramLabel = "ID:KEY", description = "A tenant and the key that signs its tokens; may be repeated. A tenant can have two keys, so that one can be replaced while tokens signed with the other remain valid. Default: tinylicious:12345 for development, whose key is public.")
    private List<String> tenants = List.of();

    @Option(names = "--pages", paramLabel = "DIR", description = "Folder with static pages that replace the built-in ones.")
    private @Nullable Path pages;

    @Option(names = "--rate", paramLabel = "N", description = "Maximum rate of messages per second and connection (default 10000).")
    private @Nullable Integer rate;

    @Option(names = "--max-sockets", paramLabel = "N", description = "Maximum number of open WebSockets (default 10000).")
    private @Nullable Integer maxSockets;

    @Option(names = "--limit", paramLabel = "NAME=VALUE", description = "Changes one of the limits in docs/limits.md, for example max-body=1000000; may be repeated.")
    private Map<String, Long> changedLimits = Map.of();

    @Option(names = "--quota", paramLabel = "TENANT:NAME=VALUE", description = "A quota of one tenant that differs from the others, for example acme:tenant-sockets=100; may be repeated.")
    private Map<String, Long> quotas = Map.of();

    @Option(names = "--origin", paramLabel = "URL", description = "Restricts the service to web pages of this origin, besides its own, for example https://docs.example.org; may be repeated. Default: pages of every web site.")
    private List<String> origins = List.of();

    private boolean development = true;

    /** Removes the development tenant, for a service that manages tenants in another way. */
    public void withoutDevelopmentTenant() {
        development = false;
    }

    /** Returns whether documents are kept in memory only. */
    public boolean memory() {
        return memory;
    }

    /** Returns the folder of the documents, or null if it was not set. */
    public @Nullable Path data() {
        return data;
    }

    /** Returns the folder of the documents, or the default one. */
    public Path folder() {
        return data == null ? Path.of("thalweg-data") : data;
    }

    /** Returns whether the service has tenants of its own, whose keys are secret. */
    public boolean hasTenants() {
        return !tenants.isEmpty();
    }

    /** Returns the keys of each tenant; without any, those of the development tenant. */
    public Map<String, List<String>> keys() {
        Map<String, List<String>> keys = new LinkedHashMap<>();
        for (String tenant : tenants) {
            int colon = tenant.indexOf(':');
            if (colon < 1 || colon == tenant.length() - 1) {
                // Without the value, which may be a key.
                throw new IllegalArgumentException("--tenant must be ID:KEY");
            }
            List<String> own = keys.computeIfAbsent(tenant.substring(0, colon), id -> new ArrayList<>());
            own.add(tenant.substring(colon + 1));
            if (own.size() > Tenants.MAX_KEYS) {
                throw new IllegalArgumentException("--tenant can set " + Tenants.MAX_KEYS + " keys of a tenant, were "
                        + own.size() + " of '" + tenant.substring(0, colon) + "'");
            }
        }
        if (keys.isEmpty() && development) {
            keys.put(Tenants.DEVELOPMENT_TENANT, List.of(Tenants.DEVELOPMENT_KEY));
        }
        return keys;
    }

    /** Returns the limits. */
    public ResourceLimits limits() {
        ResourceLimits limits = ResourceLimits.DEFAULT;
        if (rate != null) {
            if (rate < 1) {
                throw new IllegalArgumentException("--rate must be at least 1, was " + rate);
            }
            limits = limits.with(Limit.MESSAGE_RATE, rate).with(Limit.MESSAGE_BURST,
                    Math.min(Integer.MAX_VALUE, 2L * rate));
        }
        if (maxSockets != null) {
            if (maxSockets < 1) {
                throw new IllegalArgumentException("--max-sockets must be at least 1, was " + maxSockets);
            }
            limits = limits.with(Limit.MAX_SOCKETS, maxSockets);
        }
        ResourceLimits all = limits;
        for (Map.Entry<String, Long> limit : changedLimits.entrySet()) {
            all = all.with(Limit.named(limit.getKey()), limit.getValue());
        }
        for (Map.Entry<String, Long> quota : quotas.entrySet()) {
            int colon = quota.getKey().lastIndexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException("--quota must be TENANT:NAME=VALUE, was '" + quota.getKey() + "="
                        + quota.getValue() + "'");
            }
            all = all.with(quota.getKey().substring(0, colon), Limit.named(quota.getKey().substring(colon + 1)),
                    quota.getValue());
        }
        return all;
    }

    /**
     * Returns the settings of the service. After a fatal error, the process exits.
     *
     * @param entries validates signed entries
     */
    public ServerSettings settings(EntryCheck entries) {
        if (memory && data != null) {
            throw new IllegalArgumentException("--memory and --data cannot be combined");
        }
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("--port must be from 0 to 65535, was " + port);
        }
        if (pages != null && !Files.isDirectory(pages)) {
            throw new IllegalArgumentException("--pages must be a directory, but " + pages
                    + (Files.exists(pages) ? " is a file" : " does not exist"));
        }
        ServerOptions options = ServerOptions.DEFAULT.withAddress(host, port).withTenants(Tenants.withKeys(keys()))
                .withPages(pages).withEntries(entries);
        return ServerSettings.of(options).withLimits(limits()).withOrigins(origins)
                .withFatalErrors(ServiceOptions::halt);
    }

    /*
     * Exits without cleanup, because any thread may have stopped in the middle of a change. Acknowledged operations are
     * persisted.
     */
    private static void halt(Throwable error) {
        try {
            System.err.println("The service exits after a fatal error: " + error);
        } finally {
            Runtime.getRuntime().halt(FATAL);
        }
    }

    /**
     * Returns messages that tell the operator who can use the service.
     *
     * @param demo whether tokens that are signed with a secret key are issued to everyone
     */
    public List<String> notices(boolean demo) {
        return Notices.of(host, !isLoopback(), keys(), demo, !origins.isEmpty());
    }

    /** Returns whether only programs on this machine can connect to the address on which the service listens. */
    public boolean isLoopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("--host must be an address of this machine, was '" + host + "'", e);
        }
    }
}
