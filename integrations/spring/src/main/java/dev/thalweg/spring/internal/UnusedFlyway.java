package dev.thalweg.spring.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Switches off Spring Boot 3's Flyway in applications without migrations. The starter puts Flyway on the class path for
 * its own tables, and Spring Boot 3 would run it on the application's database: that fails if the database has tables,
 * and stops Hibernate from creating them. Spring Boot 4 does so only with its Flyway module. This is no
 * auto-configuration, because slices of tests leave those out.
 */
final class UnusedFlyway implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final String SOURCE = "thalwegUnusedFlyway";
    private static final String BOOT_3 = "org.springframework.boot.autoconfigure.flyway.";
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("spring.flyway");
    private static final List<String> BEANS = List.of(BOOT_3 + "FlywayConfigurationCustomizer",
            BOOT_3 + "FlywayMigrationStrategy", "org.flywaydb.core.api.migration.JavaMigration",
            "org.flywaydb.core.api.callback.Callback");

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (ClassUtils.isPresent(BOOT_3 + "FlywayAutoConfiguration", context.getClassLoader())
                && ClassUtils.isPresent("org.flywaydb.core.Flyway", context.getClassLoader()) && !configured(context)
                && !hasMigrations(context)) {
            context.getEnvironment().getPropertySources()
                    .addLast(new MapPropertySource(SOURCE, Map.of("spring.flyway.enabled", false)));
            context.addBeanFactoryPostProcessor(beans -> requireUnused(context, beans));
        }
    }

    private static boolean configured(ConfigurableApplicationContext context) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(context.getEnvironment())) {
            if (source.containsDescendantOf(PREFIX) == ConfigurationPropertyState.PRESENT) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasMigrations(ConfigurableApplicationContext context) {
        try {
            return context.getResources("classpath*:db/migration/").length > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /* Beans, and properties that were added later, are known only now. Migrations must never be skipped silently. */
    private static void requireUnused(ConfigurableApplicationContext context, ConfigurableListableBeanFactory beans) {
        // The conditions of Spring Boot's configuration have been evaluated.
        context.getEnvironment().getPropertySources().remove(SOURCE);
        if (context.getEnvironment().containsProperty("spring.flyway.enabled")) {
            return;
        }
        boolean used = configured(context) || BEANS.stream().anyMatch(type -> beans
                .getBeanNamesForType(ClassUtils.resolveClassName(type, context.getClassLoader()), true,
                        false).length > 0);
        if (used) {
            throw new SetupException("The application configures Flyway, but has no migrations in db/migration."
                    + " Thalweg's starter cannot tell whether Flyway should run.",
                    "Set spring.flyway.enabled to true or false.");
        }
    }
}
