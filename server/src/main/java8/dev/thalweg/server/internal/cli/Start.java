package dev.thalweg.server.internal.cli;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.jar.JarFile;

/**
 * The entry point of the jars of the stub and the service. It checks the Java version before it loads classes that need
 * a newer one, and is therefore compiled for Java 8.
 */
final class Start {
    private static final int REQUIRED = 25;

    private Start() {}

    /** Runs the class that the manifest names as {@code Start-Class}. */
    public static void main(String[] arguments) throws Throwable {
        String version = System.getProperty("java.specification.version");
        // Java 8 and older have versions like 1.8.
        int major = Integer.parseInt(version.startsWith("1.") ? version.substring(2) : version);
        if (major < REQUIRED) {
            System.err.println("Thalweg needs Java " + REQUIRED + " or newer, but " + System.getProperty("java.home")
                    + " is Java " + major + ": install one, and start this jar with it.");
            System.exit(1);
        }
        String name;
        try (JarFile jar = new JarFile(System.getProperty("java.class.path"), false)) {
            name = jar.getManifest().getMainAttributes().getValue("Start-Class");
        }
        MethodHandles.publicLookup()
                .findStatic(Class.forName(name), "main", MethodType.methodType(void.class, String[].class))
                .invoke(arguments);
    }
}
