package dev.thalweg.jvm.internal;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;

/** A service that leaves creating and opening service documents to another one. */
public interface ForwardingService extends ServiceFactory {
    /** Returns that other one. */
    ServiceFactory service();

    @Override
    default void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        service().create(documentId, summary, outcome);
    }

    @Override
    default void createCopy(String documentId, String sourceId, SummaryNode.Tree tree, Outcome<String> outcome) {
        service().createCopy(documentId, sourceId, tree, outcome);
    }

    @Override
    default DocumentService open(String documentId) {
        return service().open(documentId);
    }
}
