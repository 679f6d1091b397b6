package dev.thalweg.container.internal;

import dev.thalweg.container.internal.connection.LogIdentity;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CompressedSummary;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Replaces the messages of a {@link StoredCopy} by a summary. */
public final class StoredSummaries {
    private StoredSummaries() {}

    /** Returns whether no batch of a copy needs a state before a sequence number. */
    public static boolean canStartAt(StoredCopy copy, int sequenceNumber) {
        return copy.batches.isEmpty() || copy.batches.get(0).at >= sequenceNumber;
    }

    /**
     * Summarizes the sequenced state of a container.
     *
     * @param base an earlier state, from which unchanged parts are taken
     * @return false if the program does not support a part that has changed since, or a structure cannot be
     *         summarized now
     */
    public static boolean summarize(ContainerRuntime container, StoredCopy copy, SummaryBase base) {
        SequencedMessage last = container.history.last();
        if (last != null && (container.writer.refusal(base) != null
                || container.stores.prepareSummary(base.sequenceNumber()) != null)) {
            return false;
        }
        SummaryNode.Tree previous;
        try {
            previous = CompressedSummary.expand(base.tree());
        } catch (ProtocolException e) {
            return false;
        }
        JsonObject metadata = container.parts.metadata.value();
        SummaryBuilder tree = resolve(container.writer.write(base, last), previous);
        // Only the service's summaries are counted.
        container.parts.metadata.load(metadata);
        tree.text(DocumentFormat.METADATA, metadata.toJson()).put(ProtocolState.FOLDER,
                container.quorum.state(container.sequenceNumber(), container.minimumSequenceNumber()).toSummary());
        copy.replaceBase(new StoredSummary(last == null ? base.handle() : "", tree.build()),
                container.sequenceNumber(), last);
        return true;
    }

    /* A handle of SummaryWriter refers to the entry with its own path. */
    private static SummaryBuilder resolve(SummaryNode.Tree tree, SummaryNode.@Nullable Tree previous) {
        SummaryBuilder resolved = new SummaryBuilder();
        tree.entries().forEach((name, node) -> {
            if (name.equals(CompressedSummary.MARKER)) {
                return;
            }
            SummaryNode old = previous == null ? null : previous.get(name);
            resolved.put(name, node instanceof SummaryNode.Tree folder
                    ? resolve(folder, old instanceof SummaryNode.Tree oldFolder ? oldFolder : null).build()
                    : node instanceof SummaryNode.Handle ? Objects.requireNonNull(old) : node);
        });
        return resolved;
    }

    /** Uses the service's latest summary, for a document that this program cannot summarize. */
    public static void fetch(ContainerRuntime container, StoredCopy copy, Outcome<Boolean> outcome) {
        container.service().latestSummary(Outcome.<@Nullable StoredSummary>then(outcome, latest -> {
            try {
                int covered = latest == null ? 0 : SummaryBase.of(latest).sequenceNumber();
                if (latest == null || !container.parts.metadata.sameDocument(LogIdentity.metadataOf(latest))
                        || covered > copy.end() || !canStartAt(copy, covered)
                        || covered <= copy.start && copy.base != null) {
                    outcome.failed(unusable());
                } else {
                    complete(container, copy, latest, covered, new ArrayList<>(), outcome);
                }
            } catch (ProtocolException e) {
                outcome.failed(unusable());
            }
        }));
    }

    /*
     * Reads the messages from the summary up to one that the copy has. That one proves that the summary belongs to the
     * history of the copy.
     */
    private static void complete(ContainerRuntime container, StoredCopy copy, StoredSummary summary, int covered,
            List<SequencedMessage> read, Outcome<Boolean> outcome) {
        int known = Math.max(covered, copy.start);
        int from = Math.min(covered, known - 1);
        container.service().deltas(from + read.size(), known + 1, Outcome.then(outcome, page -> {
            boolean follows = !page.isEmpty() && page.get(0).sequenceNumber() == from + read.size() + 1;
            read.addAll(page);
            SequencedMessage own = copy.message(known);
            if (follows && from + read.size() < known) {
                complete(container, copy, summary, covered, read, outcome);
            } else if (!follows || own == null || !LogIdentity.same(own, read.get(read.size() - 1))
                    || !canStartAt(copy, covered)) {
                outcome.failed(unusable());
            } else {
                if (covered < known) {
                    read.addAll(copy.messages);
                    copy.messages = read;
                    copy.start = covered;
                }
                copy.replaceBase(summary, covered, covered < known ? null : own);
                outcome.succeeded(true);
            }
        }));
    }

    private static Failure unusable() {
        return Failure.temporary(0, "the service has no summary from which this client can continue");
    }
}
