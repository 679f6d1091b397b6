package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import java.util.List;

/** Takes the returned edits whose author waits for their outcome. They do not become returned work. */
public interface ReturnClaims {
    /** Receives edits that have had no effect, and returns those that nobody waits for. */
    List<UnsentEdit> claim(List<UnsentEdit> edits);

    /** Receives the last of the acknowledged edits of a channel that have lost their place afterwards. */
    void unplaced(UnsentEdit last);

    /** Receives edits that a new container has left out, or that could not be made again. They stay unsent edits. */
    void unsent(List<UnsentEdit> edits);
}
