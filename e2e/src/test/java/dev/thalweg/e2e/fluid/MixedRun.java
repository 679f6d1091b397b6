package dev.thalweg.e2e.fluid;

import static org.awaitility.Awaitility.await;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One document in which clients of Thalweg and of Fluid edit a {@link RunSubject} at random.
 *
 * <p>Edits are concurrent because clients hold back incoming messages or are offline. Each step waits until its
 * messages are sequenced, and clients send no noops ({@link MixedRuns#NOOPS}), so the seed determines all sequence
 * numbers. Thalweg's client, Fluid's and the service each write a summary in between, which a reader of each kind and
 * sometimes a new editor load.
 *
 * <p>The reference is a client of Fluid that reads from the start and does nothing else. All clients must end like it.
 * If they do not and the edits are {@link RunSubject#repeatable}, Fluid's clients repeat the same steps alone, with
 * their own summaries. It is a defect of Fluid only if they then disagree or close, too, or if all clients that differ
 * descend from a summary of Fluid that misled Fluid's own reader.
 *
 * <p>If Fluid's process ends, all its clients count as closed. A summary that Thalweg postpones because of a cycle in a
 * tree is left out, also in the repetition, and the new clients load the previous one.
 *
 * <p>With other edits, all clients of Thalweg and all readers of Fluid must end like the reference, unless they descend
 * from a summary of Fluid that misled Fluid's own reader. Editors of Fluid that end differently have read the same log
 * as the reference, so that is a defect of Fluid.
 *
 * <p>Fluid forgets an obliterate when it discards removed text at one of its ends, so its result can depend on when the
 * minimum sequence number advances. In runs with obliterates, the reference and Fluid's readers of Thalweg's summaries
 * each have a twin for which it never does. Either the reader or its twin must end like Thalweg's.
 */
final class MixedRun<E> {
    /** Makes the subject of a run, which takes its edits from {@code random}. */
    interface Subjects<E> {
        RunSubject<E> create(int seed, RandomGenerator random);
    }

    /** What all runs share. The service writes summaries only on request. */
    record Setting(String url, DocumentStore store, ThalwegServer server, JvmPlatform machine, StockProcess stock) {}

    enum Verdict {
        EQUAL, FLUID_FAILS_ALONE, FLUID_DISAGREES, FLUID_FORGETS_OBLITERATE, DIVERGED
    }

    /** The end of a run. The report has its steps, its messages and the state of each client. */
    record Result(int seed, Verdict verdict, String reason, int edits, int reconnects, int summaries, String report) {}

    private enum Kind {
        THALWEG, FLUID, SERVICE
    }

    /* The only reason for which a run may go without a summary. */
    private static final String CYCLE = "concurrent moves have put nodes into each other";
    /* A turn can send nothing, but a client that has lost its connection would edit forever. */
    private static final int MAX_SILENT_TURNS = 100;

    private final Setting setting;
    private final StockClient stock;
    private final int seed;
    private final SplittableRandom random;
    private final Subjects<E> subjects;
    private final RunSubject<E> subject;
    /* Whether Fluid's clients repeat a run alone. Thalweg's only client then is the observer, for its log. */
    private final boolean alone;
    private final int stepLimit;
    /* The steps whose summary Thalweg has postponed. */
    private final Set<Integer> postponed;
    /* The numbers of edits after which the service has deferred an undo, so that its author has caught up. */
    private final Set<Integer> deferred;
    private final List<Client> clients = new ArrayList<>();
    private final List<Client> editors = new ArrayList<>();
    private final Map<String, Client> byClientId = new HashMap<>();
    private final StringBuilder report = new StringBuilder();
    private final Client reference;
    private final Client ownReader;
    private final JavaMember<E> observer;
    /* Fluid's reader of the summary that Fluid has written. */
    private @Nullable Client summaryReader;
    private String id = "";
    private int summarized;
    /* The sequence number at which the reference and the observer were last compared. */
    private int compared;
    private boolean readersDiffered;
    private int steps;
    private int edits;
    private int reconnects;
    private int summaries;
    /* The client of the current step, which is to blame if the step fails. */
    private @Nullable Client acting;

    /* Ends the steps where the readers first differ, because later edits could hide that. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final class Client {
        final String name;
        final Kind kind;
        final boolean writes;
        final RunMember<E> member;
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
            member = kind == Kind.FLUID
                    ? new StockMember<>(stock, seed + (alone ? " alone " : " ") + name, subject, writes)
                    : new JavaMember<>(setting.machine(), setting.url(), subject, writes);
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

    MixedRun(Setting setting, Subjects<E> subjects, int seed) {
        this(setting, subjects, seed, false, Integer.MAX_VALUE, new HashSet<>(), ConcurrentHashMap.newKeySet());
    }

    private MixedRun(Setting setting, Subjects<E> subjects, int seed, boolean alone, int stepLimit,
            Set<Integer> postponed, Set<Integer> deferred) {
        this.setting = setting;
        stock = setting.stock().client();
        this.subjects = subjects;
        this.seed = seed;
        this.alone = alone;
        this.stepLimit = stepLimit;
        this.postponed = postponed;
        this.deferred = deferred;
        random = new SplittableRandom(seed);
        subject = subjects.create(seed, random);
        reference = new Client(Kind.FLUID, false);
        ownReader = new Client(Kind.THALWEG, false);
        observer = (JavaMember<E>) ownReader.member;
    }

    /** Plays beside other runs. There is no result if Fluid's process ends, because any of them can be the cause. */
    Optional<Result> playWithOthers() {
        String interruption = playSteps();
        try {
            return stock.ended() ? Optional.empty()
                    : Optional.of(verdict(interruption)).filter(result -> !stock.ended());
        } finally {
            dispose();
        }
    }

    /** Plays as the only run that uses Fluid's process. */
    Result play() {
        String interruption = playSteps();
        try {
            return verdict(interruption);
        } finally {
            dispose();
        }
    }

    private Result verdict(@Nullable String interruption) {
        return subject.repeatable() ? judgeByRepetition(interruption) : judge(interruption);
    }

    private void dispose() {
        clients.forEach(client -> client.member.dispose());
    }

    /* Returns the failure that has interrupted the steps, if any. */
    private @Nullable String playSteps() {
        report.append("seed ").append(seed).append(", ").append(subject.settings()).append('\n');
        String interruption = null;
        try {
            steps();
        } catch (Stop e) {
            report.append("stopped after ").append(steps).append(" steps\n");
        } catch (RuntimeException | AssertionError e) {
            interruption = firstLine(e);
            if (acting != null) {
                acting.failure = interruption;
            }
            report.append("interrupted: ").append(interruption).append('\n');
        }
        finish();
        return interruption;
    }

    private void steps() {
        Kind first = anyKind();
        Client creator = new Client(actual(first), true);
        note(creator, "creates the document");
        id = creator.member.create();
        load(reference);
        load(ownReader);
        loadTwin(reference);
        editors.add(creator);
        resume(creator);
        join(first == Kind.FLUID ? Kind.THALWEG : Kind.FLUID);
        join(anyKind());
        List<Kind> writers = new ArrayList<>(List.of(Kind.values()));
        Collections.shuffle(writers, new Random(random.nextLong()));
        for (Kind writer : writers) {
            editAtRandom();
            nextStep();
            summarize(actual(writer));
        }
        editAtRandom();
    }

    private void editAtRandom() {
        for (int i = 0; i < subject.stepsBetweenSummaries(); i++) {
            nextStep();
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
                acting = null;
                observer.awaitLog(() -> has(1, 0, MessageType.LEAVE, editor));
            }
        }
    }

    private void nextStep() {
        if (steps == stepLimit) {
            throw new Stop();
        }
        int head = head();
        if (subject.repeatable() && !alone && head > compared) {
            compared = head;
            acting = reference;
            JsonValue expected = reference.member.state(head);
            acting = ownReader;
            if (!observer.state(head).equals(expected)) {
                readersDiffered = true;
                throw new Stop();
            }
        }
        steps++;
    }

    /* Returns whether the edits have sent something. */
    private boolean edit(Client editor) {
        List<E> turn = subject.next(catchUp(editor));
        note(editor, subject.toJson(turn).toJson());
        int before = head();
        edits += turn.size();
        int count = edits;
        if (editor.member instanceof JavaMember<E> member) {
            member.whenDeferred = () -> deferred.add(count);
        }
        int messages = editor.member.edit(turn);
        if (!editor.offline) {
            // The client of a deferred batch leaves, and sends it again on a new connection.
            acting = null;
            observer.awaitLog(() -> deferred.contains(count) && !alone ? has(1, before, MessageType.LEAVE, editor)
                    : has(messages, before, MessageType.OP, editor));
            if (deferred.contains(count)) {
                resume(editor);
            }
        }
        return messages > 0;
    }

    private JsonValue catchUp(Client client) {
        acting = client;
        return client.member.state(client.held || client.offline ? 0 : head());
    }

    private boolean has(int count, int after, MessageType type, Client sender) {
        return observer.log.stream().filter(message -> message.sequenceNumber() > after && message.type() == type
                && message.toString().contains(sender.clientId)).count() >= count;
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
        Client editor = new Client(actual(kind), true);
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
        if (subject.obliterates()) {
            Client twin = new Client(Kind.FLUID, false);
            load(twin);
            catchUp(twin);
            ((StockMember<E>) twin.member).keepRemoved();
            reader.twin = twin;
        }
    }

    private void summarize(Kind writer) {
        // Each summary has a new operation.
        Client editor = editors.get(random.nextInt(editors.size()));
        if (editor.offline) {
            resume(editor);
        }
        for (int attempt = 1; !edit(editor); attempt++) {
            if (attempt == MAX_SILENT_TURNS) {
                throw new AssertionError("the editor has sent nothing in " + attempt + " turns");
            }
        }
        report.append(head()).append(' ').append(writer).append(" writes a summary\n");
        boolean written = false;
        if (!postponed.contains(steps)) {
            int before = head();
            written = writeSummary(writer);
            // Otherwise the leave of the summarizing client would be sequenced somewhere among the next steps.
            observer.awaitLog(1, message -> message.sequenceNumber() > before && message.type() == MessageType.LEAVE);
        }
        if (written) {
            summaries++;
        } else {
            postponed.add(steps);
            report.append("the summary is postponed\n");
        }
        Client reader = new Client(Kind.FLUID, false);
        if (writer == Kind.FLUID && written) {
            summaryReader = reader;
        }
        load(reader);
        if (writer != Kind.FLUID) {
            loadTwin(reader);
        }
        if (!alone) {
            load(new Client(Kind.THALWEG, false));
        }
        if (random.nextBoolean()) {
            join(anyKind());
        }
    }

    /* Returns false if Thalweg postpones it. */
    private boolean writeSummary(Kind writer) {
        if (writer == Kind.SERVICE) {
            SummaryResult result = ServerAccess.run(setting.server(), key(), OpenDocument::summarize).join();
            if (result instanceof SummaryResult.Postponed refused && refused.reason().contains(CYCLE)) {
                return false;
            } else if (!(result instanceof SummaryResult.Written)) {
                throw new AssertionError("the service wrote no summary: " + result);
            }
        } else {
            try {
                (writer == Kind.FLUID ? reference.member : observer).summarize(id);
            } catch (RuntimeException | AssertionError e) {
                if (e.toString().contains(CYCLE)) {
                    return false;
                }
                throw e;
            }
        }
        int previous = summarized;
        summarized = await().atMost(MixedContract.PATIENCE).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> Objects.requireNonNull(Version.latest(setting.store(), key())).sequenceNumber(),
                        latest -> latest > previous);
        return true;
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

    private void attempt(Client client, Runnable work) {
        try {
            if (client.failure == null) {
                work.run();
            }
        } catch (RuntimeException | AssertionError e) {
            client.failure = firstLine(e);
        }
    }

    private static String firstLine(Throwable failure) {
        return failure.toString().lines().findFirst().orElse("").replaceFirst("^.*\\}: java.lang.AssertionError: ", "");
    }

    private Result judgeByRepetition(@Nullable String interruption) {
        List<Client> different = clients.stream().filter(client -> !alone || client != ownReader)
                .filter(client -> client.failure != null || !client.agrees()).toList();
        String symptom = different.stream().map(client -> client.failure).filter(Objects::nonNull).findFirst()
                .orElse(different.stream().map(client -> client.name).toList() + " differ after " + steps + " steps");
        if (alone) {
            return result(different.isEmpty() ? Verdict.EQUAL : Verdict.FLUID_DISAGREES, symptom);
        }
        if (different.isEmpty() && !readersDiffered) {
            return interruption == null ? result(Verdict.EQUAL, "") : result(Verdict.DIVERGED, interruption);
        }
        if (!readersDiffered && different.stream().allMatch(Client::misled)) {
            return result(Verdict.FLUID_DISAGREES, symptom + " after loading a summary of Fluid");
        }
        Result repeated = new MixedRun<>(setting, subjects, seed, true, steps, postponed, deferred).play();
        report.append("\nFluid's clients alone:\n").append(repeated.report());
        boolean ownAgree = clients.stream().allMatch(client -> client.kind == Kind.FLUID || client.misled()
                || Objects.equals(client.end, ownReader.end));
        return repeated.verdict() == Verdict.EQUAL || !ownAgree ? result(Verdict.DIVERGED, symptom)
                : result(Verdict.FLUID_FAILS_ALONE, symptom + "; alone: " + repeated.reason());
    }

    private Result judge(@Nullable String interruption) {
        List<Client> different = clients.stream().filter(client -> !client.agrees()).toList();
        String names = different.stream().map(client -> client.name).toList().toString();
        if (stock.ended()) {
            return result(Verdict.DIVERGED, "Fluid's process ended");
        }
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
        return new Result(seed, verdict, reason, edits, reconnects, summaries, report.toString());
    }

    private void note(Client client, String step) {
        acting = client;
        report.append(id.isEmpty() ? 0 : head()).append(' ').append(client.name).append(' ').append(step).append('\n');
    }

    private Kind actual(Kind kind) {
        return alone ? Kind.FLUID : kind;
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
