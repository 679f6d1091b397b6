package dev.thalweg.container.internal.edits;

import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Ids;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Sends the allocations of the ids that the channels of a container generate. */
public final class IdAllocations extends DocumentIds {
    private final DocumentParts parts;
    private final Submissions submissions;
    private final Ids random;
    /* Applies an allocation of this client like those of the others. */
    private final BiConsumer<String, OperationContext> sequenced;

    public IdAllocations(Ids random, DocumentParts parts, Submissions submissions,
            BiConsumer<String, OperationContext> sequenced) {
        this.parts = parts;
        this.submissions = submissions;
        this.random = random;
        this.sequenced = sequenced;
    }

    @Override
    public @Nullable FinalSpace space() {
        return parts.ids instanceof FinalSpace space ? space : null;
    }

    @Override
    protected String newSession() {
        return random.uuid();
    }

    @Override
    protected void submit(JsonObject allocation, Runnable rolledBack) {
        PendingOp.Owner owner = new PendingOp.Owner() {
            @Override
            public void acknowledge(PendingOp operation, OperationContext context) {
                sequenced.accept(operation.text(), context);
            }

            @Override
            public void resubmit(PendingOp operation) {
                submissions.submit(operation);
            }

            @Override
            public void rollback(PendingOp operation) {
                rolledBack.run();
            }
        };
        submissions.precede(
                new PendingOp.Allocate(owner, "{\"type\":\"idAllocation\",\"contents\":" + allocation.toJson() + "}"));
    }
}
