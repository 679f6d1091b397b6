package dev.thalweg.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the accessibility checker axe on a page. */
public final class Axe {
    private Axe() {}

    /**
     * Fails when axe reports serious or critical violations.
     *
     * @param where state of the page, for the message
     * @param further rules that axe does not check by default
     */
    public static void findsNothingSerious(Page page, String where, String... further) throws IOException {
        Map<String, Object> rules = new HashMap<>();
        for (String rule : further) {
            rules.put(rule, new HashMap<>(Map.of("enabled", true)));
        }
        try (InputStream source = Axe.class.getResourceAsStream("/axe.min.js")) {
            assertThat(source).as("axe on the class path").isNotNull();
            page.evaluate("source => window.axe ?? (0, eval)(source)",
                    new String(source.readAllBytes(), StandardCharsets.UTF_8));
        }
        List<?> faults = (List<?>) page.evaluate("""
                async rules => (await axe.run(document, { resultTypes: ["violations"], rules })).violations
                  .filter(fault => ["serious", "critical"].includes(fault.impact))
                  .map(fault => `${fault.impact} ${fault.id}: ${fault.help}; ` + fault.nodes.slice(0, 5)
                    .map(node => `${node.target.join(" ")} (${node.any.map(check => check.message).join(", ")})`)
                    .join("; "))""", rules);
        assertThat(faults).as("accessibility faults: %s", where).isEmpty();
    }
}
