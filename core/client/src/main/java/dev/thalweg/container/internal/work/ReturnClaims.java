package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.PendingOp;
import java.util.List;

/** Takes the returned edits whose author waits for their outcome. They do not become returned work. */
public interface ReturnClaims {
    /** Receives edits that have had no effect, and returns those that nobody waits for. */
    List<UnsentEdit> claim(List<UnsentEdit> edits);

    /** Receives an edit that has been sequenced, before its channel learns that. */
    void acknowledging(PendingOp.Edit edit);

    /** Receives an edit of a channel that has lost its last handle. It also stands for the earlier ones that were overtaken. */
    void unplaced(UnsentEdit edit);

    /** Receives edits that a new container has left out, or that could not be made again. They stay unsent edits. */
    void unsent(List<UnsentEdit> edits);
}
