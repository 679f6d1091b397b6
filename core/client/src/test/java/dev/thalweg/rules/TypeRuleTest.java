package dev.thalweg.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A document with a rule takes only values that its type can read. */
class TypeRuleTest {
    private final Ruled<Board> ruled = new Ruled<>(Board.TYPE, 1);

    private String rejection(Consumer<Board> edits) {
        ruled.create(Board::initialize);
        JsonValue before = Board.TYPE.in(ruled.open()).lists().tree().snapshot();
        assertThat(ruled.edit(ruled.open(), edits)).as("what the function of the rule sees").isEmpty();
        assertThat(Board.TYPE.in(ruled.open()).lists().tree().snapshot()).isEqualTo(before);
        return ruled.reasons.get(0);
    }

    @Test
    void theReasonNamesTheFieldAndTheValue() {
        assertThat(rejection(board -> board.list("open").get(1).set("amount", TreeContent.of("12,500"))))
                .startsWith("lists.open.1.amount cannot be \"12,500\"");
    }

    @Test
    void insideAnInsertedNode() {
        assertThat(rejection(board -> board.list("done").add(new TreeContent.Fields("t.Card",
                Map.of("title", TreeContent.of("t"), "amount", TreeContent.of("much"))))))
                .startsWith("lists.done.0.amount cannot be \"much\"");
    }

    @Test
    void theConstructorOfTheRecordAroundAFieldRuns() {
        assertThat(rejection(board -> {
            board.list("open").get(0).set("amount", TreeContent.of("1"));
            board.list("open").get(0).set("title", TreeContent.of("free"));
        })).isEqualTo("lists.open.0 cannot be {\"amount\":\"1\",\"title\":\"free\"} (a free card has no amount)");
    }

    @Test
    void valuesOfMaps() {
        ruled.create(Board::initialize);
        DocumentType<SharedMap> untyped = DocumentType.of(parts -> parts.object("prices", SharedMap.TYPE));
        untyped.in(ruled.open(untyped)).set("tea", JsonValue.of("cheap"));
        ruled.seen();
        assertThat(ruled.reasons.get(0)).startsWith("prices.tea cannot be \"cheap\"");
    }

    @Test
    void aNewDocumentMustHaveAPartAndTheValuesOfTheType() {
        assertThatThrownBy(() -> ruled.create(board -> {
            board.initialize();
            board.list("open").get(0).set("amount", TreeContent.of("x"));
        })).hasMessageStartingWith("422 lists.open.0.amount cannot be \"x\"");
        assertThatThrownBy(() -> ruled.create(DocumentType.of(parts -> parts.object("map", SharedCell.TYPE)), cell -> {
        })).hasMessageContaining("the part map must be of type");
        assertThatThrownBy(() -> ruled.create(DocumentType.of(parts -> parts.object("pam", SharedMap.TYPE)), map -> {
        })).hasMessageContaining("lacks the part map, folders, cell");
    }

    @Test
    void aPartThatAnOlderDocumentLacksIsEmpty() {
        DocumentType<TypedMap<Double>> newer = DocumentType.of(parts -> {
            parts.object("map", SharedMap.TYPE);
            return parts.map("added", Codecs.NUMBER);
        });
        Ruled<TypedMap<Double>> upgraded = new Ruled<>(newer, 1);
        upgraded.rule = edit -> assertThat(edit.after().keys()).isEmpty();
        Container old = upgraded.create(Board.TYPE, Board::initialize);
        Board.TYPE.in(old).counter().increment(1);
        assertThat(upgraded.seen()).endsWith("SET counter[]: 0 -> 1");
        assertThat(old.dirty()).isFalse();
    }

    @Test
    void aValueThatWasWrongBeforeTheRuleDoesNotBlockItsNeighbours() {
        Ruled<Container> earlier = new Ruled<>(DocumentType.of(Board.TYPE.schema()), 1);
        Container ada = earlier.create(Board.TYPE, board -> {
            board.initialize();
            board.list("open").get(0).set("amount", TreeContent.of("12,500"));
        });
        earlier.service.rule(EditRule.of(Board.TYPE, id -> true, edit -> {}));
        Board.TYPE.in(ada).list("open").get(0).set("title", TreeContent.of("renamed"));
        earlier.seen();
        assertThat(earlier.reasons).isEmpty();
        assertThat(ada.dirty()).isFalse();
    }
}
