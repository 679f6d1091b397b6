package dev.thalweg.testkit.workload;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** Prepares the rounds of {@code ./dev bench structures}, and keeps them so that their memory can be measured. */
public final class WorkloadRounds {
    private static final int CARDS = 10_000;

    private final MatrixWork matrices = new MatrixWork();
    private final List<StringWork.Patch> history = new ArrayList<>();
    private final List<Workload.Round> kept = new ArrayList<>();

    /**
     * Sets the history that is typed into a string.
     *
     * @param json an array with an array for each edit: the position, the number of removed characters, the new text
     * @throws IllegalArgumentException if it has another form
     */
    public void history(String json) {
        history.clear();
        try {
            for (JsonValue value : JsonCasts.array(JsonValue.parse(json), "history").values()) {
                JsonArray patch = JsonCasts.array(value, "edit");
                history.add(new StringWork.Patch(JsonCasts.integer(patch.get(0), "position", 0, Integer.MAX_VALUE),
                        JsonCasts.integer(patch.get(1), "removed", 0, Integer.MAX_VALUE),
                        JsonCasts.string(patch.get(2), "text")));
            }
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Prepares a round.
     *
     * @param name of a {@link Workload}, or of a task for strings, trees or matrices
     */
    public Workload.Round prepare(String name, int operations) {
        Workload.Round round = switch (name) {
            case "typing" -> StringWork.typing(history);
            case "writers" -> StringWork.writers(operations);
            case "loading" -> StringWork.loading();
            case "tree-loading" -> TreeWork.loading(CARDS);
            case "tree-editing" -> TreeWork.editing(CARDS, TreeWork.Edits.CHANGES, 1, operations);
            case "tree-moving" -> TreeWork.editing(CARDS, TreeWork.Edits.MOVES, 1, operations);
            case "tree-writers" -> TreeWork.editing(CARDS, TreeWork.Edits.MIXED, 4, operations);
            case "tree-small" -> TreeWork.editing(CARDS / 10, TreeWork.Edits.MIXED, 1, operations);
            case "tree-large" -> TreeWork.editing(CARDS * 10, TreeWork.Edits.MIXED, 1, operations);
            case "matrix-filling" -> MatrixWork.filling();
            case "matrix-sparse" -> MatrixWork.sparse();
            case "matrix-loading" -> matrices.loading();
            case "matrix-rows" -> matrices.editing(true, operations);
            case "matrix-cells" -> matrices.editing(false, operations);
            default -> Workload.of(name).prepare(operations);
        };
        kept.add(round);
        return round;
    }

    /** Releases all rounds so far. */
    public void release() {
        kept.clear();
    }
}
