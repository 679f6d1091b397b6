package dev.thalweg.container.internal.connection;

import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.dds.Listener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.internal.CompressedSummary;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the history that a container has processed. After a restore of the service, or the deletion and
 * re-creation of a document, the same sequence numbers belong to other messages.
 */
/*
 * Histories never join again after they have parted, so it suffices to compare the last processed message. A container
 * that has processed none compares the summary that it began with.
 *
 * DeltaManager requests the missed messages from the last processed one on, and draws these conclusions:
 *
 * - The response begins with the same message: the history is the same.
 * - It begins with another message of this sequence number: the history has changed.
 * - It is empty, and the connection has delivered only earlier messages, such as the client's own join: the history is
 *   shorter.
 * - It is empty otherwise: the client asks again, because Routerlicious broadcasts messages before it records them. If
 *   neither four responses, the connection nor the latest summary reach its sequence number, the history is shorter.
 * - It begins later, because old messages were deleted: the client looks for the message in the latest summary. Without
 *   it, the client is outdated and loads the document again.
 *
 * In a summary, `telemetryDocumentId` and `createContainerTimestamp` of `.metadata` tell a restored document from
 * another one with the same id.
 *
 * Two cases are not checked, because opening would take additional requests: the next page of messages, or the first
 * one after the summary; and the first connection of a client that has processed no message, if no other client has
 * joined either. They matter only if a document is deleted and created again within one second, and no request of the
 * client fails.
 */
public final class LogIdentity {
    /**
     * For how long a response of the service vouches for the next request, in milliseconds. Without it, opening a
     * document and reading consecutive pages would take additional requests.
     */
    private static final double CONFIRMED_MILLIS = 1_000;

    private final Timers timers;
    private final DocumentMetadata metadata;
    private @Nullable SummaryBase base;
    private @Nullable SequencedMessage last;
    private double confirmedUntil;

    public LogIdentity(Timers timers, DocumentMetadata metadata) {
        this.timers = timers;
        this.metadata = metadata;
    }

    /** @param loaded the summary that the container was loaded from, or with which it has created the document */
    public void start(@Nullable SummaryBase loaded) {
        base = loaded;
        confirm();
    }

    public @Nullable SummaryBase base() {
        return base;
    }

    public void processed(SequencedMessage message) {
        last = message;
    }

    /** Returns the last processed message, or null if there was none. */
    public @Nullable SequencedMessage last() {
        return last;
    }

    /** Notes that the service has this history now. */
    void confirm() {
        confirmedUntil = timers.now() + CONFIRMED_MILLIS;
    }

    /** Notes that a connection or request has failed, after which the service may have another history. */
    public void doubt() {
        confirmedUntil = -1;
    }

    /** Returns whether the service had this history a moment ago. */
    boolean confirmed() {
        return timers.now() < confirmedUntil;
    }

    /**
     * Returns whether two messages with the same sequence number are the same. Like Fluid's client, it ignores their
     * contents, which services may store in another form than they broadcast.
     */
    public static boolean same(SequencedMessage one, SequencedMessage other) {
        return one.timestamp() == other.timestamp() && one.type() == other.type()
                && Objects.equals(one.clientId(), other.clientId())
                && one.referenceSequenceNumber() == other.referenceSequenceNumber()
                && one.minimumSequenceNumber() == other.minimumSequenceNumber();
    }

    /** Runs a task unless the document was deleted. Otherwise, or if that cannot be found out, the outcome fails. */
    public void ifSameDocument(DocumentService service, Outcome<?> outcome, Runnable task) {
        service.latestSummary(Outcome.<@Nullable StoredSummary>then(outcome, latest -> {
            try {
                if (latest != null && metadata.sameDocument(metadataOf(latest))) {
                    task.run();
                } else {
                    outcome.failed(Failure.permanent(Connection.GONE, "the document was deleted"));
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(422, "the latest summary cannot be read: " + e.getMessage()));
            }
        }));
    }

    /** Finds out whether the latest summary is the one that the container began with; false if that is unknown. */
    void isLatest(DocumentService service, Listener<Boolean> result) {
        SummaryBase began = base;
        if (began == null || began.handle().isEmpty()) {
            result.on(false);
            return;
        }
        service.versions(1, new Outcome<>() {
            @Override
            public void succeeded(List<SummaryVersion> latest) {
                result.on(!latest.isEmpty() && latest.get(0).id().equals(began.handle()));
            }

            @Override
            public void failed(Failure failure) {
                result.on(false);
            }
        });
    }

    /** Returns whether the latest summary proves that the service has the state with which the container began. */
    boolean beganWith(StoredSummary latest) throws ProtocolException {
        if (base != null && base.sequenceNumber() > 0) {
            return base.handle().equals(latest.handle());
        }
        return metadata.sameDocument(metadataOf(latest));
    }

    public static JsonObject metadataOf(StoredSummary summary) throws ProtocolException {
        return DocumentMetadata.read(CompressedSummary.expand(summary.tree()));
    }
}
