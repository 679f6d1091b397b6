package dev.thalweg.service.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.ServiceProcess;
import dev.thalweg.service.random.Samples.Request;
import dev.thalweg.service.random.Samples.Socket;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends randomly changed requests and frames to every endpoint. Each gets a clear error or a valid response, other
 * clients are not affected, and the memory of the service does not grow. {@code -Dthalweg.fuzz.seed} sets the first
 * seed; there are ten inputs for each of {@code -Dthalweg.cases}.
 */
@Tag("slow")
@Tag("deep")
class RandomInputTest {
    private static final int SEED = Integer.getInteger("thalweg.fuzz.seed", 1);
    private static final int INPUTS = 10 * Integer.getInteger("thalweg.cases", 100);
    private static final int FRAMES_PER_SOCKET = 50;
    private static final int PAUSE_MILLIS = 50;
    private static final long MAX_GROWTH = 16L << 20;
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final Pattern CLIENT = Pattern.compile("\"clientId\":\"([^\"]+)\"");

    @TempDir
    Path folder;

    @Test
    void everyInputGetsAClearResponse() throws Exception {
        Samples samples = new Samples();
        try (ServiceProcess service = ServiceProcess.start(Map.of("THALWEG_ADMINISTRATOR_KEY", Samples.ADMINISTRATOR),
                "--port", "0", "--data", folder.toString(), "--tenant", Samples.TENANT + ":" + Samples.KEY)) {
            try (HttpConnection connection = new HttpConnection(service.address())) {
                assertThat(send(connection, samples.creation()).status()).isEqualTo(201);
                // Memory for hashing passwords is allocated once.
                assertThat(send(connection, samples.login()).status()).isEqualTo(401);
            }
            run(service, samples, INPUTS / 10, SEED - 1);
            long before = liveBytes(service);
            Map<String, Integer> outcomes = run(service, samples, INPUTS, SEED);
            System.out.println(INPUTS + " random inputs, live heap " + before / 1_000_000 + " MB before and "
                    + liveBytes(service) / 1_000_000 + " MB after them, " + outcomes);
            // Documents stay in memory for some time after their last client has left.
            await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(5)).pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(liveBytes(service)).isLessThan(before + MAX_GROWTH));
        }
    }

    /** Sends inputs to all endpoints concurrently while another client edits, and counts the outcomes. */
    private static Map<String, Integer> run(ServiceProcess service, Samples samples, int inputs, int seed)
            throws Exception {
        AtomicBoolean ended = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Future<Integer> witness = threads.submit(() -> edit(service.address(), ended));
            List<Callable<Map<String, Integer>>> senders = new ArrayList<>();
            senders.add(() -> requests(service.address(), samples.requests(), inputs / 2, seed));
            for (Socket socket : samples.sockets()) {
                senders.add(() -> frames(service.address(), socket, samples, inputs / 6, seed));
            }
            senders.add(() -> BinaryFrames.send(service.address(), inputs / 6, seed));
            Map<String, Integer> all = new TreeMap<>();
            for (Future<Map<String, Integer>> result : threads.invokeAll(senders)) {
                result.get().forEach((outcome, count) -> all.merge(outcome, count, Integer::sum));
            }
            ended.set(true);
            assertThat(witness.get(60, TimeUnit.SECONDS)).as("edits of another client").isPositive();
            assertThat(service.process().isAlive()).isTrue();
            // To a client, the restart of its document is a clear response, too.
            assertThat(service.process().log().lines()).noneMatch(line -> line.contains("an unexpected error"));
            return all;
        } catch (ExecutionException e) {
            throw new AssertionError("the log of the service: " + service.process().log(), e.getCause());
        } finally {
            ended.set(true);
            threads.shutdownNow();
        }
    }

    private static int edit(String address, AtomicBoolean ended) throws Exception {
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address, Samples.TENANT),
                new InsecureTokenProvider(Samples.KEY, "Bo"))) {
            SharedDocument<SharedCounter> document = client.open("witness", TYPE).get(60, TimeUnit.SECONDS);
            int edits = 0;
            while (edits == 0 || !ended.get()) {
                document.edit(counter -> counter.increment(1));
                document.synced().get(20, TimeUnit.SECONDS);
                edits++;
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            return edits;
        }
    }

    private static HttpConnection.Response send(HttpConnection connection, Request request) throws IOException {
        String token = request.token().isEmpty() ? "" : "Authorization: Bearer " + request.token() + "\r\n";
        return connection.send(request.method(), request.target(), token, request.body());
    }

    private static Map<String, Integer> requests(String address, List<Request> valid, int count, int seed)
            throws Exception {
        Map<String, Integer> outcomes = new TreeMap<>();
        List<String> bodies = valid.stream().map(Request::body).toList();
        HttpConnection connection = new HttpConnection(address);
        for (int i = 0; i < count; i++) {
            Random random = new Random(1_000_003L * seed + i);
            Request request = changed(valid, new Mutations(random, bodies), random);
            if (connection.hasEnded()) {
                connection.close();
                connection = new HttpConnection(address);
            }
            HttpConnection.Response response;
            try {
                response = send(connection, request);
            } catch (IOException e) {
                throw new AssertionError("seed " + seed + ", request " + i + " got no response: " + request, e);
            }
            int status = response.status();
            boolean temporary = (status == 503 || status == 507) && !response.body().isEmpty();
            boolean clear = status < 500 && (status < 400 || !response.body().isEmpty()
                    || request.method().equals("HEAD"));
            assertThat(clear || temporary).as("seed %s, request %s: %s\n%s%s", seed, i, request, response.head(),
                    response.body()).isTrue();
            outcomes.merge("HTTP " + status, 1, Integer::sum);
        }
        connection.close();
        return outcomes;
    }

    private static Request changed(List<Request> valid, Mutations mutations, Random random) {
        Request request = mutations.any(valid);
        int part = random.nextInt(10);
        String method = part == 0 ? mutations.any(List.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"))
                : request.method();
        String target = part < 4 ? mutations.change(request.target()).replaceAll("[\\s\\p{Cntrl}]", "+")
                : request.target();
        if (method.equals("DELETE")) {
            // The sockets need their document.
            target = target.replace(Samples.DOCUMENT, "absent");
        }
        String token = part == 4 ? mutations.change(request.token()).replaceAll("\\p{Cntrl}", "") : request.token();
        String body = part > 4 || part == 0 ? mutations.change(request.body()) : request.body();
        return new Request(method, target.startsWith("/") ? target : "/" + target, token, body);
    }

    private static Map<String, Integer> frames(String address, Socket kind, Samples samples, int count, int seed)
            throws Exception {
        Map<String, Integer> outcomes = new TreeMap<>();
        List<String> others = samples.sockets().stream().flatMap(socket -> socket.frames().stream()).toList();
        for (int i = 0; i < count;) {
            try (FrameSocket socket = new FrameSocket(address, kind.target())) {
                kind.start().forEach(socket::send);
                String ready = socket.next(kind.ready(), frame -> frame.contains(kind.ready()));
                assertThat(ready).as("%s, closed: %s", kind.target(), socket.closed()).isNotNull();
                Matcher client = CLIENT.matcher(ready);
                String id = client.find() ? client.group(1) : "ada";
                String sent = "";
                int last = Math.min(count, i + FRAMES_PER_SOCKET);
                for (boolean open = true; open && i < last; i++) {
                    Random random = new Random(1_000_003L * seed + i);
                    Mutations mutations = new Mutations(random, others);
                    sent = mutations.change(mutations.any(kind.frames())).replace("ID", id);
                    socket.send(sent);
                    open = socket.settle();
                }
                String where = "seed " + seed + ", frame " + (i - 1) + " to " + kind.target() + ": " + sent;
                if (!kind.probe().isEmpty() && socket.closed() == null) {
                    socket.send(kind.probe());
                    socket.next(where, frame -> frame.contains(kind.answer()));
                }
                String closed = socket.closed();
                assertThat(closed == null || closed.matches("(?s)\\d{4} .+")).as("%s, closed: %s", where, closed)
                        .isTrue();
                outcomes.merge(kind.target().replaceFirst("\\?.*", "") + " "
                        + (closed == null ? "open" : closed.substring(0, 4)), 1, Integer::sum);
            }
        }
        return outcomes;
    }

    /** Collects garbage and returns the bytes of all objects. */
    private static long liveBytes(ServiceProcess service) throws Exception {
        String histogram = ProcessCommand.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(service.process().pid()), "GC.class_histogram").run();
        Matcher total = Pattern.compile("Total +\\d+ +(\\d+)").matcher(histogram);
        assertThat(total.find()).isTrue();
        return Long.parseLong(total.group(1));
    }
}
