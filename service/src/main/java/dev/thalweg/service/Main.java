package dev.thalweg.service;

import dev.thalweg.service.internal.cli.ServiceCommand;
import dev.thalweg.service.internal.settings.Settings;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The command line of the production service. Without options it stores documents in a folder. It prints its URL when it
 * is ready, and stops when the process is terminated.
 */
@Command(name = "thalweg-service", mixinStandardHelpOptions = true, versionProvider = Main.Version.class, sortOptions = false, description = "The Thalweg service.")
public final class Main implements Callable<Integer> {
    private static final String DNS_SECONDS = "networkaddress.cache.ttl";

    @Mixin
    private ServiceCommand service = new ServiceCommand();

    /** Starts the service, or runs the command that the arguments name. */
    public static void main(String[] arguments) {
        if (Security.getProperty(DNS_SECONDS) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            // Hosted databases switch over by changing the address of their name, which the JVM would keep for 30 s.
            Security.setProperty(DNS_SECONDS, "5");
        }
        int status = run(arguments, System.getenv());
        if (status != 0) {
            System.exit(status);
        }
    }

    /** Does the same with other environment variables, and returns the exit status. */
    static int run(String[] arguments, Map<String, String> environment) {
        Main main = new Main();
        main.service.useArguments(List.of(arguments));
        return new Settings(new CommandLine(main), environment).run(arguments, main.service::useEnvironment);
    }

    @Override
    public Integer call() {
        return service.start();
    }

    /** Reads the version from the manifest of the jar. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {Objects.requireNonNullElse(version, "unknown")};
        }
    }
}
