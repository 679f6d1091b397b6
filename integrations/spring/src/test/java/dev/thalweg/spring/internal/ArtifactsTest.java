package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;

/** What the two artifacts add to an application. */
class ArtifactsTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"), "integrations");

    @Test
    void onlyTheStarterBringsWhatSpringBootConfigures() throws Exception {
        String passedOn = "/project/dependencies/dependency[not(optional or scope='test' or scope='provided')]";

        assertThat(read("spring", passedOn + "/artifactId")).containsExactly("thalweg-jvm", "thalweg-embedded",
                "nimbus-jose-jwt", "sqlite-jdbc", "jackson-databind", "thalweg-jackson", "spring-boot-autoconfigure",
                "spring-security-core", "slf4j-api");
        assertThat(read("spring-starter", passedOn + "/artifactId")).contains("thalweg-spring-boot",
                "spring-boot-starter-webmvc", "spring-boot-starter-security", "HikariCP", "flyway-database-postgresql");
    }

    @Test
    void theStarterHasTheVersionsOfTheseTests() throws Exception {
        String versions = "/project/properties/*[contains(name(), '.version')]";

        assertThat(read("spring-starter", versions)).isNotEmpty().isSubsetOf(read("spring", versions));
    }

    @Test
    void theStarterRegistersTheCheckOfItsDependencies() {
        Path files = ROOT.resolve("spring-starter/src/main/resources/META-INF");

        assertThat(files.resolve("spring/" + AutoConfiguration.class.getName() + ".imports")).content()
                .contains(WebFluxCheck.class.getName());
    }

    private static List<String> read(String module, String path) throws Exception {
        var pom = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(ROOT.resolve(module).resolve("pom.xml").toFile());
        List<String> texts = new ArrayList<>();
        XPathFactory.newInstance().newXPath().evaluateExpression(path, pom, XPathNodes.class)
                .forEach(node -> texts.add(node.getTextContent()));
        return texts;
    }
}
