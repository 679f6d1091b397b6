package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A removed node returns without the elements that another user has put elsewhere under the same identifiers. */
class UndoBesideCopiesTest {
    record Shop(List<Shelf> shelves) {}

    record Shelf(@Identifier String id, List<Jar> jars) {}

    record Jar(@Identifier String id) {}

    private static final TreeType<Shop> SHOP = TreeTypes.of("shop", Shop.class);
    private static final DocumentType<SharedTree> TYPE = DocumentType
            .of(parts -> parts.object("shop", SharedTree.TYPE));

    private static Shelf shelf(String id, String... jars) {
        return new Shelf(id, List.of(jars).stream().map(Jar::new).toList());
    }

    private static TreeNode shelves(SharedTree tree) {
        return tree.root().get("shelves");
    }

    private static void assertShelves(InMemoryService service, SharedDocument<SharedTree> document, Shelf... expected) {
        service.settled().join();
        Shop shop = document.read(tree -> SHOP.read(tree.root()));
        assertThat(shop.shelves()).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRestReturnsAndCanBeRemovedAgain(boolean offline) {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            SharedDocument<SharedTree> first = service.client("first").open("shop", TYPE, tree -> tree.initialize(
                    SHOP.schema(), SHOP.content(new Shop(List.of(shelf("top", "salt", "rice"), shelf("low")))))).join();
            SharedDocument<SharedTree> second = service.client("second").open("shop", TYPE).join();
            first.edit(tree -> shelves(tree).remove(0, 1));
            service.settled().join();
            if (offline) {
                first.disconnect();
            }
            second.edit(tree -> shelves(tree).get(0).get("jars")
                    .add(TreeTypes.of("shop", Jar.class).content(new Jar("rice"))));
            service.settled().join();

            first.undo();
            first.connect();
            assertShelves(service, second, shelf("top", "salt"), shelf("low", "rice"));
            first.redo();
            assertShelves(service, second, shelf("low", "rice"));
            first.undo();
            assertShelves(service, second, shelf("top", "salt"), shelf("low", "rice"));
        }
    }
}
