package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** POMs, npm packages and pages have literal versions, so that users can copy them. These must agree. */
class VersionsTest {
    private static final String RELEASE = Repository.VERSION.replace("-SNAPSHOT", "");

    /** Users copy it, and build it with the packages of a release. */
    private static final Path FIRST_FORM = Repository.ROOT.resolve("samples/first-form/pom.xml");

    private static final Pattern IN_POM = Pattern
            .compile("(?:<artifactId>thalweg[\\w-]*</artifactId>\\s*<version>|<thalweg\\.version>)([^$<]+)<");
    private static final Pattern IN_PAGE = Pattern
            .compile("(?:/path/to/|release[ /]|thalweg[a-z-]*[-:])(\\d+\\.\\d+\\.\\d+)");

    @Test
    void allPomsHaveTheVersionOfThisBuild() throws IOException {
        List<Path> poms = Repository.filesEndingWith("pom.xml");
        assertThat(poms).hasSizeGreaterThan(40);
        for (Path pom : poms) {
            assertThat(versions(IN_POM, pom)).as(pom.toString())
                    .isSubsetOf(pom.equals(FIRST_FORM) ? RELEASE : Repository.VERSION);
        }
        assertThat(versions(IN_POM, Repository.ROOT.resolve("samples/customers/pom.xml"))).isNotEmpty();
    }

    @Test
    void theNpmPackagesAndTheReleaseNotesHaveItsNumber() {
        for (String file : List.of("package.json", "service/fluid-tokens/package.json",
                "service/src/main/resources/dev/thalweg/service/openapi.json")) {
            assertThat(Repository.ROOT.resolve(file)).content().containsPattern("\"version\": ?\"" + RELEASE + "\"");
        }
        assertThat(Repository.ROOT.resolve("CHANGELOG.md")).content().startsWith("# Release notes\n\n## " + RELEASE);
    }

    @Test
    void thePagesInstallThatRelease() throws IOException {
        for (Path page : Repository.filesEndingWith(".md")) {
            if (!page.endsWith("CHANGELOG.md")) {
                assertThat(versions(IN_POM, page)).as(page.toString()).isSubsetOf(RELEASE);
            }
        }
        for (String page : List.of("README.md", "docs/install.md", "docs/tutorial.md", "docs/shared-page.md",
                "samples/first-form/README.md", "samples/first-form/pom.xml")) {
            assertThat(versions(IN_PAGE, Repository.ROOT.resolve(page))).as(page).containsOnly(RELEASE);
        }
    }

    private static List<String> versions(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results().map(found -> found.group(1)).toList();
    }
}
