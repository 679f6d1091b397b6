package dev.thalweg.service.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.LoginProvider;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class AccountArgumentsTest {
    private static final String KEY = "k".repeat(32);

    @Command
    private static final class Program {
        @Mixin
        private AccountArguments accounts;
    }

    private static AccountOptions parse(Map<String, String> environment, String... arguments) {
        Program program = new Program();
        new CommandLine(program).parseArgs(arguments);
        return program.accounts.options(environment);
    }

    @Test
    void anAdministratorKeyIsOptional() {
        assertThat(parse(Map.of())).isEqualTo(AccountOptions.DEFAULT);
        assertThat(parse(Map.of(AccountArguments.KEY, KEY)))
                .isEqualTo(AccountOptions.DEFAULT.withAdministratorKey(KEY));
        assertThat(parse(Map.of(), "--registration")).isEqualTo(AccountOptions.DEFAULT.withRegistration(true));
        assertThatThrownBy(() -> parse(Map.of(AccountArguments.KEY, "short")))
                .hasMessage("the administrator key needs at least 32 characters, had 5");
    }

    @Test
    void aDashInTheNameOfAProviderIsAnUnderscoreInTheVariable() {
        String[] arguments = {"--login", "my-company=2@https://id.example.org", "--public-url", "https://example.org"};
        assertThatThrownBy(() -> parse(Map.of(), arguments)).hasMessageEndingWith("THALWEG_LOGIN_SECRET_MY_COMPANY");
        for (String variable : new String[] {"THALWEG_LOGIN_SECRET_MY_COMPANY", "THALWEG_LOGIN_SECRET_MY-COMPANY"}) {
            assertThat(parse(Map.of(variable, "two"), arguments).providers().getFirst().clientSecret())
                    .isEqualTo("two");
        }
    }

    @Test
    void readsProvidersWithSecretsOfTheEnvironment() {
        Map<String, String> environment = new HashMap<>(Map.of(AccountArguments.KEY, KEY, "THALWEG_LOGIN_SECRET_GITHUB",
                "one"));
        String[] arguments = {"--login", "github=1", "--login", "id=2@https://id.example.org", "--public-url",
            "https://docs.example.org", "--login-page", "https://docs.example.org/start"};
        assertThatThrownBy(() -> parse(environment, arguments)).hasMessageContaining("THALWEG_LOGIN_SECRET_ID");
        environment.put("THALWEG_LOGIN_SECRET_ID", "two");
        AccountOptions options = parse(environment, arguments);
        assertThat(options.providers()).containsExactlyInAnyOrder(new LoginProvider.GitHub("1", "one"),
                new LoginProvider.OpenId("id", URI.create("https://id.example.org"), "2", "two"));
        assertThat(options.redirects()).containsExactlyInAnyOrder(URI.create("https://docs.example.org/start"),
                URI.create("https://docs.example.org/console/"));
    }
}
