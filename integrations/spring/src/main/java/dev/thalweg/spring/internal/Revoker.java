package dev.thalweg.spring.internal;

import dev.thalweg.spring.AccessRevoker;

/** Checks revocations in the same way for both kinds of services. */
final class Revoker implements AccessRevoker {
    private final Service service;
    private final String backend;

    Revoker(Service service, String backend) {
        this.service = service;
        this.backend = backend;
    }

    @Override
    public void revoke(String userId) {
        service.revoke(user(userId), null);
    }

    @Override
    public void revoke(String userId, String documentId) {
        service.revoke(user(userId), id("documentId", documentId));
    }

    @Override
    public void revokeDocument(String documentId) {
        service.revoke("", id("documentId", documentId));
    }

    private String user(String userId) {
        if (userId.equals(backend)) {
            throw new IllegalArgumentException("'" + userId + "' is the user of the backend, which cannot be revoked");
        }
        return id("userId", userId);
    }

    private static String id(String name, String id) {
        if (id.isEmpty() || id.length() > ThalwegProperties.MAX_ID) {
            throw new IllegalArgumentException(
                    name + " must have 1 to " + ThalwegProperties.MAX_ID + " characters, had " + id.length());
        }
        return id;
    }
}
