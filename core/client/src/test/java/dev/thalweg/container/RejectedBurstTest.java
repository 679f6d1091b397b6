package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.TypingBurst;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user with a typing interval types beyond the maximum length of a text. Bob's dots do not count. */
class RejectedBurstTest {
    private static final String SENTENCE = "the gasket was replaced on monday and has held since then";

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device.Program program = new Device(rig, MarkedEdit.SCHEMA).open(true);
    private final Rig.Peer peer = rig.join();
    private final Container bob = rig.join().container;
    private final List<ReturnedWork<Container>> returned = new ArrayList<>();
    private Container ada = peer.container;
    private int maximum = 10;

    @BeforeEach
    void limitTheText() {
        ContainerRuntime.of(ada).batchOrder().setTypingInterval(500);
        ContainerRuntime.of(program.container()).batchOrder().setTypingInterval(500);
        ada.onReturnedWork(returned::add);
        rig.service.rule(EditRule.of(DocumentType.of(MarkedEdit.SCHEMA), id -> true, edit -> {
            int length = letters(edit.after()).length();
            if (length > maximum) {
                edit.reject(length + " characters are too many");
            }
        }));
    }

    private static SharedString text(Container container) {
        return get(container, SharedString.TYPE);
    }

    private static String letters(Container container) {
        return text(container).getText().replace(".", "");
    }

    private static String typed(List<UnsentEdit> edits) {
        return edits.stream().map(edit -> ((JsonObject) edit.operation()).get("seg").toJson().replace("\"", ""))
                .collect(Collectors.joining());
    }

    private void type(String keys, int millis) {
        for (char key : keys.toCharArray()) {
            text(ada).insertText(text(ada).getLength(), String.valueOf(key));
            rig.service.advance(millis);
        }
    }

    private String saved() {
        rig.service.advance(60_000);
        assertThat(ada.dirty()).isFalse();
        assertThat(text(ada).getText()).isEqualTo(text(bob).getText());
        return letters(bob);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void aBeginningIsSavedAndTheRestReturnsAsOnePiece(int seed) {
        LoopbackIds chance = new LoopbackIds(seed);
        boolean stored = seed % 2 == 0;
        ada = stored ? program.container() : ada;
        maximum = 1 + chance.below(40);
        for (char key : SENTENCE.toCharArray()) {
            if (chance.below(5) == 0 && text(bob).getLength() > 0) {
                text(bob).insertText(0, ".");
            }
            type(String.valueOf(key), 20 + chance.below(chance.below(8) == 0 ? 900 : 150));
        }
        String saved = saved();
        assertThat(stored ? program.rejected : peer.rejected).singleElement()
                .satisfies(rejected -> assertThat(saved + typed(rejected.edits())).isEqualTo(SENTENCE));
        assertThat(returned).hasSize(stored ? 0 : 1)
                .allSatisfy(work -> assertThat(letters(work.document())).isEqualTo(SENTENCE));
    }

    @Test
    void thatNeedsNoServiceThatResumes() {
        front.resumes = false;
        front.forbidden = batch -> batch.contains("§");
        maximum = 100;
        type("pump: § and valve are dry", 90);
        assertThat(saved()).isEqualTo("pump: ");
        assertThat(peer.rejected).singleElement()
                .satisfies(rejected -> assertThat(typed(rejected.edits())).isEqualTo("§ and valve are dry"));
    }

    @Test
    void keysAfterAPauseAreDecidedAlone() {
        type("pump and valve", 90);
        rig.service.advance(TypingBurst.PAUSE);
        assertThat(letters(ada)).isEqualTo("pump a");
        assertThat(returned).hasSize(1);
        type("ir", 90);
        assertThat(saved()).isEqualTo("pump air");
    }

    @Test
    void aBurstThatIsCorrectedAtOnceIsSaved() {
        type("pump leaking", 90);
        for (int i = 0; i < 3; i++) {
            text(ada).removeText(text(ada).getLength() - 1, text(ada).getLength());
            rig.service.advance(90);
        }
        type("s", 90);
        assertThat(saved()).isEqualTo("pump leaks");
        assertThat(peer.rejected).isEmpty();
    }

    @Test
    void anotherEditIsDecidedAlone() {
        type("pump and valve", 90);
        get(ada, SharedMap.TYPE).set("status", JsonValue.of("open"));
        assertThat(saved()).isEqualTo("pump a");
        assertThat(get(bob, SharedMap.TYPE).get("status")).isEqualTo(JsonValue.of("open"));
        assertThat(peer.rejected).hasSize(1);
    }

    @Test
    void offlineKeysAfterAPauseStay() {
        front.forbidden = batch -> batch.contains("§");
        maximum = 100;
        peer.link.cut();
        type("see § 12", 90);
        rig.service.advance(TypingBurst.PAUSE);
        type("below", 90);
        peer.link.restore();
        assertThat(saved()).isEqualTo("see below");
        assertThat(peer.rejected).singleElement()
                .satisfies(rejected -> assertThat(typed(rejected.edits())).isEqualTo("§ 12"));
    }
}
