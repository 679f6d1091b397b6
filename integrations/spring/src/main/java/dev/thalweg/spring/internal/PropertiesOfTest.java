package dev.thalweg.spring.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.Resource;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * Tells the properties that a test sets from those with which the developer runs the application. The latter come from the
 * application's own configuration files, and from environment variables.
 *
 * @param profiles those that the test activates
 */
record PropertiesOfTest(ConfigurableEnvironment environment, List<String> profiles) {
    private static final PropertyPlaceholderHelper PLACEHOLDERS = new PropertyPlaceholderHelper("${", "}", ":", '\\',
            true);
    /* Where Maven, Gradle, IntelliJ and Eclipse put the resources of tests. */
    private static final Pattern TEST_OUTPUT = Pattern
            .compile("/(test-classes|(build/resources|out|bin)/(test|\\w+Test))/");

    /** Returns whether the test sets a property, or one to which its value refers. */
    boolean has(String name) {
        for (PropertySource<?> source : environment.getPropertySources()) {
            Object value = ConfigurationPropertySources.isAttachedConfigurationPropertySource(source) ? null
                    : source.getProperty(name);
            if (value != null) {
                List<String> references = new ArrayList<>();
                var _ = PLACEHOLDERS.replacePlaceholders(value.toString(), reference -> {
                    references.add(reference);
                    return null;
                });
                return isOfTest(source, name) || references.stream().anyMatch(this::has);
            }
        }
        return false;
    }

    private boolean isOfTest(PropertySource<?> source, String name) {
        Resource file = OriginLookup.getOrigin(source, name) instanceof TextResourceOrigin text ? text.getResource()
                : null;
        if (file == null) {
            return !source.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        }
        String fileName = String.valueOf(file.getFilename());
        return profiles.stream().anyMatch(profile -> fileName.contains("-" + profile + ".")) || isInTestOutput(file);
    }

    private static boolean isInTestOutput(Resource file) {
        try {
            return TEST_OUTPUT.matcher(file.getURL().toString()).find();
        } catch (IOException e) {
            return false;
        }
    }
}
