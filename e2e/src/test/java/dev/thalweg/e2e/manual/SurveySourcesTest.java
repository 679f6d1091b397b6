package dev.thalweg.e2e.manual;

import static dev.thalweg.e2e.support.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The sources of {@code samples/survey}, which {@code tools/scripts/test-survey} builds and runs. */
class SurveySourcesTest {
    private static final Pattern LISTING = Pattern.compile("(?ms)^```\\w[^\n]*\n(.*?)^```");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (dev\\.thalweg[a-z.]*)\\.(.*);");

    @Test
    void haveTheListingsOfTheGuide() throws IOException {
        String sources = withoutIndentation(sources());
        assertThat(LISTING.matcher(Files.readString(ROOT.resolve("docs/playwright.md"))).results()
                .map(listing -> withoutIndentation(listing.group(1)))).isNotEmpty()
                .allMatch(sources::contains, "is in samples/survey");
    }

    @Test
    void importOnlyPublicTypes() throws IOException {
        List<String> api = Files.readAllLines(ROOT.resolve("api.txt"));
        assertThat(IMPORT.matcher(sources()).results().map(found -> found.group(1) + " " + found.group(2))).isNotEmpty()
                .allMatch(api::contains, "is in api.txt");
    }

    private static String sources() throws IOException {
        var all = new StringBuilder();
        for (Path file : Repository.filesEndingWith(".java", "pom.xml")) {
            if (file.startsWith(ROOT.resolve("samples/survey"))) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private static String withoutIndentation(String text) {
        return text.replaceAll("(?m)^ +", "");
    }
}
