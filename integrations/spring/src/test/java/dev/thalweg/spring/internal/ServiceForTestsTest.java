package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** The nested classes stand for the existing tests of an application. */
@ExtendWith(OutputCaptureExtension.class)
class ServiceForTestsTest {
    @TempDir
    static Path folder;

    private final List<TestContext> started = new ArrayList<>();

    @ContextConfiguration(classes = ThalwegAutoConfiguration.class)
    static class Unconfigured {}

    /* No way to set a property comes later. */
    static class Folder implements DynamicPropertyRegistrar {
        @Override
        public void accept(DynamicPropertyRegistry registry) {
            registry.add("thalweg.embedded.data", () -> folder.resolve("documents").toString());
        }
    }

    @ContextConfiguration(classes = Folder.class)
    @TestPropertySource(properties = {"thalweg.tenant=acme", "thalweg.embedded.port=0"})
    static class Orders extends Unconfigured {}

    static class Invoices extends Orders {}

    @TestPropertySource(properties = "thalweg.embedded.port=7070")
    static class Mail extends Orders {}

    @TestPropertySource(properties = {"thalweg.tenant=acme", "thalweg.embedded.database.url=jdbc:postgresql:app"})
    static class DatabaseWithoutKey extends Unconfigured {}

    static class Database implements DynamicPropertyRegistrar {
        static String url = "";

        @Override
        public void accept(DynamicPropertyRegistry registry) {
            registry.add("thalweg.embedded.database.url", () -> url);
        }
    }

    @ContextConfiguration(classes = Database.class)
    @TestPropertySource(properties = {"thalweg.tenant=acme", "thalweg.key=0123456789abcdef0123456789abcdef",
        "thalweg.embedded.port=0", "thalweg.embedded.cluster.enabled=false"})
    static class Payroll extends Unconfigured {}

    @TestPropertySource(properties = "thalweg.user=accounting")
    static class Accounting extends Payroll {}

    /* Its application.properties is outside the test's resources, as that of an application is. */
    @ContextConfiguration(initializers = Developer.class)
    static class Existing extends Unconfigured {}

    static class Developer implements ApplicationContextInitializer<ConfigurableApplicationContext> {
        @Override
        public void initialize(ConfigurableApplicationContext context) {
            TestPropertyValues.of("spring.config.location=" + folder.resolve("main").toUri()).applyTo(context);
            ConfigDataEnvironmentPostProcessor.applyTo(context.getEnvironment());
        }
    }

    @ActiveProfiles("test")
    static class WithProfile extends Existing {}

    @TestPropertySource(properties = "documents=referred")
    static class WithVariable extends Existing {}

    @ActiveProfiles("other")
    @TestPropertySource(properties = "thalweg.user=other")
    static class WithOtherProperties extends Existing {}

    /* These contexts do not set up logging, so the levels are those of the application that has run last. */
    @BeforeEach
    void showWarnings() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(ServiceForTests.class.getName(), LogLevel.WARN);
    }

    @AfterEach
    void close() {
        started.forEach(context -> context.markApplicationContextDirty(null));
    }

    @Test
    void aContextWithoutAServiceGetsOne(CapturedOutput log) {
        assertThat(start(Unconfigured.class).embedded().inMemory()).isTrue();
        assertThat(log).containsOnlyOnce("in memory, because no service is configured");
    }

    @Test
    void onlyTheSecondContextOnAFolderUsesMemory(CapturedOutput log) {
        assertThat(start(Orders.class)).isSameAs(start(Invoices.class));
        assertThat(folder.resolve("documents")).isNotEmptyDirectory();
        assertThat(log).doesNotContain("in memory").containsOnlyOnce("keeps its Thalweg documents in the folder");

        ThalwegProperties second = start(Mail.class);
        assertThat(List.of(second.embedded().inMemory(), second.embedded().port(), second.tenant()))
                .isEqualTo(List.of(true, 0, "acme"));
        assertThat(log).containsOnlyOnce("in memory, because another context uses the folder");

        close();
        assertThat(start(Orders.class).embedded().inMemory()).isFalse();
    }

    @Test
    void aTestThatNamesNoFolderLeavesThatOfTheApplicationAlone(CapturedOutput log) throws IOException {
        Path main = Files.createDirectories(folder.resolve("main"));
        String base = main.toString().replace('\\', '/');
        Files.writeString(main.resolve("application.properties"),
                "thalweg.tenant=acme\nthalweg.embedded.port=0\nthalweg.embedded.data=" + base + "/${documents:real}");
        Files.writeString(main.resolve("application-test.properties"), "thalweg.embedded.data=" + base + "/profile");

        assertThat(start(Existing.class).embedded().inMemory()).isTrue();
        assertThat(log).containsOnlyOnce("in memory, because only the application sets thalweg.embedded.data");
        assertThat(start(WithOtherProperties.class).embedded().inMemory()).isTrue();
        assertThat(main.resolve("real")).doesNotExist();

        assertThat(start(WithProfile.class).embedded().data()).endsWith("/profile");
        assertThat(start(WithVariable.class).embedded().data()).endsWith("/referred");
    }

    @Test
    void theResourcesOfTestsNameSomethingAndEnvironmentVariablesDoNot() {
        StandardEnvironment environment = new StandardEnvironment();
        String variables = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(variables, new SystemEnvironmentPropertySource(variables,
                Map.of("THALWEG_EMBEDDED_DATABASE_URL", "jdbc:postgresql:real")));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        PropertiesOfTest ofTest = new PropertiesOfTest(environment, List.of());

        assertThat(ofTest.has("thalweg.tenant")).isTrue();
        assertThat(ofTest.has("thalweg.embedded.database.url")).isFalse();
    }

    @Test
    void theDatabaseOfTheFirstContextIsNeverReplaced() {
        assertThatThrownBy(() -> start(DatabaseWithoutKey.class)).hasStackTraceContaining("thalweg.key is not set");
    }

    @Test
    @Tag("slow")
    void theSecondContextOnADatabaseUsesMemoryInsteadOfWaitingForItsDocuments() throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            Database.url = server.url();
            assertThat(start(Payroll.class).embedded().inMemory()).isFalse();
            assertThat(start(Accounting.class).embedded().inMemory()).isTrue();
            close();
        }
    }

    private ThalwegProperties start(Class<?> test) {
        started.add(new TestContextManager(test).getTestContext());
        return started.getLast().getApplicationContext().getBean(ThalwegProperties.class);
    }
}
