package dev.thalweg.service.internal.postgres;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * The URL of a PostgreSQL database, as the JDBC driver ({@code jdbc:postgresql:}) or as psql and hosting services write
 * it ({@code postgres://}, {@code postgresql://}).
 *
 * @param jdbc the same database and user for the driver, without the password
 * @param password that of the URL, or null
 */
public record PostgresUrl(String jdbc, @Nullable String password) {
    /** A parameter that {@link #inApplication} adds, and that the driver ignores. */
    public static final String SCHEMA_OF_APPLICATION = "schemaOfApplication";
    /** The same for {@link #besideSelectedSchema}. */
    public static final String APPLICATION_SELECTS_SCHEMA = "applicationSelectsSchema";

    private static final String JDBC = "jdbc:postgresql:";
    private static final Pattern SCHEME = Pattern.compile("(?i)jdbc:|postgres(ql)?:/");
    private static final Pattern LIBPQ = Pattern.compile("(?i)postgres(?:ql)?://"
            + "(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?(?<hosts>[^/?@]*)(?:/(?<name>[^?@]*))?"
            + "(?:\\?(?<query>.*))?");
    private static final Pattern HOST = Pattern.compile("(\\[[\\p{XDigit}:.]+]|[\\w.-]*)(:\\d{1,5})?");
    private static final Pattern PASSWORD = Pattern.compile("(?<=[?&])password=([^&]*)(&|$)");
    private static final Pattern SCHEMA = Pattern.compile("[?&]currentSchema=([^&]*)");
    /* The parameters of libpq that the driver knows by another name. */
    private static final Map<String, String> NAMES = Map.of("application_name", "ApplicationName", "channel_binding",
            "channelBinding", "connect_timeout", "connectTimeout", "gssencmode", "gssEncMode", "require_auth",
            "requireAuth", "sslnegotiation", "sslNegotiation", "target_session_attrs", "targetServerType");
    private static final Map<String, String> SERVER_TYPES = Map.of("read-write", "primary", "read-only", "secondary",
            "standby", "secondary", "prefer-standby", "preferSecondary");

    /** Returns whether a text is meant as the URL of a database and not as a folder. It can still be invalid. */
    public static boolean isUrl(String text) {
        return SCHEME.matcher(text).lookingAt();
    }

    /**
     * Returns a URL whose {@code currentSchema} is not used for new tables if it is the schema of an application.
     *
     * @param url for the driver
     * @param own the URL that the application itself uses, or an empty text
     */
    public static String inApplication(String url, String own) {
        String schema = currentSchema(url);
        return schema == null ? url
                : url + "&" + SCHEMA_OF_APPLICATION + "=" + (schema.equals(currentSchema(own)) ? "yes" : "perhaps");
    }

    /** Returns the URL of a service whose application does not use the default schema of its database user. */
    public static String besideSelectedSchema(String url) {
        return url + (url.contains("?") ? "&" : "?") + APPLICATION_SELECTS_SCHEMA + "=true";
    }

    private static @Nullable String currentSchema(String url) {
        Matcher schema = SCHEMA.matcher(url);
        return schema.find() ? schema.group(1) : null;
    }

    /** Returns a valid URL without its passwords. */
    public static String withoutPassword(String text) {
        return text.replaceAll("(?i)(password=)[^&]*", "$1…").replaceFirst("(?s)(:/+).*@", "$1…@");
    }

    /** Returns a text that was rejected, without anything that could be a part of a password. */
    public static String masked(String text) {
        return withoutPassword(text.replaceFirst("(?is)(password\\s*=).*", "$1…"))
                // A login without a scheme, and one without a host.
                .replaceFirst("(?s)^(?!jdbc:\\w+:/)([^:]*:)[^/].*@", "$1…@")
                .replaceFirst("(://[^:/@\\[]*:)(?!\\d+([/,?]|$))[^@]*$", "$1…");
    }

    /**
     * Reads a URL.
     *
     * @throws IllegalArgumentException if it is invalid. The message does not contain the password
     */
    public static PostgresUrl parse(String text) {
        PostgresUrl url;
        try {
            url = text.startsWith(JDBC) ? ofDriver(text) : ofLibpq(text);
        } catch (IllegalArgumentException e) {
            // A percent sign without digits. The message could contain the password.
            url = null;
        }
        // The driver would log a URL with a login before the host.
        if (url == null || url.jdbc.contains("@") || Driver.parseURL(url.jdbc, null) == null) {
            throw new IllegalArgumentException("The URL of a database must be like"
                    + " jdbc:postgresql://db.example.org/thalweg or postgresql://user@db.example.org:5432/thalweg, with"
                    + " special characters percent-encoded, was '" + masked(text) + "'");
        }
        return url;
    }

    /* Returns null if a part of a password would remain in the URL, which is logged. */
    private static @Nullable PostgresUrl ofDriver(String text) {
        Matcher password = PASSWORD.matcher(text);
        if (!password.find()) {
            return text.matches("(?is)[^?]*password=.*") ? null : new PostgresUrl(text, null);
        }
        String next = text.substring(password.end()).split("[=&]", 2)[0];
        if (!next.isEmpty() && PGProperty.forName(next) == null) {
            return null;
        }
        String value = URLDecoder.decode(password.group(1), StandardCharsets.UTF_8);
        return new PostgresUrl(password.replaceAll("").replaceFirst("[?&]$", ""), value);
    }

    private static @Nullable PostgresUrl ofLibpq(String text) {
        Matcher url = LIBPQ.matcher(text);
        if (!url.matches()) {
            return null;
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String part : new String[] {"user", "password"}) {
            if (url.group(part) != null && !url.group(part).isEmpty()) {
                parameters.put(part, decode(url.group(part)));
            }
        }
        if (url.group("query") != null && !addParameters(url.group("query"), parameters)) {
            return null;
        }
        String hosts = hosts(parameters.getOrDefault("host", url.group("hosts")), parameters.get("port"));
        String name = parameters.getOrDefault("dbname", url.group("name") == null ? "" : decode(url.group("name")));
        String password = parameters.remove("password");
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((key, value) -> {
            if (!key.matches("host|port|dbname")) {
                query.add(key + "=" + encode(value));
            }
        });
        return hosts == null ? null : new PostgresUrl(JDBC + "//" + hosts + "/" + encode(name) + query, password);
    }

    /* Returns false if the query is invalid. */
    private static boolean addParameters(String query, Map<String, String> parameters) {
        for (String parameter : query.split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            if (pair.length == 2 && pair[0].matches("\\w+")) {
                parameters.put(NAMES.getOrDefault(pair[0], pair[0]), decode(pair[1]));
            } else if (!parameter.isEmpty()) {
                return false;
            }
        }
        parameters.computeIfPresent("targetServerType", (name, type) -> SERVER_TYPES.getOrDefault(type, type));
        if (parameters.remove("sslrootcert", "system")) {
            parameters.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
            parameters.putIfAbsent("sslmode", "verify-full");
        }
        return true;
    }

    /* Returns null if one is invalid, such as the folder of a Unix socket. */
    private static @Nullable String hosts(String list, @Nullable String port) {
        StringJoiner hosts = new StringJoiner(",");
        for (String each : list.split(",", -1)) {
            Matcher host = HOST.matcher(each);
            if (!host.matches()) {
                return null;
            }
            hosts.add((host.group(1).isEmpty() ? "localhost" : host.group(1))
                    + (port != null ? ":" + port : host.group(2) == null ? "" : host.group(2)));
        }
        return hosts.toString();
    }

    /* Only the driver reads a plus sign as a space. */
    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Returns the URL for the driver, without passwords. */
    @Override
    public String toString() {
        return withoutPassword(jdbc);
    }
}
