package dev.thalweg.spring.internal;

import dev.thalweg.embedded.internal.ClusterAddress;
import dev.thalweg.server.storage.internal.FolderLock;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.Log;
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
import org.springframework.util.ClassUtils;

/**
 * Gives the context of a test a service in memory, unless the test names a folder or a database that no other context has.
 * Otherwise it would change the developer's documents, or could not start. Only Spring's test framework loads this class.
 */
final class ServiceForTests implements ContextCustomizerFactory {
    private static final Log LOG = LogFactory.getLog(ServiceForTests.class);
    /* The contexts that use a database without a cluster, by its URL. The framework keeps them open. */
    private static final Map<String, Reference<ConfigurableApplicationContext>> DATABASES = new HashMap<>();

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
                        select(context, List.of(merged.getActiveProfiles()));
                    }
                    return null;
                }
            });
        }
    }

    private static void select(ConfigurableApplicationContext context, List<String> profiles) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Binder binder = Binder.get(environment);
        if (!text(binder, "url").isEmpty() || binder.bind("thalweg.embedded.in-memory", Boolean.class).orElse(false)) {
            return;
        }
        PropertiesOfTest ofTest = new PropertiesOfTest(environment, profiles);
        String folder = text(binder, "embedded.data");
        boolean hasDatabase = !text(binder, "embedded.database.url").isEmpty();
        String storage = hasDatabase ? "thalweg.embedded.database.url" : "thalweg.embedded.data";
        boolean isOfApplication = (hasDatabase || !folder.isEmpty()) && !ofTest.has(storage);
        String reason = isOfApplication ? "only the application sets " + storage + ", and not the test"
                : obstacle(binder, context);
        if (reason == null) {
            // The URL can have a password.
            LOG.warn("This test context keeps its Thalweg documents in "
                    + (hasDatabase ? "the database" : "the folder " + folder) + ", because the test sets " + storage);
            return;
        }
        Map<String, Object> properties = new HashMap<>(Map.of("thalweg.embedded.in-memory", true,
                "thalweg.embedded.data", "", "thalweg.embedded.database.url", "", "thalweg.embedded.s3.bucket", "",
                "thalweg.embedded.cluster.enabled", false));
        if (!isOfApplication || !ofTest.has("thalweg.embedded.port")) {
            properties.put("thalweg.embedded.port", 0);
        }
        if (text(binder, "tenant").isBlank()) {
            properties.put("thalweg.tenant", "test");
        }
        environment.getPropertySources().addFirst(new MapPropertySource("thalwegServiceForTests", properties));
        LOG.warn("This test context has its Thalweg documents in memory, because " + reason
                + ". To select that for all tests, set thalweg.embedded.in-memory=true, thalweg.embedded.port=0"
                + " and an empty thalweg.embedded.data.");
    }

    /* Returns why the service could not start as it is configured, or null. */
    private static @Nullable String obstacle(Binder binder, ConfigurableApplicationContext context) {
        String folder = text(binder, "embedded.data");
        String database = text(binder, "embedded.database.url");
        if (!database.isEmpty()) {
            boolean clustered = binder.bind("thalweg.embedded.cluster.enabled", Boolean.class)
                    .orElse(ClassUtils.isPresent(ClusterAddress.CLASS, ServiceForTests.class.getClassLoader()));
            return clustered || take(database, context) ? null : "another context uses the database";
        }
        return folder.isEmpty() ? "no service is configured"
                : isTakenHere(folder) ? "another context uses the folder " + folder : null;
    }

    private static synchronized boolean take(String database, ConfigurableApplicationContext context) {
        Reference<ConfigurableApplicationContext> known = DATABASES.get(database);
        ConfigurableApplicationContext other = known == null ? null : known.get();
        if (other != null && other.isActive()) {
            return false;
        }
        DATABASES.put(database, new WeakReference<>(context));
        return true;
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
