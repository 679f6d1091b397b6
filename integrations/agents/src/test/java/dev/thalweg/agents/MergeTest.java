package dev.thalweg.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.Draft;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Edits that the service stores after the checks of a call, and before its merge. */
class MergeTest {
    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    private Draft<Container> checkedDraft() {
        shop.service.settled().join();
        var draft = shop.service.client("ada").draft(Shop.ID, DocumentType.of(Shop.TYPE.schema())).join();
        draft.edit(document -> Shop.TYPE.in(document).title().set("Summer"));
        return draft;
    }

    @Test
    void aConflictIsStillFound() {
        try (var draft = checkedDraft()) {
            shop.bob(parts -> parts.title().set("Winter"));

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Call.merge(draft, true, () -> Errors.require(false, "conflict")));
        }
        assertThat(shop.content()).contains("Winter").doesNotContain("Summer");
    }

    @Test
    void anotherEditIsKeptAndRulesLearnOfIt() {
        List<Boolean> concurrent = new CopyOnWriteArrayList<>();
        try (var draft = checkedDraft()) {
            shop.bob(parts -> parts.script().insertText(0, "wait\n"));
            var unused = shop.service
                    .rule(EditRule.of(Shop.TYPE, id -> true, edit -> concurrent.add(edit.concurrent())));

            assertThat(Call.merge(draft, true, () -> {})).isPositive();
        }
        assertThat(shop.content()).contains("Summer", "wait");
        assertThat(concurrent).containsOnly(true);
    }
}
