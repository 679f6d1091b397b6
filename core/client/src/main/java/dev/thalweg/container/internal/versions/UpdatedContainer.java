package dev.thalweg.container.internal.versions;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a document in a read-only container without a connection, which can be brought up to date at the
 * cost of the new messages.
 */
/*
 * Three things show that the service still has the history that was read:
 * - The latest summary so far is still among its versions. An erasure and a new document with the same id end that.
 * - It has the last message. A restore from a backup ends that.
 * - It has the same comments after that summary. The replacement of a user changes these without any new message.
 */
public final class UpdatedContainer {
    /* After more new summaries than this, loading the latest one is faster than applying the messages. */
    private static final int MAX_VERSIONS = 4;
    private static final Failure OTHER_HISTORY = Failure.permanent(Connection.GONE, "the history has changed");

    private final DocumentService service;
    /* The operations after the summary that may contain a comment, in order. */
    private final List<SequencedMessage> comments = new ArrayList<>();
    private @Nullable ContainerRuntime container;
    private String summary = "";
    private long bytes;

    UpdatedContainer(DocumentService service) {
        this.service = service;
    }

    /** Notes a message that the container receives. */
    void receiving(SequencedMessage message) {
        bytes += MemoryEstimate.of(message);
        RawJson contents = message.contents();
        if (message.type() == MessageType.OP && contents != null && contents.text().contains("author")
                && (comments.isEmpty()
                        || comments.get(comments.size() - 1).sequenceNumber() < message.sequenceNumber())) {
            comments.add(message);
        }
    }

    /** Sets the container when it has been loaded. */
    UpdatedContainer of(ContainerRuntime loaded) {
        container = loaded;
        SummaryBase base = Objects.requireNonNull(loaded.history.base());
        summary = base.handle();
        bytes += MemoryEstimate.of(base.tree());
        return this;
    }

    /** Returns the container. Dispose of it when the state is no longer needed. */
    public ContainerRuntime container() {
        return Objects.requireNonNull(container);
    }

    /** Returns an estimate of its memory in bytes. It grows with each operation. */
    public long bytes() {
        return bytes;
    }

    /**
     * Applies all messages that the service has stored.
     *
     * @param outcome fails if a request fails, or if the service has another history than the one that was read. The
     *                document must be loaded again then
     */
    public void update(Outcome<Boolean> outcome) {
        findSummary(1, outcome);
    }

    private void findSummary(int count, Outcome<Boolean> outcome) {
        service.versions(count, Outcome.then(outcome, versions -> {
            for (SummaryVersion version : versions) {
                if (version.id().equals(summary)) {
                    SequencedMessage last = container().history.last();
                    int first = !comments.isEmpty() ? comments.get(0).sequenceNumber()
                            : last != null ? last.sequenceNumber() : container().sequenceNumber() + 1;
                    read(first - 1, 0, versions.get(0), outcome);
                    return;
                }
            }
            if (count < MAX_VERSIONS) {
                findSummary(MAX_VERSIONS, outcome);
            } else {
                outcome.failed(OTHER_HISTORY);
            }
        }));
    }

    /* `compared` is the number of comments up to `after`. */
    private void read(int after, int compared, SummaryVersion latest, Outcome<Boolean> outcome) {
        service.deltas(after, Integer.MAX_VALUE, Outcome.then(outcome, page -> {
            int position = after;
            int next = compared;
            for (SequencedMessage message : page) {
                if (message.sequenceNumber() != ++position || !process(message)) {
                    outcome.failed(OTHER_HISTORY);
                    return;
                }
                if (next < comments.size() && comments.get(next).sequenceNumber() == position
                        && !Objects.equals(comments.get(next++).contents(), message.contents())) {
                    outcome.failed(OTHER_HISTORY);
                    return;
                }
            }
            if (!page.isEmpty()) {
                read(position, next, latest, outcome);
            } else if (position != container().sequenceNumber() || container().disposed()) {
                outcome.failed(OTHER_HISTORY);
            } else {
                summary = latest.id();
                Integer covered = latest.sequenceNumber();
                comments.removeIf(comment -> covered != null && comment.sequenceNumber() <= covered);
                outcome.succeeded(true);
            }
        }));
    }

    /* Applies a new message. Returns false if a message does not belong to the history of the container. */
    private boolean process(SequencedMessage message) {
        ContainerRuntime state = container();
        if (message.sequenceNumber() > state.sequenceNumber()) {
            receiving(message);
            state.deltas.receiveChecked(message);
            return state.sequenceNumber() == message.sequenceNumber();
        }
        SequencedMessage last = state.history.last();
        return last == null || last.sequenceNumber() != message.sequenceNumber() || LogIdentity.same(last, message);
    }
}
