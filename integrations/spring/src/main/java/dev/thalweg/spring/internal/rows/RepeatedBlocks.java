package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.rules.Change;
import dev.thalweg.text.CollaborativeText;
import java.util.List;

/** Tells which of several equal blocks a user has deleted. They can differ in markup that only their column has. */
final class RepeatedBlocks {
    private RepeatedBlocks() {}

    /** Returns how many of the blocks after a deletion repeat the deleted ones. It is 0 for all other changes. */
    static int afterDeletion(SharedString text, List<Change> changes) {
        StringBuilder deleted = new StringBuilder();
        int position = changes.getFirst().position();
        for (Change change : changes) {
            if (change.kind() != Change.Kind.REMOVE || !(change.before() instanceof JsonObject content)) {
                return 0;
            }
            String characters = content.get("text") instanceof JsonString words ? words.value()
                    : String.valueOf(CollaborativeText.MARKER);
            if (change.position() == position) {
                deleted.append(characters);
            } else if (change.position() + characters.length() == position) {
                deleted.insert(0, characters);
                position = change.position();
            } else {
                return 0;
            }
        }
        if (deleted.indexOf("\n") < 0) {
            return 0;
        }
        StringBuilder rest = new StringBuilder();
        for (Segment segment : text.getSegments(position, text.getLength())) {
            rest.append(segment instanceof Segment.Text words ? words.text() : CollaborativeText.MARKER);
        }
        int blocks = 0;
        for (int i = 0; i < rest.length() && rest.charAt(i) == deleted.charAt(i % deleted.length()); i++) {
            // A line feed at the start ends the block before the deletion.
            blocks += i > 0 && rest.charAt(i) == '\n' ? 1 : 0;
        }
        return blocks;
    }
}
