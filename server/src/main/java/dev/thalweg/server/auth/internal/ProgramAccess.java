package dev.thalweg.server.auth.internal;

/**
 * What can end the access of a program in this process.
 *
 * @param granted when it received the access, in milliseconds since 1970
 */
public record ProgramAccess(Authority authority, OpenConnections connections, long granted) {}
