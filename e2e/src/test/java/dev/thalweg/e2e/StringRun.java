package dev.thalweg.e2e;

import static dev.thalweg.dds.string.WriteOption.ANNOTATE_ADJUST;
import static dev.thalweg.dds.string.WriteOption.INTERVAL_STICKINESS;
import static dev.thalweg.dds.string.WriteOption.OBLITERATE;
import static dev.thalweg.dds.string.WriteOption.SIDED_OBLITERATE;
import static dev.thalweg.dds.string.WriteOption.SNAPSHOT_V1;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.retention.ServiceSummaries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One document in which clients of Thalweg and of Fluid edit a SharedString at random.
 *
 * <p>Edits are concurrent because clients hold back incoming messages or are offline. Each step waits until its
 * operations are sequenced, so the seed determines their order. Thalweg's client, Fluid's and the service each write a
 * summary in between, which a reader of each kind and sometimes a new editor load.
 *
 * <p>The reference is a client of Fluid that reads from the start and does nothing else. All clients of Thalweg and
 * all readers of Fluid must end like it, unless they descend from a summary of Fluid that misled Fluid's own reader.
 * Editors of Fluid that end differently have read the same log as the reference, so that is a defect of Fluid.
 *
 * <p>Fluid forgets an obliterate when it discards removed text at one of its ends, so its result can depend on when the
 * minimum sequence number advances. In runs with obliterates, the reference and Fluid's readers of Thalweg's summaries
 * each have a twin for which it never does. Either the reader or its twin must end like Thalweg's.
 */
final class StringRun {
    /** What all runs share. The service writes a summary for each operation that {@code summaries} is told of. */
    record Setting(String url, DocumentStore store, ServiceSummaries summaries, JvmPlatform machine,
            StockClient stock) {}

    enum Verdict {
        EQUAL, FLUID_DISAGREES, FLUID_FORGETS_OBLITERATE, DIVERGED
    }

    /** The end of a run. The report has its steps, its messages and the state of each client. */
    record Result(int seed, Verdict verdict, String reason, int edits, int reconnects, int summaries, String report) {}

    private enum Kind {
        THALWEG, FLUID, SERVICE
    }

    private static final int STEPS_BETWEEN_SUMMARIES = 20;
    private static final List<List<WriteOption>> OPTIONS = List.of(List.of(), List.of(), List.of(),
            List.of(SNAPSHOT_V1, ANNOTATE_ADJUST), List.of(INTERVAL_STICKINESS, ANNOTATE_ADJUST), List.of(OBLITERATE),
            List.of(OBLITERATE, SNAPSHOT_V1), List.of(OBLITERATE, SIDED_OBLITERATE, ANNOTATE_ADJUST));

    private final Setting setting;
    private final int seed;
    private final SplittableRandom random;
    private final List<WriteOption> options;
    private final StringTurns turns;
    private final List<Client> clients = new ArrayList<>();
    private final List<Client> editors = new ArrayList<>();
    private final Map<String, Client> byClientId = new HashMap<>();
    private final StringBuilder report = new StringBuilder();
    private final Client reference;
    private final Client ownReader;
    private final JavaStringMember observer;
    /* Fluid's reader of the summary that Fluid has written. */
    private @Nullable Client summaryReader;
    private String id = "";
    private int summarized;
    private int edits;
    private int reconnects;
    private int summaries;
    /* The client of the current step, which is to blame if the step fails. */
    private @Nullable Client acting;

    private final class Client {
        final String name;
        final Kind kind;
        final boolean writes;
        final StringMember member;
        /* The reader of Fluid's summary, if this client was loaded after that was written. */
        @Nullable
        Client descent;
        @Nullable
        Client twin;
        String clientId = "";
        boolean held;
        boolean offline;
        @Nullable
        JsonValue end;
        @Nullable
        String failure;

        Client(Kind kind, boolean writes) {
            this.kind = kind;
            this.writes = writes;
            name = kind + (writes ? " editor " : " reader ") + clients.size();
            member = kind == Kind.FLUID ? new StockStringMember(setting.stock(), seed + " " + name, options, writes)
                    : new JavaStringMember(setting.machine(), setting.url(), options, writes);
            clients.add(this);
        }

        boolean agrees() {
            // A client that has closed has no end.
            return Objects.equals(end, reference.end);
        }

        boolean forgot() {
            return twin != null && !agrees() && twin.agrees();
        }

        boolean misled() {
            return descent != null && !descent.agrees();
        }
    }

    StringRun(Setting setting, int seed) {
        this.setting = setting;
        this.seed = seed;
        random = new SplittableRandom(seed);
        options = OPTIONS.get(Math.floorMod(seed, OPTIONS.size()));
        turns = new StringTurns(random, options);
        reference = new Client(Kind.FLUID, false);
        ownReader = new Client(Kind.THALWEG, false);
        observer = (JavaStringMember) ownReader.member;
    }

    Result play() {
        report.append("seed ").append(seed).append(", options ").append(options).append('\n');
        String interruption = null;
        try {
            steps();
        } catch (RuntimeException | AssertionError e) {
            interruption = firstLine(e);
            if (acting != null) {
                acting.failure = interruption;
            }
            report.append("interrupted: ").append(interruption).append('\n');
        }
        try {
            finish();
            return judge(interruption);
        } finally {
            clients.forEach(client -> client.member.dispose());
        }
    }

    private void steps() {
        Client creator = new Client(anyKind(), true);
        note(creator, "creates the document");
        id = creator.member.create("abcdefghijkl");
        load(reference);
        load(ownReader);
        loadTwin(reference);
        editors.add(creator);
        resume(creator);
        join(creator.kind == Kind.FLUID ? Kind.THALWEG : Kind.FLUID);
        join(anyKind());
        List<Kind> writers = new ArrayList<>(List.of(Kind.values()));
        Collections.shuffle(writers, new Random(random.nextLong()));
        for (Kind writer : writers) {
            editAtRandom();
            summarize(writer);
        }
        editAtRandom();
    }

    private void editAtRandom() {
        for (int i = 0; i < STEPS_BETWEEN_SUMMARIES; i++) {
            Client editor = editors.get(random.nextInt(editors.size()));
            int what = random.nextInt(100);
            if (what < 62) {
                edit(editor);
            } else if (editor.offline || (editor.held && what < 90)) {
                resume(editor);
            } else if (what < 90) {
                catchUp(editor);
                note(editor, "holds back incoming messages");
                editor.member.hold();
                editor.held = true;
            } else {
                catchUp(editor);
                note(editor, "disconnects");
                editor.member.disconnect();
                editor.offline = true;
                awaitMessage(0, MessageType.LEAVE, editor);
            }
        }
    }

    private void edit(Client editor) {
        List<StringTurns.Edit> turn = turns.next(catchUp(editor));
        note(editor, StringTurns.toJson(turn).toJson());
        int before = head();
        editor.member.edit(turn);
        edits += turn.size();
        if (!editor.offline) {
            awaitMessage(before, MessageType.OP, editor);
        }
    }

    private JsonObject catchUp(Client client) {
        acting = client;
        return client.member.state(client.held || client.offline ? 0 : head());
    }

    private void awaitMessage(int after, MessageType type, Client sender) {
        acting = null;
        observer.until(() -> observer.log.stream().anyMatch(message -> message.sequenceNumber() > after
                && message.type() == type && message.toString().contains(sender.clientId)));
    }

    private void resume(Client editor) {
        note(editor, editor.offline ? "reconnects" : "receives messages");
        reconnects += editor.offline ? 1 : 0;
        editor.held = false;
        editor.offline = false;
        editor.clientId = editor.member.resume();
        byClientId.put(editor.clientId, editor);
    }

    private void join(Kind kind) {
        Client editor = new Client(kind, true);
        load(editor);
        editors.add(editor);
        resume(editor);
    }

    private void load(Client client) {
        note(client, "loads the summary at " + summarized);
        client.descent = summaryReader;
        client.member.open(id, summarized);
    }

    private void loadTwin(Client reader) {
        if (options.contains(OBLITERATE)) {
            Client twin = new Client(Kind.FLUID, false);
            load(twin);
            catchUp(twin);
            ((StockStringMember) twin.member).keepRemoved();
            reader.twin = twin;
        }
    }

    private void summarize(Kind writer) {
        // The service writes no summary without a new operation.
        Client editor = editors.get(random.nextInt(editors.size()));
        if (editor.offline) {
            resume(editor);
        }
        edit(editor);
        int before = head();
        report.append(before).append(' ').append(writer).append(" writes a summary\n");
        if (writer == Kind.SERVICE) {
            setting.summaries().sequenced(key(), before);
        } else {
            (writer == Kind.FLUID ? reference.member : observer).summarize(id);
        }
        int previous = summarized;
        summarized = await().atMost(MixedContract.PATIENCE).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> Objects.requireNonNull(Version.latest(setting.store(), key())).sequenceNumber(),
                        latest -> latest > previous);
        summaries++;
        Client reader = new Client(Kind.FLUID, false);
        if (writer == Kind.FLUID) {
            summaryReader = reader;
        }
        load(reader);
        if (writer != Kind.FLUID) {
            loadTwin(reader);
        }
        load(new Client(Kind.THALWEG, false));
        if (random.nextBoolean()) {
            join(anyKind());
        }
    }

    private void finish() {
        for (Client editor : editors) {
            attempt(editor, () -> resume(editor));
        }
        int head = head();
        for (Client client : clients) {
            attempt(client, () -> client.end = client.member.state(head));
        }
        for (SequencedMessage message : observer.log) {
            Client sender = byClientId.get(message.clientId());
            report.append(message.sequenceNumber()).append(' ').append(message.type()).append(" reference ")
                    .append(message.referenceSequenceNumber()).append(" minimum ")
                    .append(message.minimumSequenceNumber());
            if (sender != null) {
                report.append(' ').append(sender.name).append(' ').append(message.clientId()).append(' ')
                        .append(message.contents());
            }
            report.append('\n');
        }
        for (Client client : clients) {
            report.append(client.agrees() ? "same " : "DIFFERENT ").append(client.name).append(": ")
                    .append(client.failure == null ? client.end : client.failure).append('\n');
        }
    }

    private static void attempt(Client client, Runnable work) {
        try {
            if (client.failure == null) {
                work.run();
            }
        } catch (RuntimeException | AssertionError e) {
            client.failure = firstLine(e);
        }
    }

    private static String firstLine(Throwable failure) {
        return failure.toString().lines().findFirst().orElse("");
    }

    private Result judge(@Nullable String interruption) {
        List<Client> different = clients.stream().filter(client -> !client.agrees()).toList();
        String names = different.stream().map(client -> client.name).toList().toString();
        if (reference.twin != null && !reference.twin.agrees()) {
            boolean explained = ownReader.agrees() || Objects.equals(ownReader.end, reference.twin.end);
            return result(explained ? Verdict.FLUID_FORGETS_OBLITERATE : Verdict.DIVERGED, names);
        }
        if (different.stream().anyMatch(
                client -> !client.misled() && !client.forgot() && !(client.kind == Kind.FLUID && client.writes))) {
            return result(Verdict.DIVERGED, names);
        }
        if (reference.failure != null) {
            int last = reference.member.sequenceNumber();
            Client sender = observer.log.stream().filter(message -> message.sequenceNumber() == last).findFirst()
                    .map(message -> byClientId.get(message.clientId())).orElse(null);
            boolean byFluid = sender != null && (sender.kind == Kind.FLUID || sender.misled());
            return result(byFluid ? Verdict.FLUID_DISAGREES : Verdict.DIVERGED,
                    "an operation of " + (sender == null ? "nobody" : sender.name) + " closes the reference");
        }
        if (!different.isEmpty()) {
            boolean forgot = different.stream().anyMatch(Client::forgot);
            return result(forgot ? Verdict.FLUID_FORGETS_OBLITERATE : Verdict.FLUID_DISAGREES, names);
        }
        return interruption == null ? result(Verdict.EQUAL, "") : result(Verdict.DIVERGED, interruption);
    }

    private Result result(Verdict verdict, String reason) {
        return new Result(seed, verdict, options + " " + reason, edits, reconnects, summaries, report.toString());
    }

    private void note(Client client, String step) {
        acting = client;
        report.append(id.isEmpty() ? 0 : head()).append(' ').append(client.name).append(' ').append(step).append('\n');
    }

    private Kind anyKind() {
        return random.nextBoolean() ? Kind.THALWEG : Kind.FLUID;
    }

    private DocumentKey key() {
        return new DocumentKey(ServiceEndpoint.DEVELOPMENT_TENANT, id);
    }

    private int head() {
        try {
            return Objects.requireNonNull(setting.store().header(key())).headSequenceNumber();
        } catch (StoreException e) {
            throw new AssertionError(e);
        }
    }
}
