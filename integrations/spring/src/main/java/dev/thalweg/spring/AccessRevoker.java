package dev.thalweg.spring;

/**
 * Invalidates the tokens of a user and closes their connections. The user's pages then request new tokens, so they continue
 * with the role that the {@link DocumentAuthorizer} now returns, or close with the status 403. Call it after the change of
 * the role has been committed. Calls take up to a second. In a listener of {@code LogoutSuccessEvent}, they return at once,
 * and the user is revoked a second after the request, when the browser has deleted its cookies.
 */
public interface AccessRevoker {
    /**
     * Invalidates a user's tokens for all documents.
     *
     * @param userId the {@code id} of {@link DocumentAuthorizer#user}
     * @throws dev.thalweg.jvm.ServiceException if the tokens may still be valid; call it again then
     * @throws IllegalArgumentException if the id is empty, has more than 256 characters, or is that of the backend
     */
    void revoke(String userId);

    /** Does the same as {@link #revoke(String)} for the tokens of one document. */
    void revoke(String userId, String documentId);

    /**
     * Does the same as {@link #revoke(String)} for the tokens of all users for one document, for example after it has
     * become private. The backend keeps its access.
     *
     * @throws UnsupportedOperationException in an implementation of the application that does not override it
     */
    default void revokeDocument(String documentId) {
        throw new UnsupportedOperationException("this AccessRevoker cannot revoke a document");
    }
}
