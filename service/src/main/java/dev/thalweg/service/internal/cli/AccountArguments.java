package dev.thalweg.service.internal.cli;

import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.LoginProvider;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of accounts. Secrets are in the environment, because everyone on the machine can read command lines. */
final class AccountArguments {
    static final String KEY = "THALWEG_ADMINISTRATOR_KEY";
    private static final String SECRET = "THALWEG_LOGIN_SECRET_";
    private static final String GITHUB = "github";

    @Option(names = "--registration", description = "Allows everyone to create an account; otherwise users need an invitation.")
    private boolean registration;

    @Option(names = "--public-url", paramLabel = "URL", description = "The address of the service in browsers, if it is behind a proxy or users log in with another service.")
    private @Nullable URI publicUrl;

    @Option(names = "--proxies", paramLabel = "N", defaultValue = "0", description = "Number of proxies in front of the service that add to X-Forwarded-For (default ${DEFAULT-VALUE}).")
    private int proxies;

    @Option(names = "--login", paramLabel = "NAME=CLIENT[@ISSUER]", description = "Users can log in with GitHub (github=CLIENT) or an OpenID Connect provider (google=CLIENT@https://accounts.google.com); may be repeated. The client's secret is in the variable "
            + SECRET + "NAME, in upper case.")
    private Map<String, String> providers = Map.of();

    @Option(names = "--login-same-users", paramLabel = "NAME=ISSUER", description = "Confirms that every user of a login provider has the same subject at its new issuer, and keeps the account; may be repeated.")
    private Map<String, String> sameUsers = Map.of();

    @Option(names = "--login-page", paramLabel = "URL", description = "A page to which users can return after that login, besides the console; may be repeated.")
    private List<URI> pages = List.of();

    /**
     * Returns whether the operator has configured accounts. Otherwise only administrators of the console have one, until
     * they add others.
     */
    boolean configured(Map<String, String> environment) {
        return environment.get(KEY) != null || registration || !providers.isEmpty();
    }

    /** Returns whether the operator has said that other machines reach the service through a proxy. */
    boolean isBehindProxy() {
        return publicUrl != null || proxies > 0;
    }

    /**
     * Returns the configuration.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    AccountOptions options(Map<String, String> environment) {
        List<LoginProvider> logins = new ArrayList<>();
        providers.forEach((name, client) -> logins.add(provider(name, client, environment)));
        Set<URI> redirects = new HashSet<>(pages);
        if (publicUrl != null) {
            redirects.add(URI.create(ConsoleArguments.page(publicUrl.toString())));
        }
        return AccountOptions.DEFAULT.withRegistration(registration).withProxies(publicUrl, proxies)
                .withAdministratorKey(environment.get(KEY)).withProviders(logins, redirects).withSameUsers(sameUsers);
    }

    private static LoginProvider provider(String name, String client, Map<String, String> environment) {
        String literal = SECRET + name.toUpperCase(Locale.ROOT);
        // Shells cannot export a name with a dash, but containers can have one.
        String variable = literal.replace('-', '_');
        String secret = environment.getOrDefault(variable, environment.get(literal));
        if (secret == null) {
            throw new IllegalArgumentException("--login " + name + " needs the client's secret in " + variable);
        }
        int at = client.lastIndexOf('@');
        if (at < 0 && name.equals(GITHUB)) {
            return new LoginProvider.GitHub(client, secret);
        }
        if (at < 1) {
            throw new IllegalArgumentException("--login must be NAME=CLIENT@ISSUER, was '" + name + "=" + client + "'");
        }
        return new LoginProvider.OpenId(name, URI.create(client.substring(at + 1)), client.substring(0, at), secret);
    }
}
