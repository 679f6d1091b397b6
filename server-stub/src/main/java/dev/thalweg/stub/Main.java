package dev.thalweg.stub;

import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.cli.ServiceOptions;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.PrivateFolder;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command line of the service. It starts the service with the demo pages, prints its URL, and stops it when the
 * process is terminated.
 */
@Command(name = "thalweg-server-stub", mixinStandardHelpOptions = true, versionProvider = Main.Version.class, sortOptions = false, description = "The Thalweg service with an embedded database and the demo page.")
public final class Main implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private ServiceOptions options = new ServiceOptions();

    @Option(names = "--peer", paramLabel = "URL", description = "Another server with the same tenants with which local-first documents are synchronized; may be repeated.")
    private List<String> peers = List.of();

    @Option(names = "--no-demo", description = "Disables the routes of the demo page, which issue tokens and start clients.")
    private boolean noDemo;

    @Option(names = "--demo", description = "With --tenant: issues tokens of the first tenant to everyone, as the demo page needs.")
    private boolean demo;

    private final AtomicReference<String> address = new AtomicReference<>("");

    public static void main(String[] arguments) {
        int status = new CommandLine(new Main()).execute(arguments);
        if (status != 0) {
            System.exit(status);
        }
    }

    @Override
    public Integer call() {
        ServerSettings settings;
        Map<String, List<String>> keys;
        try {
            settings = options.settings(
                    new EntryCheck(JvmSignatures.VERIFIER, JvmSignatures.HASHING, ByzantineLimits.DEFAULT));
            keys = options.keys();
            settings = withDemo(settings, keys);
            checkPeers();
            options.notices(demo && !noDemo && options.hasTenants()).forEach(System.err::println);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(new CommandLine(spec == null ? CommandSpec.create() : spec),
                    String.valueOf(e.getMessage()), e);
        }
        try {
            double space = settings.limits().get(Limit.MEMORY_STORE);
            DocumentStore store = options.memory() ? new MemoryStore((long) space)
                    : SqliteStore.open(options.folder());
            List<AutoCloseable> parts = new ArrayList<>();
            ThalwegServer server = ThalwegServer.start(settings, store,
                    options.memory() ? outcomes -> new MemoryJournal(space) : journals(options.folder(), parts));
            ServerAccess.replicas(server).summaries().start(SummaryControl.Times.of(settings.limits()));
            address.set(server.address());
            parts.add(0, server);
            if (!peers.isEmpty()) {
                parts.add(0, Peering.start(server, peers, firstKeys(keys)));
            }
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(parts), "thalweg-stop"));
            System.out.println(server.address());
            return 0;
        } catch (StoreException | ServerException | IOException e) {
            System.err.println(e.getMessage());
            return 1;
        }
    }

    private void checkPeers() {
        for (String peer : peers) {
            URI address = null;
            try {
                address = new URI(peer);
            } catch (URISyntaxException e) {
                // Reported below.
            }
            if (address == null || address.getHost() == null
                    || !Set.of("http", "https").contains(String.valueOf(address.getScheme()))) {
                throw new IllegalArgumentException(
                        "--peer must be the URL of a server, for example https://eu.example.org, was '" + peer + "'");
            }
        }
    }

    /* Local-first documents are stored in a subfolder. */
    private static Function<Executor, Journal> journals(Path folder, List<AutoCloseable> parts) throws IOException {
        Path localFirst = folder.resolve("local-first");
        PrivateFolder.prepare(localFirst);
        FileJournal files = FileJournal.open(localFirst, (file, from, length, reason) -> System.err
                .println(file + ", byte " + from + ": " + reason));
        return outcomes -> {
            QueuedJournal journal = new QueuedJournal(files, outcomes);
            parts.add(journal);
            return journal;
        };
    }

    /*
     * The demo's documents belong to the first tenant, and everyone can get a token for them. With the public
     * development key that is harmless; with any other key it requires --demo.
     */
    private ServerSettings withDemo(ServerSettings base, Map<String, List<String>> keys) {
        if (noDemo || options.hasTenants() && !demo) {
            return base;
        }
        Map.Entry<String, List<String>> first = keys.entrySet().iterator().next();
        DemoTokens tokens = new DemoTokens(first.getKey(), first.getValue().get(0));
        return base.withRule(DemoRule.RULE).withOptions(base.options().withEndpoint(DemoTokens.PATH, tokens)
                .withEndpoint(DemoClients.PATH, new DemoClients(tokens, address::get))
                .withEndpoint(DemoWordFiles.PATH, new DemoWordFiles(tokens, address::get))
                .withEndpoint(DemoProofreader.PATH, new DemoProofreader(tokens, address::get)));
    }

    /* Returns the key of each tenant that signs the tokens of this process. */
    private static Map<String, String> firstKeys(Map<String, List<String>> keys) {
        Map<String, String> first = new LinkedHashMap<>();
        keys.forEach((tenant, own) -> first.put(tenant, own.get(0)));
        return first;
    }

    private static void stop(List<AutoCloseable> parts) {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                System.err.println(e.getMessage());
            }
        }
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
