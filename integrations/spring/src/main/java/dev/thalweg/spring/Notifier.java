package dev.thalweg.spring;

/**
 * Notifies a user of an event of the application, such as an assignment. It is a bean wherever there is an {@link Inbox},
 * whose {@link Inbox#notices} supplies the words. Thread-safe.
 *
 * <p>Each notice is an entry of its own. It is part of reminders, and its user sees it only while the
 * {@link DocumentAuthorizer} lets them read the document. A repeated call changes nothing for the 90 days that a notice
 * is kept, also after it was read or withdrawn.
 *
 * <p>Outside of a transaction, a call returns when the notice is stored, and throws if the database fails. So a projection
 * that makes it loses none. Inside of Spring's transaction, the notice is stored shortly after the commit and not after a
 * rollback, and a failure is only logged.
 */
public interface Notifier {
    /**
     * Sends a notice in an application without a {@link TenantResolver}. See {@link Inbox.Notice} for the parameters.
     *
     * @throws IllegalStateException if the application has a resolver, or its inbox has no function for notices
     */
    void send(String userId, String documentId, String nodeId, String key);

    /**
     * Sends a notice in any tenant.
     *
     * @throws IllegalStateException if the inbox has no function for notices
     */
    void send(Inbox.Notice notice);
}
