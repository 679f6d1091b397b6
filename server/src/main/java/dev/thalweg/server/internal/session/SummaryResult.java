package dev.thalweg.server.internal.session;

/** The result of the service's attempt to write a summary. */
public sealed interface SummaryResult {
    /** @param bytes of the objects that it does not share with the previous summary */
    record Written(long bytes) implements SummaryResult {}

    /** It was left out, because it would have stored this many bytes for a few insertions. */
    record Unneeded(long bytes) implements SummaryResult {}

    /** A later attempt can succeed. */
    record Postponed(String reason) implements SummaryResult {}

    /** A client that knows all parts of the document has to write the next summary. */
    record Unreadable(String reason) implements SummaryResult {}
}
