package dev.thalweg.container.internal;

import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** Sends the allocations of the ids that the channels of a container generate. */
final class IdAllocations extends DocumentIds {
    private final ContainerRuntime container;

    IdAllocations(ContainerRuntime container) {
        this.container = container;
    }

    @Override
    public @Nullable FinalSpace space() {
        return container.parts.ids instanceof FinalSpace space ? space : null;
    }

    @Override
    protected String newSession() {
        return container.services.ids().uuid();
    }

    @Override
    protected void submit(JsonObject allocation, Runnable rolledBack) {
        PendingOp.Owner owner = new PendingOp.Owner() {
            @Override
            public void acknowledge(PendingOp operation, OperationContext context) {
                container.inbound.repeated(operation.text(), context);
            }

            @Override
            public void resubmit(PendingOp operation) {
                container.submissions.submit(operation);
            }

            @Override
            public void rollback(PendingOp operation) {
                rolledBack.run();
            }
        };
        container.submissions.precede(
                new PendingOp.Allocate(owner, "{\"type\":\"idAllocation\",\"contents\":" + allocation.toJson() + "}"));
    }
}
