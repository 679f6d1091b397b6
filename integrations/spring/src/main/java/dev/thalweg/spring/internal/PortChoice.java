package dev.thalweg.spring.internal;

import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;

/** Decides whether clients reach an embedded service through the port of the application. */
/* Customizers can set an address or TLS files, so this is known only when the service starts. */
final class PortChoice {
    private final ThalwegProperties properties;
    private final boolean hasFilter;
    private volatile boolean shared;

    /** @param hasFilter whether the application has a {@link SharedPortFilter}, and runs in Tomcat */
    PortChoice(ThalwegProperties properties, boolean hasFilter) {
        this.properties = properties;
        this.hasFilter = hasFilter;
    }

    /** Makes the choice, and returns the settings for it. */
    ServerSettings apply(ServerSettings settings) {
        ThalwegProperties.Embedded embedded = properties.embedded();
        ServerOptions options = settings.options();
        boolean hasPort = embedded.port() != null || options.port() != ServerOptions.DEFAULT.port();
        boolean hasHost = !embedded.host().isEmpty() || !options.host().equals(ServerOptions.DEFAULT.host());
        shared = embedded.sharedPort() != null ? embedded.sharedPort()
                : hasFilter && !hasPort && !hasHost && settings.tls() == null && properties.publicUrl().isEmpty();
        if (shared && settings.tls() != null) {
            throw new SetupException("The embedded Thalweg service has TLS files, but shares the application's port.",
                    "Use the properties server.ssl instead, or remove thalweg.embedded.shared-port.");
        }
        // Beside a shared port, a fixed one could only be in the way.
        return shared && !hasPort ? settings.withOptions(options.withAddress(options.host(), 0)) : settings;
    }

    boolean isShared() {
        return shared;
    }
}
