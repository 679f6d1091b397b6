package dev.thalweg.jvm.internal.projection;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.history.internal.HistorySource;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.internal.client.ClientSettings;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.jvm.internal.client.KeptStates;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.ChangeRecorder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of a projection with an {@link EditFollower}. It blocks the thread of that call. */
/*
 * The service would load the whole document for each request for changes. So the log is applied to a replica here, which
 * is kept between calls if it is large, or if some of its edits have not been delivered.
 */
public final class EditReplay {
    private static final System.Logger LOG = SafeLog.of(Projection.class);
    private static final ContainerSchema NO_SCHEMA = ContainerSchema.builder().build();
    private static final int GONE = 410;
    /* After more new summaries than this, a kept replica is loaded again. */
    private static final int MAX_VERSIONS = 4;

    /** A replica, and what shows that the service still has its history. */
    private static final class Followed {
        final ContainerReplica replica;
        /* A projection that is started again under its name may have other handlers. */
        final EditFollower follower;
        final EditFollower.Document document;
        final double created;
        /* The messages after the summary that may name a user. The replacement of a user changes them. */
        final List<SequencedMessage> naming;
        SummaryVersion summary;
        /* The point after which edits have not been delivered completely, or -1 if all have. */
        int undelivered = -1;

        Followed(ContainerReplica replica, EditFollower follower, EditFollower.Document document, double created,
                List<SequencedMessage> naming, SummaryVersion summary) {
            this.follower = follower;
            this.replica = replica;
            this.document = document;
            this.created = created;
            this.naming = naming;
            this.summary = summary;
        }

        boolean continues(int from, int to) {
            return undelivered < 0 ? replica.sequenceNumber() <= from
                    : undelivered == from && replica.sequenceNumber() <= to;
        }
    }

    private interface Visitor {
        /** Returns whether the next message is wanted. */
        boolean visit(SequencedMessage message) throws ProtocolException;
    }

    private final ClientThread platform;
    private final ClientSettings settings;
    private final KeptStates states;
    private final KeptStates.Key key;
    private final EditFollower follower;
    private final Instant since;
    private final DocumentService service;

    public EditReplay(ClientThread platform, ClientSettings settings, KeptStates states, String projection,
            EditFollower follower, String documentId, Instant firstStart) {
        this.platform = platform;
        this.settings = settings;
        this.states = states;
        this.follower = follower;
        since = follower.since(firstStart);
        key = new KeptStates.Key(settings.endpoint(), documentId, NO_SCHEMA, projection);
        service = platform.runAndWait(
                () -> settings.services(platform.strict(), settings.endpoint()).service().open(documentId));
    }

    /**
     * Passes on the edits between two points, and returns whether all have been delivered.
     *
     * @param created of the document, in milliseconds since 1970
     */
    public boolean follow(double created, int from, int to, EditFollower.Portion portion) throws Exception {
        Followed followed = platform.<@Nullable Object>runAndWait(() -> states.remove(key)) instanceof Followed kept
                && kept.follower.equals(follower) && kept.created == created && kept.continues(from, to)
                && hasSameHistory(kept) ? kept
                        : start(created, from == 0 ? Math.min(to, pointBeforeSince(created)) : from, to);
        if (followed == null) {
            return true;
        }
        int start = followed.replica.sequenceNumber();
        read(start, to, message -> apply(followed, message));
        followed.document.prepare(() -> firstState(created, start));
        boolean complete = false;
        try {
            complete = followed.document.deliver(portion);
            return complete;
        } finally {
            followed.undelivered = complete ? -1 : from;
            long bytes = Math.max(followed.replica.bytes(), complete ? 0 : KeptStates.MIN_BYTES);
            platform.execute(() -> states.keep(key, followed, followed.replica.container(), bytes));
        }
    }

    /* Returns null if there is nothing to pass on. */
    private @Nullable Followed start(double created, int from, int to) throws Exception {
        try {
            return read(from, to, message -> !mayConcern(message)) ? null : load(created, from, false);
        } catch (ServiceException e) {
            int oldest = e.failure().code() == GONE ? oldest() : 0;
            if (oldest <= from) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "The projection " + key.projection() + " has missed the points " + from
                    + " to " + oldest + " of the document " + key.documentId() + ", because they have been deleted");
            return load(created, oldest, true);
        }
    }

    private boolean mayConcern(SequencedMessage message) {
        RawJson contents = message.contents();
        return message.type() == MessageType.OP && contents != null
                && (isPacked(contents) || follower.mayConcern(contents.text()));
    }

    private static boolean isPacked(RawJson contents) {
        return contents.text().contains("packedContents") || contents.text().contains("chunkedOp");
    }

    private static boolean mayNameUser(SequencedMessage message) {
        RawJson contents = message.contents();
        return message.type() == MessageType.JOIN
                || contents != null && (isPacked(contents) || contents.text().contains("author"));
    }

    private Followed load(double created, int point, boolean gap) throws Exception {
        // It is read first, so that any later change of the history is noticed.
        SummaryVersion latest = versions(1).getFirst();
        List<SequencedMessage> naming = new ArrayList<>();
        ContainerReplica replica = replicaAt(point, naming);
        if (point < oldest()) {
            // The point is a named version, but the messages after it are gone.
            throw gone(point);
        }
        EditFollower.Source source = new EditFollower.Source(settings.tenantId(), settings.addedTenant(),
                key.documentId(), Instant.ofEpochMilli((long) created));
        Instant missed = !gap ? Instant.MAX : since.isAfter(source.created()) ? since : source.created();
        return new Followed(replica, follower, follower.start(source, replica.container(), point, missed), created,
                naming, latest);
    }

    private ContainerReplica replicaAt(int point, List<SequencedMessage> naming) throws Exception {
        String commit = history(HistoryRequest.POINT, "sequenceNumber", point).string("summary");
        StoredSummary summary = this.<@Nullable StoredSummary>ask(outcome -> service.summary(commit, outcome));
        if (summary == null) {
            throw gone(point);
        }
        ContainerReplica replica = ContainerReplica.load(settings.types(), key.documentId(), summary);
        read(replica.sequenceNumber(), point, message -> {
            var _ = replica.apply(message);
            if (mayNameUser(message)) {
                naming.add(message);
            }
            return true;
        });
        return replica;
    }

    private boolean apply(Followed followed, SequencedMessage message) throws ProtocolException {
        Container container = followed.replica.container();
        Quorum.Member member = container.quorum().member(String.valueOf(message.clientId()));
        List<Change> changes = ChangeRecorder.apply(followed.replica, message).changes();
        if (container.disposed()) {
            throw new ProtocolException("the message " + message.sequenceNumber() + " closes every client");
        }
        if (mayNameUser(message)) {
            followed.naming.add(message);
        }
        if (!changes.isEmpty()) {
            Instant time = Instant.ofEpochMilli((long) message.timestamp());
            Author user = Author.read(Authors.user(member == null ? JsonObject.EMPTY : member.client().user()));
            boolean restores = member != null && HistorySource.RESTORE.equals(member.client().type());
            followed.document.edited(new StoredEdit(message.sequenceNumber(), time, user, changes),
                    !restores && !time.isBefore(since));
        }
        return true;
    }

    /* An erasure replaces the summaries. The replacement of a user changes them, or later messages. */
    private boolean hasSameHistory(Followed kept) throws Exception {
        List<SummaryVersion> versions = versions(1);
        // A longer list lacks the latest summary if that has no edits.
        if (versions.isEmpty() || !versions.getFirst().id().equals(kept.summary.id())) {
            versions = versions(MAX_VERSIONS);
        }
        if (versions.stream().noneMatch(version -> version.id().equals(kept.summary.id()))) {
            return false;
        }
        int first = kept.naming.isEmpty() ? kept.replica.sequenceNumber() : kept.naming.getFirst().sequenceNumber() - 1;
        if (first < oldest()) {
            return false;
        }
        List<SequencedMessage> stored = new ArrayList<>();
        read(first, kept.replica.sequenceNumber(), message -> !mayNameUser(message) || stored.add(message));
        boolean same = stored.equals(kept.naming);
        kept.summary = versions.getFirst();
        Integer covered = kept.summary.sequenceNumber();
        kept.naming.removeIf(message -> covered != null && message.sequenceNumber() <= covered);
        return same;
    }

    private Container firstState(double created, int start) throws Exception {
        int oldest = oldest();
        if (oldest > start) {
            // After an erasure during this call, the oldest state has the edits of the call.
            throw gone(start);
        }
        return replicaAt(Math.max(oldest, pointBeforeSince(created)), new ArrayList<>()).container();
    }

    /* Returns the last point before the edits that count, or 0 if that has been deleted. */
    private int pointBeforeSince(double created) throws Exception {
        if (!since.isAfter(Instant.ofEpochMilli((long) created))) {
            return 0;
        }
        try {
            return HistoryJson.point(history(HistoryRequest.POINT, "time", since.toEpochMilli() - 1.0),
                    "sequenceNumber");
        } catch (ServiceException e) {
            if (e.failure().code() == GONE || e.failure().code() == 400) {
                return 0;
            }
            throw e;
        }
    }

    /* Visits the messages after a point, and returns whether all were wanted. */
    private boolean read(int after, int last, Visitor visitor) throws Exception {
        for (int at = after; at < last;) {
            int from = at;
            List<SequencedMessage> page = ask(outcome -> service.deltas(from, last + 1, outcome));
            if (page.isEmpty()) {
                throw gone(at);
            }
            for (SequencedMessage message : page) {
                if (message.sequenceNumber() != ++at) {
                    throw gone(at - 1);
                }
                if (!visitor.visit(message)) {
                    return false;
                }
            }
        }
        return true;
    }

    private ServiceException gone(int point) {
        return new ServiceException(Failure.permanent(GONE,
                "the history of document " + key.documentId() + " at the point " + point + " has been deleted"));
    }

    private int oldest() throws Exception {
        // The page before the first point has no periods, so the service does not read the log for it.
        return HistoryJson.point(history(HistoryRequest.PERIODS, "before", 0), "oldest");
    }

    private List<SummaryVersion> versions(int count) throws Exception {
        return ask(outcome -> service.versions(count, outcome));
    }

    private JsonObject history(HistoryRequest request, String argument, double value) throws Exception {
        return ask(outcome -> HistoryService.request(service, request, JsonObject.of(argument, JsonValue.of(value)),
                outcome));
    }

    private <R extends @Nullable Object> R ask(Consumer<Outcome<R>> question) throws Exception {
        try {
            return platform.<R>ask(question).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ServiceException failure ? failure : e;
        }
    }
}
