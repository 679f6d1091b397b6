package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.service.internal.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Generates {@code docs/settings.md} from the options and limits, and checks that it is up to date. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("../docs/settings.md");
    private static final Path GENERATED = Path.of("target/settings.md");

    private static final String TOP = """
            # Settings of the service

            Every setting can be a flag, an environment variable, or a line of the file that `--config FILE` or
            `THALWEG_CONFIG` names. A flag takes precedence over a variable, and a variable over the file.

            | flag | variable | line |
            | --- | --- | --- |
            | `--max-sockets 5000` | `THALWEG_MAX_SOCKETS=5000` | `max-sockets = 5000` |
            | `--registration` | `THALWEG_REGISTRATION=true` | `registration = true` |
            | `--tenant a:1 --tenant b:2` | `THALWEG_TENANT="a:1 b:2"` | a line for each |

            - In the file, a value is the rest of its line. Lines that begin with `#` or `;` are comments.
            - Quotes around a value and a comment after it are removed, unless the value is valid with them. So they are part
              of secrets and of `tenant`, and a warning names the line. In `data`, they stop the start, unless a folder has that very name.
            - Times and sizes can have units: `ms`, `s`, `min`, `h` and `d`; `kB`, `MB` and `GB`; `KiB`, `MiB` and `GiB`.
              A switch is `true` or `on`, `false` or `off`.
            - `NAME_FILE` or `NAME-file` names a file that contains the value, for example
              `THALWEG_ADMINISTRATOR_KEY_FILE=/run/secrets/key`.
            - The service does not start with an unknown or invalid setting, and names a similar one. It ignores the variables of the
              Spring Boot starter, such as `THALWEG_KEY`.

            """;

    /* The default of each option and the reason for it. */
    private static final Map<String, List<String>> DEFAULTS = defaults();

    private static Map<String, List<String>> defaults() {
        Map<String, List<String>> all = new HashMap<>();
        all.put("port",
                List.of("7070", "the port of Fluid's development service, so its clients need no configuration"));
        all.put("host", List.of("127.0.0.1", "other machines get access only when the operator decides so"));
        all.put("data", List.of("thalweg-data", "a service without settings keeps its documents"));
        all.put("memory", List.of("off", "the same"));
        all.put("tenant", List.of("tinylicious:12345", "Fluid's development clients use it"));
        all.put("no-development-tenant", List.of("off", "first programs need no configuration"));
        all.put("pages", List.of("built in", "the jar needs no other files"));
        all.put("origin", List.of("every web site", "demos can be embedded"));
        all.put("metrics", List.of("127.0.0.1:7071", "metrics are not public"));
        all.put("log-format", List.of("text", "people read the log of a new service"));
        all.put("log-level", List.of("info", "it shows outages and their ends"));
        all.put("audit-log", List.of("the log", "no action is missing without configuration"));
        all.put("tls-certificate", List.of("none", "a proxy often encrypts connections"));
        all.put("tls-key", List.of("none", "the same"));
        all.put("retention", List.of("forever", "deleted history cannot be restored"));
        all.put("collect-after", List.of("never", "applications may keep handles outside their documents"));
        all.put("s3-deletion-delay", List.of("35d", "the backups of the last month can be restored"));
        all.put("s3-bucket", List.of("none", "one backup of the database then has everything"));
        all.put("s3-prefix", List.of("none", "a copy of the database must not get the prefix of the original"));
        all.put("s3-region", List.of("that of the AWS SDK", "Amazon's platforms provide it"));
        all.put("s3-endpoint", List.of("Amazon's", "the region determines it"));
        all.put("drain-time", List.of("0 s", "clients of a single service have no other"));
        all.put("quota", List.of("none", "the quotas below apply to all tenants"));
        all.put("no-console", List.of("off", "the first start leads to the console"));
        all.put("cluster", List.of("none", "a single service needs no address for others"));
        all.put("cluster-node", List.of("the nodes in the database", "the nodes share it in any case"));
        all.put("cluster-listen", List.of("the address of `cluster`", "most networks do not translate addresses"));
        all.put("cluster-heartbeat-pause", List.of("1500 ms", "three heartbeats can be missing"));
        all.put("cluster-stable-time",
                List.of("2000 ms", "clients wait for it, and removing a node by mistake loses no edits"));
        all.put("levee-responses", List.of("off", "scripts that were written for Thalweg expect the array"));
        all.put("config", List.of("none", "a file in the current folder could be there by accident"));
        all.put("database", List.of("none", "a folder needs no other program"));
        all.put("database-login", List.of("none", "the variables are sufficient"));
        all.put("registration", List.of("off", "an operator decides who gets access"));
        all.put("public-url", List.of("the address in the request", "correct without a proxy"));
        all.put("proxies", List.of("0", "clients could forge the header otherwise"));
        all.put("login", List.of("none", "each provider needs a client registered there"));
        all.put("login-same-users", List.of("none", "another issuer gives the same subjects to other people"));
        all.put("login-page", List.of("none", "a login must not send users to unknown pages"));
        all.put("webhook-edit-interval",
                List.of("60 s", "receivers get few events about a document that is being edited"));
        all.put("webhook-idle-time", List.of("300 s", "short breaks do not count"));
        all.put("webhook-retry-time", List.of("72 h", "a receiver can fail over a weekend"));
        all.put("webhook-internal", List.of("off", "tenants choose the URLs, and must not reach internal networks"));
        return all;
    }

    private static String generate() throws Exception {
        List<String> limits = Files.readAllLines(Path.of("../docs/limits.md")).stream()
                .filter(line -> line.startsWith("| `")).toList();
        StringBuilder page = new StringBuilder(TOP);
        page.append(
                "## Service\n\nIn this table, a time that you give without a unit has the unit of its default.\n\n");
        page.append("| setting | default | reason for the default | meaning |\n| --- | --- | --- | --- |\n");
        for (Map.Entry<String, OptionSpec> option : Settings.options(new CommandLine(new Main()).getCommandSpec())
                .entrySet()) {
            String name = option.getKey();
            if (limits.stream().noneMatch(limit -> limit.startsWith("| `" + name + "` "))) {
                assertThat(DEFAULTS).as("Add the default of --" + name + " and the reason for it to this class")
                        .containsKey(name);
                String meaning = String.join(" ", option.getValue().description())
                        .replaceAll("\\s*\\(default[^)]*\\)", "").replaceAll("\\s*Default: [^.]*\\.", "");
                page.append("| `").append(name).append("` | ").append(String.join(" | ", DEFAULTS.get(name)))
                        .append(" | ").append(meaning).append(" |\n");
            }
        }
        page.append(
                "\n## Secrets\n\nThese cannot be flags, because everyone on a machine can read command lines. They have"
                        + " no defaults and are\nnever printed.\n\n| setting | meaning |\n| --- | --- |\n");
        Settings.SECRETS.forEach((name, meaning) -> page.append("| `").append(name).append("` | ").append(meaning)
                .append(" |\n"));
        page.append("\n## Limits\n\nEach of the [limits](limits.md) is a setting as well.\n");
        return page.toString();
    }

    @Test
    void isUpToDate() throws Exception {
        Files.createDirectories(GENERATED.getParent());
        Files.writeString(GENERATED, generate());
        assertThat(PAGE).as("Run: cp service/target/settings.md docs/settings.md").exists()
                .hasSameTextualContentAs(GENERATED);
    }
}
