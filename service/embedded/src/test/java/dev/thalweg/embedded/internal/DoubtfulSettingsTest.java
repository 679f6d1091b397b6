package dev.thalweg.embedded.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.thalweg.embedded.EmbeddedService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DoubtfulSettingsTest {
    private final Logger log = Logger.getLogger(DoubtfulSettings.class.getName());
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void listen() {
        log.setFilter(entry -> !warnings.add(entry.getMessage()));
    }

    @AfterEach
    void stop() {
        log.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"18M", " 18 M", "+18M"})
    void aCapitalMCanMeanMonths(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> DoubtfulSettings.requireUnambiguous("retention", text))
                .withMessageContainingAll("retention", "18 minutes", "18 months");
    }

    @ParameterizedTest
    @ValueSource(strings = {"18m", "18min", "18MS", "PT18M", "18D", ""})
    void otherUnitsAreClear(String text) {
        assertThatNoException().isThrownBy(() -> DoubtfulSettings.requireUnambiguous("retention", text));
    }

    private static EmbeddedService.Builder service(String tenant) {
        return EmbeddedService.builder().tenant(tenant, "k".repeat(32)).port(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"~", "~/plans", "~ada/plans", "$HOME/plans", "${STATE}"})
    void aNewFolderMustNotBeginWithWhatOnlyAShellReplaces(String folder) {
        assertThatIllegalArgumentException().isThrownBy(() -> service("acme").folder(Path.of(folder)))
                .withMessageContainingAll(folder, "full path", "./");
        assertThatNoException().isThrownBy(() -> service("acme").folder(Path.of("./" + folder)));
    }

    @Test
    void warnsIfAllDocumentsBelongToOtherTenants(@TempDir Path folder) throws Exception {
        try (EmbeddedService first = service("acme").folder(folder).start()) {
            first.client("ada").open("plan").join();
        }
        service("acme").folder(folder).start().close();
        service("umbrella").folder(folder).multiTenant().start().close();
        assertThat(warnings).isEmpty();

        for (String other : List.of("ac", "umbrella")) {
            service(other).folder(folder).start().close();
            assertThat(warnings.removeLast()).contains("The tenant is '" + other + "'", "such as 'acme'");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsAboutWhatOnlyAShellReplaces() {
        for (String path : List.of("~/plans", "etc/~/plans", "${STATE}/plans", "plans~", "PROGRA~1/plans", "$plans")) {
            DoubtfulSettings.checkPath(Path.of(path));
        }
        assertThat(warnings).hasSize(3).allMatch(warning -> warning.contains(Path.of("").toAbsolutePath().toString()));
    }
}
