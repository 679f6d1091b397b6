package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

/** The properties of the bucket. No case reaches a database or a bucket. */
class S3AttachmentsTest {
    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withSystemProperties("aws.disableEc2Metadata=true")
            .withPropertyValues("thalweg.tenant=a", "thalweg.key=" + "k".repeat(32))
            .withPropertyValues(embedded("port=0 database.url=jdbc:postgresql://127.0.0.1:1/app s3.bucket=files"
                    + " s3.prefix=app s3.endpoint=http://127.0.0.1:1 s3.region=us-east-1 s3.access-key=test"
                    + " s3.secret-key=hidden"));

    private static String[] embedded(String properties) {
        return properties.replaceAll("(^| )", "$1thalweg.embedded.").split(" ");
    }

    private static void assertRefused(WebApplicationContextRunner application, String expected) {
        application.run(context -> {
            FailureAnalysis analysis = new SetupException.Analyzer().analyze(context.getStartupFailure());
            assertThat(analysis.getDescription() + analysis.getAction()).contains(expected).doesNotContain("hidden");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3.prefix=                                 | the prefix must be
            s3.bucket=files/app                        | was 'files/app'
            s3.endpoint=http://ada:hidden@127.0.0.1:1  | the endpoint must be
            s3.secret-key=${MISSING}                   | refers to ${MISSING}
            s3.deletion-delay=0                        | the deletion delay must be
            s3.deletion-delay=3M                       | months
            database.url= data=target/unused           | not in PostgreSQL
            """)
    void invalidPropertiesSayWhatToSet(String properties, String expected) {
        assertRefused(runner.withPropertyValues(embedded(properties)), expected);
    }

    @Test
    void theMissingLibraryIsNamed() {
        assertRefused(runner.withClassLoader(new FilteredClassLoader("dev.thalweg.s3")), "dev.thalweg:thalweg-s3");
    }

    @Test
    void aServiceInMemoryIgnoresTheBucket() {
        runner.withPropertyValues(embedded("database.url= in-memory=true")).run(context -> {
            assertThatThrownBy(context.getBean(EmbeddedService.class)::attachments).hasMessageContaining("no bucket");
            assertThat(context.getBean(ThalwegProperties.class).revealsSecret("hidden")).isTrue();
        });
    }
}
