package dev.thalweg.container.internal;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the document of a detached container at the service. */
final class Attaching {
    private final ContainerRuntime container;
    /* The first summary, from the first attempt until one has succeeded. */
    private SummaryNode.@Nullable Tree summary;
    private boolean creating;

    Attaching(ContainerRuntime container) {
        this.container = container;
    }

    /** See {@link Container#attach(String, Outcome)}. */
    void start(String documentId, Outcome<String> outcome) {
        if (container.attachState() == AttachState.ATTACHED || creating) {
            throw new IllegalStateException("the document is already attached");
        }
        // Edits from now on are not in this tree. They are pending until the document exists. If the creation fails,
        // the same tree is used again.
        if (summary == null) {
            container.stores.attaching();
            summary = container.writer.create();
            container.state.attaching = true;
        }
        SummaryNode.Tree tree = summary;
        creating = true;
        container.services.service().create(documentId, tree, new Outcome<>() {
            @Override
            public void succeeded(String id) {
                creating = false;
                if (container.disposed()) {
                    outcome.failed(Failure.permanent(0, "the container was closed"));
                    return;
                }
                summary = null;
                container.state.attaching = false;
                container.begin(container.services.service().open(id), null, 0, List.of(), null);
                container.history.start(new SummaryBase("", 0, tree));
                container.events.tell(new ContainerEvent.Attached(id));
                container.connection.connect();
                outcome.succeeded(id);
            }

            @Override
            public void failed(Failure failure) {
                creating = false;
                outcome.failed(failure);
            }
        });
    }
}
