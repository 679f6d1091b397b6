package dev.thalweg.jvm.internal.client;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;

/** Opens the documents of one client, and lets another client create new ones. Each works on its own thread. */
record CopyingService(ServiceFactory source, ClientThread sourceThread, ServiceFactory target,
        ClientThread targetThread)
        implements
            ServiceFactory {
    @Override
    public DocumentService open(String documentId) {
        return source.open(documentId);
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        var _ = targetThread.<String>ask(created -> target.create(documentId, summary, created))
                .whenComplete((id, error) -> sourceThread.execute(() -> {
                    if (error == null) {
                        outcome.succeeded(id);
                    } else {
                        outcome.failed(error instanceof ServiceException refusal ? refusal.failure()
                                : Failure.permanent(0, "the copy cannot be created: " + error.getMessage()));
                    }
                }));
    }
}
