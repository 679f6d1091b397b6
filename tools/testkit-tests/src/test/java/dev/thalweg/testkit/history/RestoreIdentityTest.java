package dev.thalweg.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore keeps the blocks and rows that still exist, and reuses no others. Texts show a block as {@code [words]}. */
class RestoreIdentityTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE)
            .object("grid", SharedMatrix.TYPE).build();
    private static final JsonObject PARAGRAPH = JsonObject.of("$block", JsonValue.of("paragraph"));

    private final Restored document = new Restored(1);
    private final Container ada = document.create(SCHEMA, empty -> {});
    private final Container bob = document.open(SCHEMA);

    private static SharedString text(Container client) {
        return client.object("text", SharedString.TYPE);
    }

    private static SharedMatrix grid(Container client) {
        return client.object("grid", SharedMatrix.TYPE);
    }

    /* Replaces a range with a notation, and returns the point after that. */
    private int replace(int start, int end, String notation) {
        if (start < end) {
            text(ada).removeText(start, end);
        }
        for (int i = 0; i < notation.length(); i++) {
            if (notation.charAt(i) == '[') {
                text(ada).insertMarker(start + i, 1, PARAGRAPH);
            } else {
                text(ada).insertText(start + i, notation.substring(i, i + 1).replace(']', '\n'));
            }
        }
        return document.point();
    }

    /* A block that is ticked begins with a brace. */
    private String shown() {
        StringBuilder shown = new StringBuilder();
        for (Segment segment : text(ada).getSegments(0, text(ada).getLength())) {
            shown.append(segment instanceof Segment.Text words ? words.text().replace('\n', ']')
                    : segment.properties().has("$.checked") ? "{" : "[");
        }
        return shown.toString();
    }

    private void tick(int marker) {
        text(bob).annotateRange(marker, marker + 1, JsonObject.of("$.checked", JsonValue.of(true)));
    }

    private List<String> restoreWhileOffline(int point, boolean withLog, Runnable edits) throws ProtocolException {
        document.point();
        bob.disconnect();
        edits.run();
        List<String> omitted = document.restore(point, withLog).array("omitted").strings();
        bob.connect();
        document.point();
        return omitted;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEntryStaysInItsEmptyBlock(boolean withLog) throws ProtocolException {
        int point = replace(0, 0, "[May][][June][][July]");
        replace(0, 7, "");
        List<String> omitted = restoreWhileOffline(point, withLog, () -> text(bob).insertText(7, "fair"));
        assertThat(shown()).isEqualTo("[May][][June][fair][July]");
        assertThat(omitted).hasSize(withLog ? 0 : 1).allMatch(line -> line.matches("text: .*because of retention"));
    }

    @Test
    void aTickStaysOnItsTaskAmongEqualOnes() throws ProtocolException {
        int point = replace(0, 0, "[call][call][call]");
        replace(0, 6, "");
        restoreWhileOffline(point, true, () -> tick(0));
        assertThat(shown()).isEqualTo("[call]{call][call]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewTaskDoesNotBecomeTheOldOne(boolean withLog) throws ProtocolException {
        int point = replace(0, 0, "[Tasks][pay the rent]");
        replace(7, 21, "[pay the fine]");
        restoreWhileOffline(point, withLog, () -> tick(7));
        assertThat(shown()).isEqualTo("[Tasks][pay the rent]");
    }

    @Test
    void aTickFollowsTheWordsWhoseMarkerWasDeleted() throws ProtocolException {
        int point = replace(0, 0, "[sow][reap]");
        replace(1, 6, "");
        restoreWhileOffline(point, true, () -> tick(0));
        assertThat(shown()).isEqualTo("[sow]{reap]");
    }

    @Test
    void typingThatOvertakesTheRestoreStaysAtTheEndOfItsBlock() {
        int point = replace(0, 0, "[sow][reap]");
        replace(4, 10, "");
        Restored.Running restore = document.begin(point, true, () -> {
            text(bob).insertText(4, "ing");
            bob.flush();
        });
        document.point();
        assertThat(restore.failure).isNull();
        assertThat(shown()).isEqualTo("[sowing][reap]");
    }

    @Test
    void whatARestoreHasBroughtBackIsKeptByTheNextOne() throws ProtocolException {
        int point = replace(0, 0, "[sow][reap]");
        replace(0, 5, "");
        document.restore(point, true);
        replace(1, 1, "re");
        restoreWhileOffline(point, true, () -> {
            text(bob).insertText(6, "n");
            tick(0);
        });
        assertThat(shown()).isEqualTo("{sown][reap]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewRowDoesNotBecomeTheOldOne(boolean withLog) throws ProtocolException {
        grid(ada).insertCols(0, 3);
        grid(ada).insertRows(0, 2);
        grid(ada).setCells(0, 0, 3, List.of(JsonValue.of("oak"), JsonValue.of("north"), JsonValue.of(7),
                JsonValue.of("elm"), JsonValue.of("south"), JsonValue.of(8)));
        int point = document.point();
        JsonValue earlier = grid(ada).snapshot();
        grid(ada).removeRows(1, 1);
        grid(ada).insertRows(1, 1);
        grid(ada).setCells(1, 0, 2, List.of(JsonValue.of("fir"), JsonValue.of("south")));
        List<String> omitted = restoreWhileOffline(point, withLog, () -> grid(bob).setCell(1, 2, JsonValue.of(30)));
        assertThat(grid(ada).snapshot()).isEqualTo(earlier);
        assertThat(omitted).hasSize(withLog ? 0 : 1);
    }

    @Test
    void aRowThatARestoreHasBroughtBackIsKeptByTheNextOne() throws ProtocolException {
        grid(ada).insertCols(0, 2);
        grid(ada).insertRows(0, 1);
        grid(ada).setCell(0, 0, JsonValue.of("oak"));
        int point = document.point();
        grid(ada).removeRows(0, 1);
        document.point();
        document.restore(point, true);
        grid(ada).setCell(0, 0, JsonValue.of("Oak"));
        restoreWhileOffline(point, true, () -> grid(bob).setCell(0, 1, JsonValue.of(7)));
        assertThat(grid(ada).snapshot().toJson()).contains("[[0,0,\"oak\"],[0,1,7]]");
    }
}
