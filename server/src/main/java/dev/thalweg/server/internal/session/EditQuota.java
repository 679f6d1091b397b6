package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerSize;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.LoggedMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Applies a tenant's quota of bytes to the edits of one document. They may exceed it by a margin. Beyond that, edits are
 * deferred unless they make the content smaller. Used in the rounds of the document.
 */
final class EditQuota {
    private static final int RETRY_SECONDS = 30;
    /* These can precede a deletion, and add no content. The bytes of an attachment were admitted when it was uploaded. */
    private static final Set<String> BOOKKEEPING = Set.of("idAllocation", "blobAttach");

    private final TenantUsage usage;
    private final String tenantId;
    /* The sequence number of the round's first message, how many of its messages were counted, and their size. */
    private int first = -1;
    private int counted;
    private long unwrittenBytes;

    EditQuota(TenantUsage usage, String tenantId) {
        this.usage = usage;
        this.tenantId = tenantId;
    }

    /**
     * Decides on a batch.
     *
     * @param edit null if the service cannot read it
     * @param unwritten the messages between the log and the batch
     * @param checks makes all other decisions, and applies the batch if it accepts it
     */
    Decision decide(@Nullable ReplicaBatch edit, List<SequencedMessage> messages, List<LoggedMessage> unwritten,
            Callable<Decision> checks) throws Exception {
        StorageMeter meter = usage.meter(tenantId, false);
        if (meter == null) {
            return checks.call();
        }
        long bytes = 0;
        for (SequencedMessage message : messages) {
            bytes += (message.contents() == null ? 0 : message.contents().text().length())
                    + (message.metadata() == null ? 0 : message.metadata().text().length());
        }
        Reason refusal = meter.refusalOfEdits(size(unwritten) + bytes);
        if (refusal == null) {
            return checks.call();
        }
        Decision deferral = new Decision.Defer(refusal, RETRY_SECONDS);
        if (edit == null || bytes > meter.margin()) {
            return deferral;
        }
        if (edit.operations().stream().allMatch(operation -> BOOKKEEPING.contains(operation.type()))) {
            return checks.call();
        }
        ContainerSize size = edit.replica().size();
        long before = size.content();
        Decision decision = checks.call();
        return decision instanceof Decision.Accept && size.content() >= before ? deferral : decision;
    }

    /* A round can have thousands of batches, so each message is counted only once. */
    private long size(List<LoggedMessage> unwritten) {
        int start = unwritten.isEmpty() ? -1 : unwritten.getFirst().sequenceNumber();
        if (start != first) {
            first = start;
            counted = 0;
            unwrittenBytes = 0;
        }
        while (counted < unwritten.size()) {
            unwrittenBytes += unwritten.get(counted++).json().length();
        }
        return unwrittenBytes;
    }
}
