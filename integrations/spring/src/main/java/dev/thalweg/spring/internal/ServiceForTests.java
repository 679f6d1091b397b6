package dev.thalweg.spring.internal;

import dev.thalweg.server.storage.internal.FolderLock;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives the context of a test a service in memory if it could not start otherwise: it has no service, or another context
 * has its folder. Only Spring's test framework loads this class.
 */
final class ServiceForTests implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new Customizer();
    }

    /* All instances are equal, so that tests still share their contexts. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            // As late as possible, because configuration classes and beans can still name a folder or a database.
            context.getBeanFactory().addBeanPostProcessor(new InstantiationAwareBeanPostProcessor() {
                @Override
                public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
                    if (type == ThalwegProperties.class) {
                        select(context.getEnvironment());
                    }
                    return null;
                }
            });
        }
    }

    private static void select(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        String folder = text(binder, "embedded.data");
        if (!text(binder, "url").isEmpty() || !text(binder, "embedded.database.url").isEmpty()
                || binder.bind("thalweg.embedded.in-memory", Boolean.class).orElse(false)
                || (!folder.isEmpty() && !isTakenHere(folder))) {
            return;
        }
        Map<String, Object> properties = new HashMap<>(Map.of("thalweg.embedded.in-memory", true,
                "thalweg.embedded.data", "", "thalweg.embedded.port", 0, "thalweg.embedded.cluster.enabled", false));
        if (text(binder, "tenant").isBlank()) {
            properties.put("thalweg.tenant", "test");
        }
        environment.getPropertySources().addFirst(new MapPropertySource("thalwegServiceForTests", properties));
        LogFactory.getLog(ServiceForTests.class).warn("This test context has its Thalweg documents in memory, because "
                + (folder.isEmpty() ? "no service is configured" : "another context uses the folder " + folder)
                + ". To select that for all tests, set thalweg.embedded.in-memory=true, thalweg.embedded.port=0"
                + " and an empty thalweg.embedded.data.");
    }

    private static String text(Binder binder, String name) {
        return binder.bind("thalweg." + name, String.class).orElse("");
    }

    private static boolean isTakenHere(String folder) {
        try {
            return FolderLock.isTakenHere(Path.of(folder));
        } catch (IOException | InvalidPathException e) {
            // The service creates the folder, or reports why it cannot.
            return false;
        }
    }
}
