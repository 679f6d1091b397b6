package dev.thalweg.spring.internal;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The properties of the starter, which {@code spring-configuration-metadata.json} describes. An empty text counts as not
 * set, so that a profile can remove a value.
 */
@ConfigurationProperties(prefix = "thalweg", ignoreUnknownFields = false)
record ThalwegProperties(@DefaultValue("") String tenant, @DefaultValue("") String key, @DefaultValue("") String url,
        @DefaultValue("") String publicUrl, @DefaultValue("/thalweg") String path, @DefaultValue("backend") String user,
        @DefaultValue("10m") @DurationUnit(ChronoUnit.SECONDS) Duration tokenLifetime,
        @DefaultValue("") String webhookSecret, @DefaultValue Embedded embedded,
        @DefaultValue Mcp mcp) {

    static final int MAX_ID = 256;
    private static final int MIN_KEY = 32;
    private static final String NEW_KEY = "Set it to at least " + MIN_KEY
            + " random characters, such as the output of: openssl rand -base64 32";
    private static final Pattern PATH = Pattern.compile("(/[\\w~-][\\w.~-]*)+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");
    private static final Pattern SCOPE = Pattern.compile("[!-~&&[^\"\\\\]]+");
    private static final Pattern ORIGIN = Pattern.compile("[\\w+.-]+://[^\\s/*]+/?");
    private static final String CHOICES = "Set one of thalweg.embedded.data (a folder), thalweg.embedded.database.url"
            + " (PostgreSQL), thalweg.embedded.in-memory=true and thalweg.url (a remote service).";

    record Embedded(@DefaultValue("") String data, @DefaultValue Database database, boolean inMemory,
            @DefaultValue("") String host, @Nullable Integer port, @Nullable Boolean sharedPort,
            @DefaultValue List<String> origins, @Nullable @DurationUnit(ChronoUnit.DAYS) Duration retention,
            @Nullable @DurationUnit(ChronoUnit.DAYS) Duration collectAfter, @DefaultValue Cluster cluster,
            boolean traceRules, @DefaultValue S3 s3, @DefaultValue("1") int listenerThreads,
            @Nullable Integer linkConnections) {}

    /** @param enabled null for whether the application has the dependency */
    record Cluster(@Nullable Boolean enabled, @DefaultValue("") String host, int port,
            @Nullable Duration heartbeatPause, @Nullable Duration stableTime) {}

    record S3(@DefaultValue("") String bucket, @DefaultValue("") String prefix, @DefaultValue("") String region,
            @DefaultValue("") String endpoint, @DefaultValue("") String accessKey, @DefaultValue("") String secretKey,
            @DefaultValue("35d") @DurationUnit(ChronoUnit.DAYS) Duration deletionDelay) {
        @Override
        public String toString() {
            return "S3";
        }
    }

    record Database(@DefaultValue("") String url, @DefaultValue("") String username,
            @DefaultValue("") String password) {
        @Override
        public String toString() {
            return "Database";
        }
    }

    record Mcp(@DefaultValue("") String url, @DefaultValue("") String issuer, @DefaultValue("") String audience,
            @DefaultValue List<String> scopes, @Nullable List<String> requiredScopes,
            @DefaultValue List<String> origins) {
        /** Returns the scopes that a token must have. */
        List<String> required() {
            return requiredScopes == null ? scopes : requiredScopes;
        }
    }

    ThalwegProperties {
        requireResolved("tenant", tenant);
        requireResolved("key", key);
        requireResolved("user", user);
        requireResolved("webhook-secret", webhookSecret);
        requireResolved("embedded.data", embedded.data());
        requireResolved("embedded.database.url", embedded.database().url());
        requireResolved("embedded.database.username", embedded.database().username());
        requireResolved("embedded.database.password", embedded.database().password());
        requireResolved("embedded.cluster.host", embedded.cluster().host());
        requireOneService(url, embedded);
        checkMcp(mcp);
        if (tenant.isBlank()) {
            throw new SetupException("thalweg.tenant is not set.", url.isEmpty()
                    ? "Set it to a name such as acme. Documents are stored under this name, so do not change it later."
                    : "Set it to the id of your tenant at the service.");
        }
        if (url.isEmpty()) {
            checkEmbedded(key, webhookSecret, embedded);
        } else {
            requireUrl("url", url, "the address of the service, such as https://docs.example.org");
            if (key.isEmpty()) {
                throw new SetupException("thalweg.key is not set.", "Set it to the key of the tenant " + tenant
                        + ", for example with the environment variable THALWEG_KEY.");
            }
        }
        if (!publicUrl.isEmpty() && !PATH.matcher(publicUrl.replaceFirst("/$", "")).matches()) {
            requireUrl("public-url", publicUrl, "the address at which browsers reach the service, such as"
                    + " https://docs.example.org, or to a path on the application's host, such as /documents");
        }
        if (!PATH.matcher(path).matches()) {
            throw new SetupException("thalweg.path is '" + path + "'.",
                    "Set it to a path that begins with a slash and does not end with one, such as /thalweg.");
        }
        if (user.isBlank() || user.length() > MAX_ID) {
            throw new SetupException("thalweg.user is '" + user + "'.",
                    "Set it to an id of 1 to " + MAX_ID + " characters that no other user has.");
        }
        // Clients renew their tokens half a minute before these expire.
        if (tokenLifetime.compareTo(Duration.ofMinutes(1)) < 0 || tokenLifetime.compareTo(Duration.ofDays(1)) > 0) {
            throw new SetupException("thalweg.token-lifetime is " + tokenLifetime.toSeconds() + "s.",
                    "Set it to a time from 1m to 24h.");
        }
    }

    /* Spring Boot binds a placeholder without a value as text, which would be a key that anyone can guess. */
    static void requireResolved(String name, String value) {
        if (PLACEHOLDER.matcher(value).matches()) {
            throw new SetupException("thalweg." + name + " refers to " + value + ", which has no value.",
                    "Set that variable or property.");
        }
    }

    private static void requireOneService(String url, Embedded embedded) {
        List<String> chosen = Stream.of(url.isEmpty() ? "" : "thalweg.url",
                embedded.data().isEmpty() ? "" : "thalweg.embedded.data",
                embedded.database().url().isEmpty() ? "" : "thalweg.embedded.database.url",
                embedded.inMemory() ? "thalweg.embedded.in-memory" : "").filter(name -> !name.isEmpty()).toList();
        if (chosen.isEmpty()) {
            throw new SetupException("Thalweg has no service.", CHOICES);
        }
        if (chosen.size() > 1) {
            throw new SetupException(String.join(" and ", chosen) + " exclude each other.",
                    CHOICES + " An empty value removes a property of another profile.");
        }
    }

    private static void checkEmbedded(String key, String webhookSecret, Embedded embedded) {
        if (!key.isEmpty() && key.length() < MIN_KEY) {
            throw new SetupException(
                    "thalweg.key has " + key.length() + " characters, so a user could find it from a token.",
                    NEW_KEY);
        }
        if (!webhookSecret.isEmpty()) {
            throw new SetupException("thalweg.webhook-secret is set, but an embedded service needs no webhooks.",
                    "Remove it, or set thalweg.url.");
        }
        if (embedded.port() != null && (embedded.port() < 0 || embedded.port() > 65_535)) {
            throw new SetupException("thalweg.embedded.port is " + embedded.port() + ".",
                    "Set it to a port from 1 to 65535, or to 0 for any free one.");
        }
        if (embedded.linkConnections() != null && embedded.linkConnections() < 1) {
            throw new SetupException("thalweg.embedded.link-connections is " + embedded.linkConnections() + ".",
                    "Set it to at least 1, or remove it.");
        }
        String database = embedded.database().url();
        if (!database.isEmpty() && !database.startsWith("jdbc:postgresql:")) {
            throw new SetupException("thalweg.embedded.database.url does not begin with jdbc:postgresql.",
                    "Set it to a URL such as jdbc:postgresql://localhost/app.");
        }
        if (database.isEmpty() && Boolean.TRUE.equals(embedded.cluster().enabled())) {
            throw new SetupException("thalweg.embedded.cluster.enabled is set, but the instances share no database.",
                    "Set thalweg.embedded.database.url to a PostgreSQL database.");
        }
        // Two processes may share a database during a deployment, and must accept each other's tokens.
        if (!database.isEmpty() && key.isEmpty()) {
            throw new SetupException("thalweg.key is not set.", NEW_KEY);
        }
    }

    private static void checkMcp(Mcp mcp) {
        if (mcp.url().isEmpty() && mcp.issuer().isEmpty()) {
            return;
        }
        requireUrl("mcp.url", mcp.url(), "the address for MCP clients, such as https://app.example.org/mcp");
        requireUrl("mcp.issuer", mcp.issuer(), "the issuer of your identity provider, as in its tokens");
        requireResolved("mcp.audience", mcp.audience());
        requireEach("mcp.scopes", mcp.scopes(), SCOPE, "scopes without spaces or quotation marks");
        requireEach("mcp.required-scopes", mcp.required(), SCOPE, "scopes without spaces or quotation marks");
        requireEach("mcp.origins", mcp.origins(), ORIGIN, "origins such as https://chat.example.org");
    }

    private static void requireEach(String name, List<String> values, Pattern valid, String expected) {
        for (String value : values) {
            if (!valid.matcher(value).matches()) {
                throw new SetupException("thalweg." + name + " has '" + value + "'.",
                        "Set it to " + expected + ", separated by commas.");
            }
        }
    }

    private static void requireUrl(String name, String value, String expected) {
        try {
            URI uri = new URI(value);
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) && uri.getHost() != null
                    && uri.getRawUserInfo() == null && uri.getRawQuery() == null && uri.getRawFragment() == null) {
                return;
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new SetupException("thalweg." + name + " is '" + value.replaceFirst("//.*@", "//…@") + "'.",
                "Set it to " + expected + ", without a user or a query.");
    }

    /** Returns whether a value contains a secret, as a command line or {@code SPRING_APPLICATION_JSON} does. */
    boolean revealsSecret(String value) {
        Database database = embedded.database();
        return Stream
                .of(key, webhookSecret, embedded.s3().secretKey(), database.password(),
                        database.url().contains("password=") ? database.url() : "")
                .anyMatch(secret -> !secret.isEmpty() && value.contains(secret));
    }

    @Override
    public String toString() {
        return "ThalwegProperties[tenant=" + tenant + "]";
    }
}
