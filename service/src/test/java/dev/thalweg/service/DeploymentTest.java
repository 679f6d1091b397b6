package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.Limit;
import dev.thalweg.service.internal.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The files for deployment contain only settings that exist. */
class DeploymentTest {
    private static final Path FOLDER = Path.of("deployment");
    private static final Pattern VARIABLE = Pattern.compile("THALWEG_([A-Z_]+)");

    private static Set<String> settings() {
        Set<String> names = new TreeSet<>(Settings.options(new CommandLine(new Main()).getCommandSpec()).keySet());
        names.addAll(Settings.SECRETS.keySet());
        Stream.of(Limit.values()).map(Limit::label).forEach(names::add);
        return names;
    }

    @Test
    void variablesExist() throws Exception {
        for (String file : List.of("Containerfile", "compose.yml", "kubernetes.yml")) {
            Set<String> used = VARIABLE.matcher(Files.readString(FOLDER.resolve(file))).results()
                    .map(MatchResult::group).map(name -> name.substring("THALWEG_".length()).toLowerCase(Locale.ROOT)
                            .replace('_', '-').replaceAll("-file$", ""))
                    .collect(Collectors.toSet());
            assertThat(used).as(file).isNotEmpty().isSubsetOf(settings());
        }
    }

    @Test
    void linesExist() throws Exception {
        List<String> used = Files.readAllLines(FOLDER.resolve("thalweg.conf")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" = ")[0]).toList();
        assertThat(used).isNotEmpty().isSubsetOf(settings());
    }
}
