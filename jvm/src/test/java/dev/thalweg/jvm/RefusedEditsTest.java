package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RefusedEditsTest {
    interface First {
        record Card(String title) {}
    }

    interface Tagged {
        record Card(String title, Optional<String> tag) {}
    }

    interface Dated {
        record Card(String title, Optional<String> due) {}
    }

    private static <T extends Record> DocumentType<TypedTree<T>> type(Class<T> root) {
        return DocumentType.of(parts -> parts.tree("card", TreeTypes.of("test", root)));
    }

    @Test
    void aDocumentWithoutAStoreReportsEditsThatContradictAnUpgrade() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            service.client("Cy").open("card", type(First.Card.class), tree -> tree.initialize(new First.Card("dig")))
                    .join();
            var hers = service.client("Ada").openExisting("card", type(Tagged.Card.class)).join();
            var his = service.client("Bob").openExisting("card", type(Dated.Card.class)).join();
            List<UnsentEdit> unsent = new CopyOnWriteArrayList<>();
            hers.onUnsentEdit(unsent::add);
            hers.disconnect();
            hers.edit(TypedTree::upgradeSchema);
            his.edit(TypedTree::upgradeSchema);
            service.settled().join();
            hers.connect();
            service.settled().join();
            assertThat(unsent).singleElement().extracting(UnsentEdit::reason).asString().contains("due");
        }
    }

    @Test
    void aSubmittedEditThatContradictsAnUpgradeFailsItsFutureButNotTheClosing() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            service.client("Cy").open("card", type(First.Card.class), tree -> tree.initialize(new First.Card("dig")))
                    .join();
            var hers = service.client("Ada").openExisting("card", type(Tagged.Card.class)).join();
            var his = service.client("Bob").openExisting("card", type(Dated.Card.class)).join();
            hers.disconnect();
            var outcome = hers.submit(TypedTree::upgradeSchema);
            assertThat(his.submit(TypedTree::upgradeSchema).join().saved()).isTrue();
            hers.connect();
            assertThatThrownBy(outcome::join).hasMessageContaining("cannot be sent").hasMessageContaining("due");
            hers.close();
        }
    }
}
