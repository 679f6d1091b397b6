package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration;
import org.springframework.boot.autoconfigure.flyway.FlywayMigrationStrategy;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class UnusedFlywayTest {
    @TempDir
    Path folder;

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withInitializer(new UnusedFlyway())
            .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
            .withBean(DataSource.class, this::database);

    @Test
    void aDatabaseWithTablesIsLeftAlone() {
        new JdbcTemplate(database()).execute("CREATE TABLE boards (id TEXT)");

        runner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Flyway.class));
    }

    @Test
    void theMigrationsOfTheApplicationRun() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("db/migration")).resolve("V1__boards.sql"),
                "CREATE TABLE boards (id TEXT);");
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            runner.withClassLoader(loader).run(context -> assertThat(context).hasSingleBean(Flyway.class));
        }

        assertThat(new JdbcTemplate(database()).queryForList("SELECT * FROM boards")).isEmpty();
    }

    @Test
    void anyPropertyKeepsFlywayOn() {
        runner.withPropertyValues("spring.flyway.locations[0]=filesystem:" + folder)
                .run(context -> assertThat(context).hasSingleBean(Flyway.class));
    }

    @Test
    void beansThatMayMigrateAreNotIgnored() {
        runner.withBean(FlywayMigrationStrategy.class, () -> Flyway::migrate)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("Set spring.flyway.enabled"));
    }

    private DataSource database() {
        return new DriverManagerDataSource("jdbc:sqlite:" + folder.resolve("application.db"));
    }
}
