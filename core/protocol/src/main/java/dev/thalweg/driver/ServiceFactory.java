package dev.thalweg.driver;

import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;

/** Creates and opens documents of an ordering service. */
public interface ServiceFactory {
    /**
     * Creates a document.
     *
     * @param documentId the requested id, or empty to let the service choose one
     * @param summary    the runtime's tree, without {@code .protocol}
     * @param outcome    receives the id
     */
    void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome);

    /**
     * Like {@link #create}, but the service copies the attachments from another document. By default, fails with code 501.
     *
     * @param sourceId the id of that document
     * @param tree     has the attachments as ids
     */
    default void createCopy(String documentId, String sourceId, SummaryNode.Tree tree, Outcome<String> outcome) {
        outcome.failed(CopiedSummary.UNSUPPORTED);
    }

    /** Returns the requests for a document, which need not exist. */
    DocumentService open(String documentId);
}
