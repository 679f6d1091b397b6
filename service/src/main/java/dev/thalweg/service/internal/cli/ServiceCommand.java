package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.BucketSettings;
import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.Shutdown;
import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.cli.ServiceOptions;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.ApiDocument;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.cluster.ClusterSettings;
import dev.thalweg.service.internal.cluster.ServiceCluster;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.levee.Levee;
import dev.thalweg.service.internal.levee.LeveeAccounts;
import dev.thalweg.service.internal.operations.IdleMemory;
import dev.thalweg.service.internal.operations.Metrics;
import dev.thalweg.service.internal.operations.Operations;
import dev.thalweg.service.internal.postgres.PoolUsage;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.webhooks.WebhookOptions;
import dev.thalweg.service.internal.webhooks.Webhooks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options and subcommands of the program, and how they start a service. */
@Command(subcommands = {ConsoleLinkCommand.class, BackupCommand.class, VerifyCommand.class, RepairCommand.class,
    RestoreCommand.class, CopyCommand.class, ExportCommand.class, ImportCommand.class, DeleteCommand.class,
    AttachmentsCommand.class, TrainCommand.class})
public final class ServiceCommand {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    @Mixin
    private ServiceOptions options = new ServiceOptions();

    @Option(names = "--database", paramLabel = "URL", description = "Stores documents in PostgreSQL instead of a folder, for example postgresql://db.example.org/thalweg or jdbc:postgresql://db.example.org/thalweg.")
    private @Nullable String database;

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Mixin
    private AccountArguments accounts = new AccountArguments();

    @Mixin
    private WebhookArguments webhooks = new WebhookArguments();

    @Mixin
    private OperationsArguments operations = new OperationsArguments();

    @Mixin
    private RetentionArguments retention = new RetentionArguments();

    @Mixin
    private BucketArguments bucket = new BucketArguments();

    @Mixin
    private AuditArguments audit = new AuditArguments();

    @Mixin
    private ConsoleArguments console = new ConsoleArguments();

    @Mixin
    private ClusterArguments cluster = new ClusterArguments();

    @Option(names = "--no-development-tenant", description = "Does not serve the development tenant, whose key is public, even if no other tenant is configured.")
    private boolean noDevelopmentTenant;

    @Option(names = "--levee-responses", description = "Responds to GET /deltas with a Bearer token as Levee does, with an object instead of an array, for scripts that were written for Levee.")
    private boolean leveeResponses;

    @Option(names = "--config", paramLabel = "FILE", description = "File with settings, each like 'max-sockets = 5000'. They can also be environment variables, such as THALWEG_MAX_SOCKETS. docs/settings.md lists all.")
    @SuppressWarnings("UnusedVariable") // read by Settings
    private @Nullable Path config;

    private Map<String, String> environment = System.getenv();
    private List<String> visible = List.of();
    private String address = "";
    private @Nullable Thread stopping;

    /** Sets the arguments of the process, which other users of the machine can read. */
    public void useArguments(List<String> arguments) {
        visible = arguments;
    }

    /** Sets the environment variables, with the secrets of all other sources. */
    public void useEnvironment(Map<String, String> variables) {
        environment = variables;
    }

    /** Returns those variables for a command or subcommand. */
    static Map<String, String> environment(CommandSpec command) {
        return of(command).environment;
    }

    /** Returns whether a text is on the command line, and not from a variable or a file. */
    static boolean isVisible(CommandSpec command, String text) {
        return of(command).visible.stream().anyMatch(argument -> argument.contains(text));
    }

    private static ServiceCommand of(CommandSpec command) {
        // The options that are mixed into this object get its own specification, which has no root above it.
        if (command.userObject() instanceof ServiceCommand service) {
            return service;
        }
        for (CommandSpec mixin : command.root().mixins().values()) {
            if (mixin.userObject() instanceof ServiceCommand service) {
                return service;
            }
        }
        return new ServiceCommand();
    }

    /** Returns the URL of the service that was started. */
    String address() {
        return address;
    }

    /** Stops that service as the end of the process would. */
    void stop() throws InterruptedException {
        if (stopping != null && Runtime.getRuntime().removeShutdownHook(stopping)) {
            stopping.start();
            stopping.join();
        }
    }

    /** Starts the service, and returns the exit status: 0 if it runs. */
    public int start() {
        ServerSettings settings;
        PostgresSettings postgres;
        AccountOptions users;
        WebhookOptions hooks;
        InetSocketAddress observers;
        Duration draining;
        Duration kept;
        Duration unreferenced;
        ClusterSettings nodes;
        BucketSettings attachments;
        try {
            audit.configure(operations.format());
            operations.setLogLevel();
            observers = operations.address();
            draining = operations.drainTime();
            kept = retention.time();
            unreferenced = retention.collectAfter();
            postgres = database == null ? null : login.settings(database);
            if (postgres != null && (options.memory() || options.data() != null)) {
                throw new IllegalArgumentException("--database cannot be combined with --data or --memory");
            }
            DoubtfulSettings.requireExpanded(options.folder());
            if (!Files.exists(options.folder())) {
                // A URL must not become a new folder.
                var _ = Place.Folder.named(options.folder().toString());
            }
            attachments = new BucketSettings(bucket.store(environment), retention.deletionDelay());
            if (postgres == null && attachments.store() != null) {
                throw new IllegalArgumentException("--s3-bucket needs --database");
            }
            nodes = cluster.settings(postgres != null);
            hooks = webhooks.options();
            boolean configured = accounts.configured(environment);
            if (configured && options.memory()) {
                throw new IllegalArgumentException("Accounts cannot be combined with --memory");
            }
            users = configured || console.enabled() && !options.memory() ? accounts.options(environment) : null;
            if (configured || noDevelopmentTenant) {
                options.withoutDevelopmentTenant();
            } else if (!options.hasTenants() && (!options.isLoopback() || accounts.isBehindProxy())) {
                options.withoutDevelopmentTenant();
                operations.tell("Other machines can reach this service, so it does not serve the development tenant,"
                        + " whose key is public. Create tenants in the console, or with --tenant ID:KEY.");
            }
            settings = options.settings(ServiceParts.ENTRIES).withTls(operations.tls());
            settings = leveeResponses ? settings.withLeveeResponses() : settings;
            options.notices(false).forEach(operations::tell);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(new CommandLine(spec == null ? CommandSpec.create() : spec),
                    String.valueOf(e.getMessage()), e);
        }
        Shutdown shutdown = new Shutdown();
        try {
            Metrics metrics = new Metrics();
            shutdown.add(Part.METRICS, metrics);
            Operations endpoint = operations.start(observers, metrics);
            shutdown.add(Part.OPERATIONS, endpoint);
            IdleMemory memory = new IdleMemory();
            shutdown.add(Part.IDLE_MEMORY, memory);
            settings = settings.withMonitor(ServerMonitor.of(List.of(metrics, memory)))
                    .withEndpoint(ApiDocument.PATH, new ApiDocument());
            ServiceCluster node = null;
            if (nodes != null) {
                EventLoops loops = new EventLoops(settings.options().eventLoops());
                shutdown.add(Part.EVENT_LOOPS, loops);
                node = ServiceCluster.start(nodes, cluster.options(), loops.next());
                shutdown.add(Part.CLUSTER, node);
                metrics.observe(node);
                settings = ServerExtensions.inCluster(settings, loops, node::host, node::localFirst);
            }
            Storage storage = options.memory() ? null
                    : postgres == null || database == null ? Storage.folder(options.folder())
                            : Storage.database(PostgresDatabase.open(postgres, login.source(database)));
            PoolUsage pool = storage == null ? null : storage.poolUsage();
            if (pool != null) {
                metrics.observe(pool);
            }
            ServiceParts parts = storage == null ? ServiceParts.inMemory(shutdown, settings.limits())
                    : ServiceParts.on(storage, shutdown, settings.limits(), cluster.enabled(), console::read);
            parts.collectAfter(unreferenced);
            parts.storeAttachments(attachments);
            if (storage != null) {
                settings = withoutReplacedTenant(settings, storage);
            }
            settings = Levee.addTo(settings);
            if (storage != null && users != null) {
                settings = withAccounts(settings, storage, users, hooks, metrics, shutdown);
            }
            ThalwegServer server = parts.start(settings, kept, metrics::deleted);
            metrics.observe(server, parts.summaries());
            console.started(server);
            shutdown.add(Part.READINESS, endpoint::stopping);
            stopping = new Thread(() -> {
                shutdown.add(Part.CLIENTS, () -> drain(server, draining));
                shutdown.run();
            }, "thalweg-stop");
            Runtime.getRuntime().addShutdownHook(stopping);
            address = server.address();
            if (node != null && storage != null) {
                console.share(storage.tables(), node::nodes);
                node.join(storage.tables()).toCompletableFuture().join();
            }
            endpoint.ready();
            System.out.println(server.address());
            console.printLink(users == null ? null : users.publicUrl(), server.address());
            return 0;
        } catch (StoreException | ServerException | IOException | SQLException | CompletionException e) {
            System.err.println(e.getMessage());
            shutdown.run();
            return 1;
        }
    }

    /* The public key would open the documents of that tenant. They also remain stored without accounts and console. */
    private ServerSettings withoutReplacedTenant(ServerSettings settings, Storage storage) throws SQLException {
        if (options.hasTenants() || options.keys().isEmpty()
                || !storage.shared() && !Files.exists(options.folder().resolve(DataFolder.ACCOUNTS))) {
            return settings;
        }
        try (Connection connection = storage.tables().getConnection()) {
            if (!AccountTables.hadTenant(connection, Tenants.DEVELOPMENT_TENANT)) {
                return settings;
            }
        }
        options.withoutDevelopmentTenant();
        operations.tell("The accounts have or had a tenant '" + Tenants.DEVELOPMENT_TENANT + "', so this service does"
                + " not serve the development tenant, whose key is public.");
        return settings.withOptions(settings.options().withTenants(Tenants.withKeys(options.keys())));
    }

    private ServerSettings withAccounts(ServerSettings settings, Storage storage, AccountOptions users,
            WebhookOptions hooks, Metrics metrics, Shutdown shutdown)
            throws StoreException, ServerException, IOException, SQLException {
        Accounts opened = Accounts.open(storage.tables(), users);
        shutdown.add(Part.ACCOUNTS, opened);
        Webhooks sending = Webhooks.open(storage.tables(), storage.documents(), hooks, metrics);
        shutdown.add(Part.WEBHOOKS, sending);
        ServerSettings complete = console.addTo(
                sending.addTo(opened.addTo(settings, Map.of(Webhooks.PATH, sending.endpoint()))), opened,
                storage.documents(), options.keys().keySet(), shutdown);
        return LeveeAccounts.addTo(complete, opened, storage.documents(), console.clients());
    }

    /* Waits until load balancers know that this service stops, and then sends its clients to the others. */
    private static void drain(ThalwegServer server, Duration time) throws InterruptedException, ServerException {
        Duration half = time.dividedBy(2);
        Thread.sleep(half);
        server.close(half);
    }
}
