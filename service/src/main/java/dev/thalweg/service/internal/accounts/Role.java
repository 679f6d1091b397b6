package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a user can do in a tenant. Each role includes the earlier ones. */
enum Role {
    /** Reads documents. */
    VIEWER,
    /** Creates and edits documents, and writes their summaries. */
    MEMBER,
    /** Invites, changes and removes viewers and members. */
    ADMIN,
    /** Manages all members, replaces keys, and deletes the tenant. */
    OWNER;

    /**
     * Returns the scopes of document tokens. Users who can edit can also write summaries: clients do that,
     * so the documents of members would never get one otherwise. The service ignores {@code summary:read}, which
     * programs for Levee look for.
     */
    List<String> scopes() {
        return this == VIEWER ? List.of(Scopes.READ)
                : Stream.concat(Scopes.ALL.stream(), Stream.of("summary:read")).toList();
    }

    boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    /** Returns the higher of two roles; null stands for none. */
    static @Nullable Role higher(@Nullable Role one, @Nullable Role other) {
        return one == null || other != null && other.includes(one) ? other : one;
    }

    /** Returns whether a user with this role can give another user a role or take it away. */
    boolean manages(Role other) {
        return this == OWNER || this == ADMIN && !other.includes(ADMIN);
    }

    /** Returns the name in JSON and in the database. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Role read(String label) throws ProtocolException {
        for (Role role : values()) {
            if (role.label().equals(label)) {
                return role;
            }
        }
        throw new ProtocolException("role must be one of "
                + Stream.of(values()).map(Role::label).collect(Collectors.joining(", ")) + ", was '" + label + "'");
    }
}
