package dev.thalweg.service.simulation;

import dev.thalweg.protocol.Scopes;
import java.util.List;

/** What the tokens of a user permit. */
enum Role {
    EDITOR(null, Scopes.ALL),
    PLANNER(Board.TREE, List.of(Scopes.READ, "part:write:" + Board.TREE)),
    COMMENTER(Board.COMMENTS, List.of(Scopes.READ, "part:write:" + Board.COMMENTS)),
    VIEWER("", List.of(Scopes.READ)),
    MANAGER(null, List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE)),
    REVIEWER(Board.COMMENTS, List.of(Scopes.READ, "part:suggest:" + Board.TREE, "part:write:" + Board.COMMENTS));

    final List<String> scopes;

    /* Null for all parts. */
    private final String part;

    Role(String part, List<String> scopes) {
        this.part = part;
        this.scopes = scopes;
    }

    boolean mayEdit(String name) {
        return part == null || part.equals(name);
    }
}
