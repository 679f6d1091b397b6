package dev.thalweg.service.internal.accounts;

import java.sql.SQLException;

/**
 * Remembers the issuer of each {@link LoginProvider}. Accounts are found by the name of the provider and its id of the
 * user, and another issuer gives the same ids to other people.
 */
final class ProviderIssuers {
    private static final String UNLESS_USED = "CASE WHEN EXISTS (SELECT 1 FROM account_identity WHERE provider = p.name)"
            + " THEN p.issuer ELSE excluded.issuer END";

    private ProviderIssuers() {}

    /** Stores the issuers of new providers, and throws if another one has accounts and has changed without a confirmation. */
    static void check(Database database, AccountOptions options) throws SQLException {
        for (LoginProvider provider : options.providers()) {
            String name = provider.id();
            String issuer = ProviderClient.withoutSlash(switch (provider) {
                case LoginProvider.OpenId openId -> openId.issuer().toString();
                case LoginProvider.GitHub gitHub -> gitHub.web().toString();
            });
            boolean confirmed = issuer.equals(ProviderClient.withoutSlash(options.sameUsers().getOrDefault(name, "")));
            String stored = database.run(work -> work.first(row -> row.getString(1),
                    "INSERT INTO account_provider AS p (name, issuer) VALUES (?, ?) ON CONFLICT (name) DO UPDATE"
                            + " SET issuer = " + (confirmed ? "excluded.issuer" : UNLESS_USED) + " RETURNING issuer",
                    name, issuer));
            if (!issuer.equals(stored)) {
                throw new SQLException("The login provider '" + name + "' had the issuer " + stored + ", and now has "
                        + issuer + ". Its users could get the accounts of other people. Give the new provider another"
                        + " name; or, if every user has the same subject at both, add --login-same-users " + name + "="
                        + issuer);
            }
        }
    }
}
