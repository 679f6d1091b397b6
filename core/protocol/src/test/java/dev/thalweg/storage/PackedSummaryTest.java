package dev.thalweg.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.MemoryObjectStore;
import dev.thalweg.storage.internal.ObjectStore;
import dev.thalweg.storage.internal.PackedSummary;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryPacker;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PackedSummaryTest {
    private final MemoryObjectStore objects = new MemoryObjectStore();
    private final SummaryStore store = new SummaryStore(objects);

    private static PackedSummary read(String json) throws ProtocolException {
        return PackedSummary.read(new JsonReader(json, JsonLimits.DEFAULT));
    }

    private JsonObject pack(SummaryNode.Tree tree) throws ProtocolException {
        return Objects.requireNonNull(SummaryPacker.pack(store, store.write(tree, null)));
    }

    private static SummaryNode.Tree folder(String name, SummaryNode node) {
        return new SummaryBuilder().put(name, node).build();
    }

    @Test
    void hasTheFormOfTheSpecification() throws Exception {
        SummaryNode.Tree tree = new SummaryBuilder().text("a", "b").put("b", folder("a", SummaryNode.Blob.of("")))
                .build();

        JsonObject packed = pack(tree);

        assertThat(packed.string("text")).isEqualTo("ab");
        assertThat(packed.array("codes").toJson()).isEqualTo("[2,1,1,1,-2,2,-1,0,0,0]");
        assertThat(read(packed.toJson()).unpack(Map.of())).isEqualTo(tree);
    }

    @Test
    void keepsAllKindsOfEntriesAndTheirOrder() throws Exception {
        String image = store.putBlob(new byte[] {1, 2}).id();
        SummaryBuilder tree = new SummaryBuilder().put(".blobs", folder("0", new SummaryNode.Attachment(image)))
                .put("empty", SummaryNode.Tree.EMPTY).put("bytes", new SummaryNode.Blob("/wA=", true))
                .text("a/b %\u00e9", "\ufeff\"\\\n\u0000\ud83c\udf0a");
        for (int i = 0; i < 40; i++) {
            tree.put("card " + i, folder("text", SummaryNode.Blob.of("text " + i % 7)));
        }
        SummaryNode.Tree stored = store.readWithoutAttachments(store.write(tree.build(), null));

        PackedSummary packed = read(pack(stored).toJson());
        SummaryNode.Tree unpacked = packed.unpack(Map.of());

        assertThat(packed.missing()).isEmpty();
        assertThat(unpacked).isEqualTo(stored).hasSameHashCodeAs(stored);
        assertThat(unpacked.entries().keySet()).containsExactlyElementsOf(stored.entries().keySet());
    }

    @Test
    void largeBlobsAreIncludedOnlyForDataStructuresAndUpToALimit() throws Exception {
        SummaryNode.Blob log = SummaryNode.Blob.of("l".repeat(70_000));
        SummaryNode.Blob second = SummaryNode.Blob.of("2".repeat(3 << 20));
        SummaryNode.Tree tree = new SummaryBuilder().put(".channels", new SummaryBuilder()
                .text("first", "1".repeat(3 << 20)).put("second", second).put("third", second).build())
                .put("log", log).build();

        PackedSummary packed = read(pack(tree).toJson());

        assertThat(packed.missing()).containsExactly(Blobs.id(second.bytes()), Blobs.id(log.bytes()));
        assertThat(packed.unpack(Map.of(Blobs.id(second.bytes()), second, Blobs.id(log.bytes()), log)).equals(tree))
                .isTrue();
    }

    @Test
    void aBlobThatTheDiskHasDamagedIsLeftToTheClient() throws Exception {
        String tree = store.write(folder("text", SummaryNode.Blob.of("right")), null);
        String id = GitBlob.of("right").id();
        ObjectStore damaged = (ObjectStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> method.getName().equals("get")
                        && arguments[0].equals(id) ? GitBlob.of("wrong") : method.invoke(objects, arguments));

        JsonObject packed = Objects.requireNonNull(SummaryPacker.pack(new SummaryStore(damaged), tree));

        assertThat(read(packed.toJson()).missing()).containsExactly(id);
        assertThat(packed.string("text")).doesNotContain("wrong");
    }

    @Test
    void aTreeThatLacksABlobIsNotPacked() throws Exception {
        GitTree tree = store.putIncompleteTree(List.of(new GitTree.Entry("a", false, GitBlob.of("absent").id())));

        assertThat(SummaryPacker.pack(store, tree.id())).isNull();
    }

    @Test
    void damageOnTheWayIsReported() throws Exception {
        String json = pack(folder("amount", SummaryNode.Blob.of("100"))).toJson();

        for (String damaged : List.of(json.replace("amount100", "amount900"), json.replace("[2,6,3", "[2,7,2"))) {
            assertThatThrownBy(() -> read(damaged).unpack(Map.of())).hasMessageContaining("checksum");
        }
    }

    @Test
    void invalidCodesAreReportedDespiteARightChecksum() {
        for (List<Integer> codes : List.of(List.<Integer>of(), List.of(2, 1, 0, 0), List.of(2, -1, 0, 0),
                List.of(9, 0, 0, 0), List.of(1, 0, 0))) {
            String json = "{\"codes\":" + codes + ",\"checksum\":" + codes.stream().reduce(0, (h, x) -> 31 * h + x)
                    + "}";
            assertThatThrownBy(() -> read(json).unpack(Map.of())).isInstanceOf(ProtocolException.class)
                    .hasMessageContaining("invalid at code");
        }
    }
}
