package dev.thalweg.embedded;

import dev.thalweg.server.storage.StoreException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The optional dependencies of an embedded service. */
final class Libraries {
    private Libraries() {}

    /**
     * Throws an exception that names the artifacts that a feature needs and the application lacks.
     *
     * @param libraries the keys are names of classes, the values their artifacts
     */
    static void require(String feature, Map<String, String> libraries) throws StoreException {
        Set<String> missing = new TreeSet<>();
        libraries.forEach((type, artifact) -> {
            if (!present(type, Libraries.class.getClassLoader())) {
                missing.add(artifact);
            }
        });
        if (!missing.isEmpty()) {
            throw new StoreException("To use " + feature + ", add " + String.join(" and ", missing)
                    + " to the dependencies of the application");
        }
    }

    /** Throws if the application's framework has selected versions of Vert.x or Netty that the service cannot use. */
    static void requireVersions(ClassLoader loader) {
        if (!present("io.vertx.core.internal.VertxInternal", loader)) {
            throw new IllegalStateException("The embedded service needs Vert.x 5, but the application has "
                    + (present("io.vertx.core.Vertx", loader) ? "an earlier version, as Quarkus 3 does" : "none")
                    + ". Select io.vertx:vertx-core 5, or run thalweg-service.jar as a process of its own and connect"
                    + " with ThalwegClient of thalweg-jvm, which needs no Vert.x.");
        }
        try {
            // The latest addition to Netty that Vert.x uses.
            var _ = Class.forName("io.netty.handler.codec.http.HttpMethod", false, loader).getField("QUERY");
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException("The embedded service needs Netty 4.2.17 or newer, but the application has"
                    + " an earlier version or none. Take a later patch release of Spring Boot, or select that version"
                    + " for all artifacts of io.netty, for example with netty-bom.");
        }
    }

    private static boolean present(String type, ClassLoader loader) {
        try {
            Class.forName(type, false, loader);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
