package dev.thalweg.e2e.support;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * An unmodified Fluid client in Node.js, controlled by this test: {@code e2e/stock/stock.mjs}, which describes the
 * commands. One client can open any number of documents.
 */
public final class StockClient implements AutoCloseable {
    private static final long LIMIT_SECONDS = 60;
    /* Processor time, so that a busy machine does not look like a loop. */
    private static final Duration LOOP_LIMIT = Duration.ofSeconds(10);
    private static final JsonLimits ANSWERS = new JsonLimits(256, 64 * 1024 * 1024);

    private final ChildProcess process;
    private final AtomicInteger count = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonValue>> open = new ConcurrentHashMap<>();
    /* Why the process answers no more commands. */
    private volatile @Nullable String end;

    private StockClient(ChildProcess process) {
        this.process = process;
        open.put(0, new CompletableFuture<>());
    }

    /**
     * Starts a client and waits until it accepts commands. The test is skipped when npm is missing or cannot fetch the
     * packages.
     *
     * @param port of a service on this machine
     * @param name of the log file
     * @param account none, or a tenant and the e-mail address and password of a user
     */
    public static StockClient start(int port, String name, String... account) throws IOException, InterruptedException {
        return start(command("stock.mjs", port, account), port, name);
    }

    /** Starts a client with a limited heap, which is killed when it computes for 10 seconds without answering. */
    public static StockClient startLimited(int port, String name, int heapMegabytes)
            throws IOException, InterruptedException {
        String options = System.getenv().getOrDefault("NODE_OPTIONS", "") + " --max-old-space-size=" + heapMegabytes;
        StockClient client = start(command("stock.mjs", port).environment(Map.of("NODE_OPTIONS", options)), port, name);
        Thread.ofPlatform().daemon().name("watch-" + name).start(client::watch);
        return client;
    }

    private static StockClient start(ProcessCommand command, int port, String name) throws IOException {
        StockClient client = new StockClient(command
                .log(TestBrowser.output().resolve("stock").resolve(name + "-" + port + ".log")).startPiped());
        CompletableFuture<JsonValue> ready = client.open.get(0);
        Thread reader = new Thread(client::read, "stock-" + name);
        reader.setDaemon(true);
        reader.start();
        if (ready != null) {
            client.await(ready, "start");
        }
        return client;
    }

    private static ProcessCommand command(String program, int port, String... account) throws IOException {
        List<String> command = new ArrayList<>(List.of("node", program, Integer.toString(port)));
        command.addAll(List.of(account));
        return ProcessCommand.of(command).folder(Samples.install("e2e/stock"));
    }

    /** Runs another program of {@code e2e/stock} and returns the JSON that it prints. */
    public static JsonObject run(String program, int port) throws IOException, InterruptedException, ProtocolException {
        return (JsonObject) JsonValue.parse(command(program, port).run().strip());
    }

    /**
     * Creates a detached document.
     *
     * @param objects types by key
     * @param compatibility Fluid's document format, {@code "1"} or {@code "2"}
     */
    public StockDocument create(Map<String, String> objects, String compatibility) {
        return opened("create", null, objects, compatibility);
    }

    /** Opens the first version of a document, in a client with an account. */
    public StockDocument openFirst(String id, Map<String, String> objects, String compatibility) {
        return opened("openFirst", id, objects, compatibility);
    }

    /** Opens a document of the service. */
    public StockDocument open(String id, Map<String, String> objects, String compatibility) {
        return opened("open", id, objects, compatibility);
    }

    /** Returns the URLs of all requests so far. */
    public List<String> requests() {
        return ((JsonArray) ask("requests", JsonObject.EMPTY)).values().stream()
                .map(request -> ((JsonString) request).value()).toList();
    }

    /**
     * Returns the start of each request for a document's messages: the last sequence number that the client already
     * had.
     */
    public List<Integer> fetched(String id) {
        List<Integer> fetched = new ArrayList<>();
        for (String address : requests()) {
            int from = address.indexOf("from=") + "from=".length();
            if (address.contains("/deltas/") && address.contains(id)) {
                fetched.add(Integer.parseInt(address.substring(from, address.indexOf('&', from))));
            }
        }
        return fetched;
    }

    /** Executes a command and waits for its result. */
    public JsonValue ask(String command, JsonObject details) {
        return await(begin(command, details), command + " " + details);
    }

    /** Executes a command. */
    CompletableFuture<JsonValue> begin(String command, JsonObject details) {
        int n = count.incrementAndGet();
        CompletableFuture<JsonValue> answer = new CompletableFuture<>();
        open.put(n, answer);
        String line = details.with("n", JsonValue.of(n)).with("do", JsonValue.of(command)).toJson();
        try {
            process.writeLine(line);
        } catch (IOException e) {
            end("the program ended");
        }
        if (ended()) {
            answer.completeExceptionally(new AssertionError(end));
        }
        return answer;
    }

    /** Returns whether the process has ended. All commands then fail. */
    public boolean ended() {
        return end != null;
    }

    JsonValue await(CompletableFuture<JsonValue> answer, String what) {
        try {
            return answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (RuntimeException e) {
            String short_ = what.length() > 200 ? what.substring(0, 200) + "…" : what;
            throw new AssertionError("the stock client could not " + short_ + ": " + e.getMessage()
                    + "\nIts log:\n" + process.log(), e);
        }
    }

    @Override
    public void close() {
        process.close();
    }

    private StockDocument opened(String command, @Nullable String id, Map<String, String> objects,
            String compatibility) {
        JsonObject.Builder kinds = JsonObject.builder();
        objects.forEach(kinds::put);
        String name = "doc-" + count.incrementAndGet();
        ask(command, JsonObject.builder().put("doc", name).put("id", id == null ? JsonNull.NULL : JsonValue.of(id))
                .put("objects", kinds.build()).put("compat", compatibility).build());
        return new StockDocument(this, name);
    }

    private void read() {
        try {
            for (String line = process.readLine(); line != null; line = process.readLine()) {
                JsonObject answer = (JsonObject) JsonValue.parse(line, ANSWERS);
                CompletableFuture<JsonValue> asked = open.remove(answer.integer("n", 0, Integer.MAX_VALUE));
                String error = answer.optionalString("error");
                if (asked != null && error != null) {
                    asked.completeExceptionally(new AssertionError(error));
                } else if (asked != null) {
                    asked.complete(answer.require("value"));
                }
            }
        } catch (ProtocolException | RuntimeException e) {
            open.values().forEach(each -> each.completeExceptionally(e));
        }
        end(process.log().contains("heap out of memory") ? "the program ran out of memory" : "the program ended");
    }

    private synchronized void end(String reason) {
        if (end == null) {
            end = reason;
        }
        open.values().forEach(each -> each.completeExceptionally(new AssertionError(end)));
    }

    private void watch() {
        try {
            while (!ended()) {
                Duration limit = processorTime().plus(LOOP_LIMIT);
                CompletableFuture<JsonValue> answer = begin("ping", JsonObject.EMPTY);
                do {
                    TimeUnit.SECONDS.sleep(1);
                } while (!answer.isDone() && processorTime().compareTo(limit) < 0);
                if (!answer.isDone()) {
                    end("the program stopped answering");
                    process.kill();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration processorTime() {
        return ProcessHandle.of(process.pid()).flatMap(handle -> handle.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }
}
