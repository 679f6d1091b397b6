package dev.thalweg.bench.load;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.storage.SummaryNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs one load on a service: connects, warms up, measures, and checks that no operation is lost. */
final class LoadRun implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final SummaryNode.Tree EMPTY = new SummaryNode.Tree(
            Map.of(".metadata", SummaryNode.Blob.of("{}")));
    private static final int MOST_BYTES = 64 * 1024 * 1024;
    private static final int CONNECT_SECONDS = 30;
    private static final int SETTLE_SECONDS = 10;
    /* The end of the warm-up, in which an open loop sends at its own rate. */
    private static final double PACED_SECONDS = 2;
    /* Clients that connect one after another, and documents that are created at the same time. */
    private static final int GROUP = 100;

    private final List<ServiceProcess> nodes;
    private final Preset preset;
    private final Target target;
    private final int summarizeEvery;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = vertx.getOrCreateContext();
    /* Referenced here, because Vert.x closes the sockets of a client that has been garbage collected. */
    private WebSocketClient sockets = webSockets(false);
    private final JvmPlatform platform = new JvmPlatform();
    private final InsecureTokenProvider tokens = new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY,
            "load");
    private final Meter meter = new Meter();
    private final List<LoadClient> clients = new ArrayList<>();
    private final List<LoadClient> writers = new ArrayList<>();
    private final List<Summaries> summaries = new ArrayList<>();
    private boolean compiling = true;
    private SummaryNode.Tree content = EMPTY;
    private boolean summarizedByService;
    private int minOperations;
    private Inspection inspection = () -> {
    };

    /** Looks at the service. */
    @FunctionalInterface
    interface Inspection {
        void run() throws IOException, InterruptedException;
    }

    /**
     * @param target         the type of the service
     * @param summarizeEvery the number of operations between two summaries of a document, 0 for no summaries
     */
    LoadRun(ServiceProcess service, Preset preset, Target target, int summarizeEvery) {
        this(List.of(service), preset, target, summarizeEvery);
    }

    /** @param nodes of a cluster, to which the clients of each document connect in turn */
    LoadRun(List<ServiceProcess> nodes, Preset preset, Target target, int summarizeEvery) {
        this.nodes = nodes;
        this.preset = preset;
        this.target = target;
        this.summarizeEvery = summarizeEvery;
    }

    /** Measures the latency of all deliveries, not only of those to the writers. */
    LoadRun timeDeliveries() {
        meter.timeDeliveries();
        return this;
    }

    private WebSocketClient webSockets(boolean compressed) {
        return vertx.createWebSocketClient(new WebSocketClientOptions().setMaxFrameSize(MOST_BYTES)
                .setMaxMessageSize(MOST_BYTES).setMaxConnections(20_000).setTryUsePerMessageCompression(compressed));
    }

    /** Sets whether the clients ask for {@code permessage-deflate}, as browsers do. */
    LoadRun compress(boolean compressed) {
        var _ = sockets.close();
        sockets = webSockets(compressed);
        return this;
    }

    /** Measures the processor time of the service without that of its JIT compiler. */
    LoadRun ignoreCompiler() {
        compiling = false;
        return this;
    }

    /**
     * Creates documents with the map that the operations edit. Thalweg's service then applies each operation to its
     * replica, and writes the summaries itself.
     */
    LoadRun withRealDocuments() {
        summarizedByService = target == Target.THALWEG || target == Target.THALWEG_MEMORY;
        content = platform.<SummaryNode.Tree>ask(summary -> Container.create(
                new ContainerServices(new ServiceFactory() {
                    @Override
                    public void create(String id, SummaryNode.Tree first, Outcome<String> outcome) {
                        summary.succeeded(first);
                    }

                    @Override
                    public DocumentService open(String id) {
                        throw new IllegalStateException("this document is never created");
                    }
                }, platform.platform().timers(), platform.platform().ids(), ChannelTypes.of(SharedMap.TYPE)),
                ContainerSchema.builder().object("root", SharedMap.TYPE).build())
                .attach(Outcome.then(summary, id -> {}))).join();
        return this;
    }

    /** Continues the measurement until it has a number of operations, for at most a minute. */
    LoadRun measureAtLeast(int operations) {
        minOperations = operations;
        return this;
    }

    /** Sets what happens after the measurement, while all clients are connected. */
    LoadRun inspect(Inspection value) {
        inspection = value;
        return this;
    }

    /**
     * Runs the load.
     *
     * @param warmUp  seconds before the measurement
     * @param seconds of the measurement
     */
    Figures perform(double warmUp, double seconds) throws IOException, InterruptedException {
        for (String document : documents()) {
            prepare(document);
        }
        connect();
        double paced = warmUp;
        if (preset.pace() instanceof Pace.Rate rate && rate.perSecond() >= 1) {
            // At a low rate a JVM takes more than a minute to compile the code that it runs. With more than one pending
            // operation, a service handles groups, and the code for single ones is compiled during the measurement.
            inLoop(() -> writers.getFirst().begin(1));
            paced = Math.min(PACED_SECONDS, warmUp / 2);
            sleep(warmUp - paced);
        }
        begin(preset.pace() instanceof Pace.Window window ? window.operations() : 0);
        Thread pacer = pacer();
        try {
            sleep(paced);
            inLoop(meter::start);
            Duration serverBefore = serverCpu();
            Duration generatorBefore = ownCpu();
            long others = toSummarizers();
            long began = System.nanoTime();
            sleep(seconds);
            awaitOperations();
            double measured = (System.nanoTime() - began) / 1e9;
            double serverCpu = serverCpu().minus(serverBefore).toNanos() / 1e9;
            double generatorCpu = ownCpu().minus(generatorBefore).toNanos() / 1e9;
            inLoop(meter::stop);
            meter.deliveredToOthers(toSummarizers() - others);
            inspection.run();
            pacer.interrupt();
            pacer.join();
            settle();
            return figures(measured, serverCpu, generatorCpu);
        } finally {
            pacer.interrupt();
        }
    }

    private void awaitOperations() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        AtomicLong operations = new AtomicLong();
        while (operations.get() < minOperations && System.nanoTime() < deadline) {
            sleep(0.02);
            inLoop(() -> operations.set(meter.operations()));
        }
    }

    private void begin(int window) throws IOException, InterruptedException {
        inLoop(() -> writers.forEach(writer -> writer.begin(window)));
    }

    @Override
    public void close() {
        platform.run(() -> summaries.forEach(Summaries::close)).join();
        platform.close();
        await(vertx.close());
    }

    private Figures figures(double seconds, double serverCpu, double generatorCpu) {
        double[] shares = meter.latencies().percentiles(0.5, 0.9, 0.99, 1);
        return new Figures(meter.operations() / seconds, meter.deliveries() / seconds, shares[0], shares[1], shares[2],
                shares[3], serverCpu * 1e6 / Math.max(1, meter.deliveries()), serverCpu / seconds,
                generatorCpu / seconds, meter.faults());
    }

    private ServiceFactory services() {
        return new SocketIoServiceFactory(platform.platform(),
                ServiceEndpoint.at("http://" + HOST + ":" + nodes.getFirst().port(),
                        ServiceEndpoint.DEVELOPMENT_TENANT),
                tokens);
    }

    private List<String> documents() throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        while (ids.size() < preset.documents()) {
            if (!target.ordered()) {
                ids.add(UUID.randomUUID().toString());
            } else if (preset.documents() < GROUP) {
                ids.add(create());
            } else {
                List<CompletableFuture<String>> group = new ArrayList<>();
                for (int i = Math.min(GROUP, preset.documents() - ids.size()); i > 0; i--) {
                    group.add(platform.<String>ask(outcome -> services().create("", content, outcome)));
                }
                for (CompletableFuture<String> each : group) {
                    ids.add(get(each, "create a document"));
                }
            }
        }
        return ids;
    }

    private String create() throws InterruptedException, IOException {
        for (int attempt = 1;; attempt++) {
            try {
                return get(platform.<String>ask(outcome -> services().create("", content, outcome)),
                        "create a document");
            } catch (IOException e) {
                ServiceProcess service = nodes.getFirst();
                if (attempt == target.attempts() || !service.alive()) {
                    throw new IOException(e.getMessage() + "; the service said: " + service.output(), e);
                }
                sleep(0.5);
            }
        }
    }

    private void prepare(String documentId) throws IOException, InterruptedException {
        String token = tokens.sign(ServiceEndpoint.DEVELOPMENT_TENANT, documentId);
        // A service that needs no summarizer gets a reader instead, so that all have as many receivers.
        boolean summarizer = summarizeEvery > 0 && target.ordered() && !summarizedByService;
        int audience = preset.audience() + (summarizeEvery > 0 && !summarizer ? 1 : 0);
        for (int i = 0; i < audience; i++) {
            LoadClient.Place place = new LoadClient.Place(HOST, nodes.get(i % nodes.size()).port(),
                    ServiceEndpoint.DEVELOPMENT_TENANT, documentId, token, target.ordered());
            ConnectionMode mode = i < preset.writers() ? ConnectionMode.WRITE : ConnectionMode.READ;
            LoadClient client = new LoadClient(place, mode, preset.payload(), meter);
            clients.add(client);
            if (client.writes()) {
                writers.add(client);
            }
        }
        if (summarizer) {
            DocumentService document = services().open(documentId);
            DocumentService.@Nullable StoredSummary first = get(
                    platform.<DocumentService.@Nullable StoredSummary>ask(document::latestSummary),
                    "read the first summary");
            if (first == null) {
                throw new IOException("the new document has no summary");
            }
            Summaries writer = new Summaries(document, summarizeEvery, first.handle(),
                    fault -> context.runOnContext(here -> meter.fault(fault)));
            summaries.add(writer);
            get(platform.run(writer::open), "connect the summarizer");
        }
    }

    /* In few groups, because concurrent connecting is not measured. */
    private void connect() throws IOException, InterruptedException {
        Promise<Void> all = Promise.promise();
        context.runOnContext(here -> {
            int groups = Math.min(20, 1 + clients.size() / GROUP);
            List<Future<Void>> chains = new ArrayList<>();
            for (int group = 0; group < groups; group++) {
                Future<Void> chain = Future.succeededFuture();
                for (int i = group; i < clients.size(); i += groups) {
                    LoadClient each = clients.get(i);
                    chain = chain.compose(before -> each.connect(sockets));
                }
                chains.add(chain);
            }
            Future.all(chains).<Void>mapEmpty().onComplete(all);
        });
        get(all.future().toCompletionStage().toCompletableFuture(), "connect",
                CONNECT_SECONDS + clients.size() / GROUP * 3);
    }

    /* Sends for writers with a fixed rate, in turn, so that the total rate is constant. */
    private Thread pacer() {
        Thread pacer = new Thread(() -> {
            if (!(preset.pace() instanceof Pace.Rate rate)) {
                return;
            }
            double interval = 1e9 / rate.perSecond() / writers.size();
            long began = System.nanoTime();
            for (long i = 0; !Thread.currentThread().isInterrupted(); i++) {
                long due = began + (long) (i * interval);
                LoadClient writer = writers.get((int) (i % writers.size()));
                for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                    if (Thread.currentThread().isInterrupted()) {
                        return;
                    }
                }
                context.runOnContext(here -> writer.send(due));
            }
        }, "pacer");
        pacer.setDaemon(true);
        pacer.start();
        return pacer;
    }

    private void settle() throws IOException, InterruptedException {
        inLoop(() -> writers.forEach(LoadClient::end));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS);
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        context.runOnContext(here -> lookWhetherSettled(deadline, done));
        if (!get(done, "settle")) {
            int missing = writers.stream().mapToInt(LoadClient::underWay).sum();
            meter.fault(missing + " operations did not come back within " + SETTLE_SECONDS + " s");
        }
        inLoop(() -> clients.forEach(LoadClient::close));
    }

    private void lookWhetherSettled(long deadline, CompletableFuture<Boolean> done) {
        if (writers.stream().allMatch(LoadClient::settled)) {
            done.complete(true);
        } else if (System.nanoTime() > deadline) {
            done.complete(false);
        } else {
            vertx.setTimer(20, timer -> lookWhetherSettled(deadline, done));
        }
    }

    private void inLoop(Runnable task) throws IOException, InterruptedException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        context.runOnContext(here -> {
            task.run();
            done.complete(null);
        });
        get(done, "act");
    }

    private static <T extends @Nullable Object> T get(CompletableFuture<T> future, String what)
            throws IOException, InterruptedException {
        return get(future, what, CONNECT_SECONDS);
    }

    private static <T extends @Nullable Object> T get(CompletableFuture<T> future, String what, int seconds)
            throws IOException, InterruptedException {
        try {
            return future.get(seconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("could not " + what + ": " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException("could not " + what + " within " + seconds + " s", e);
        }
    }

    private static void await(Future<Void> future) {
        future.toCompletionStage().toCompletableFuture().join();
    }

    private Duration serverCpu() throws IOException {
        Duration total = Duration.ZERO;
        for (ServiceProcess node : nodes) {
            total = total.plus(node.cpu()).minus(compiling ? Duration.ZERO : node.compiler());
        }
        return total;
    }

    private long toSummarizers() {
        return summaries.stream().mapToLong(Summaries::received).sum();
    }

    private static Duration ownCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static void sleep(double seconds) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
    }
}
