package dev.thalweg.spring.rollouts;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The tables of this package's entities, which outlast the releases that are deployed on them. */
final class Installation {
    static final String KEY = "r".repeat(32);

    @AutoConfigurationPackage
    static class Entities {}

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    final JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(database, "sa", ""));

    /** Returns an application that lacks only its links. */
    ApplicationContextRunner application(Path documents, int port) {
        return new ApplicationContextRunner().withUserConfiguration(Entities.class)
                .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class,
                        DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class))
                .withInitializer(
                        context -> LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.ERROR))
                .withBean(DocumentAuthorizer.class, () -> (user, id) -> Optional.empty())
                .withPropertyValues("spring.datasource.url=" + database, "spring.datasource.username=sa",
                        "spring.jpa.hibernate.ddl-auto=update", "thalweg.tenant=acme", "thalweg.key=" + KEY,
                        "thalweg.embedded.port=" + port, "thalweg.embedded.data=" + documents);
    }
}
