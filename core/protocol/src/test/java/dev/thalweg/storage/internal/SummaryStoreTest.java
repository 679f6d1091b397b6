package dev.thalweg.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.SummaryNode;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SummaryStoreTest {
    private final MemoryObjectStore objects = new MemoryObjectStore();
    private final SummaryStore store = new SummaryStore(objects);

    @Test
    void roundTripsValues() throws Exception {
        SummaryNode.Tree tree = tree();
        String id = store.write(tree, null);
        assertThat(store.read(id)).isEqualTo(tree);
        assertThat(store.write(tree, null)).isEqualTo(id);
    }

    @Test
    void storesEqualEntriesOnce() throws Exception {
        SummaryNode.Tree one = new SummaryBuilder().text("a", "x").build();
        store.write(new SummaryBuilder().put("p", one).put("q", one).build(), null);
        assertThat(objects.size()).isEqualTo(3);
    }

    @Test
    void encodesStoredNames() throws Exception {
        String id = store.write(new SummaryBuilder().text("a/b c\u00e9%", "x").build(), null);
        assertThat(store.tree(id).entries().get(0).name()).isEqualTo("a%2Fb%20c%C3%A9%25");
        assertThat(store.read(id).text("a/b c\u00e9%")).isEqualTo("x");
    }

    @Test
    void resolvesHandlesToThePreviousSummary() throws Exception {
        String parent = commit(tree());
        SummaryNode.Tree next = new SummaryBuilder().put("new", new SummaryNode.Handle("/.channels/A%20B", false))
                .put("leaf", new SummaryNode.Handle("/.channels/A B/.component", true))
                .put("same", new SummaryNode.Handle(".channels", false)).build();
        SummaryNode.Tree read = store.read(store.write(next, parent));
        SummaryNode.Tree channels = tree().tree(".channels");
        assertThat(channels).isNotNull();
        assertThat(read.tree("new")).isEqualTo(channels.tree("A B"));
        assertThat(read.text("leaf")).isEqualTo("{}");
        assertThat(read.tree("same")).isEqualTo(channels);
    }

    @Test
    void readsAFolderOnceForAllHandlesBelowIt() throws Exception {
        SummaryBuilder strings = new SummaryBuilder();
        SummaryBuilder handles = new SummaryBuilder();
        for (int i = 0; i < 100; i++) {
            strings.text("s" + i, "text " + i);
            handles.put("s" + i, new SummaryNode.Handle("/.channels/s" + i, true));
        }
        String parent = commit(new SummaryBuilder().put(".channels", strings.build()).build());
        int[] trees = {0};
        ObjectStore counting = (ObjectStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(objects, arguments);
                    trees[0] += result instanceof GitTree ? 1 : 0;
                    return result;
                });
        assertThat(store.read(new SummaryStore(counting).write(handles.build(), parent))).isEqualTo(strings.build());
        assertThat(trees[0]).isEqualTo(2);
    }

    @Test
    void rejectsHandlesWithoutTarget() throws Exception {
        String parent = commit(tree());
        for (SummaryNode.Handle handle : List.of(new SummaryNode.Handle("/.channels/C", false),
                new SummaryNode.Handle("/.channels/A%20B", true), new SummaryNode.Handle("/.metadata", false),
                new SummaryNode.Handle("/.metadata/x", true), new SummaryNode.Handle("", false),
                new SummaryNode.Handle("/", false), new SummaryNode.Handle("/.channels/", false))) {
            assertThatThrownBy(() -> store.write(new SummaryBuilder().put("x", handle).build(), parent))
                    .as(handle.path()).isInstanceOf(ProtocolException.class).hasMessageContaining(handle.path());
        }
        assertThatThrownBy(() -> store.write(
                new SummaryBuilder().put("x", new SummaryNode.Handle("/.channels", false)).build(), null))
                .isInstanceOf(ProtocolException.class);
        assertThatThrownBy(() -> store.write(tree(), "0".repeat(40))).isInstanceOf(ProtocolException.class)
                .hasMessageContaining("no commit");
    }

    @Test
    void resolvesAttachments() throws Exception {
        GitBlob blob = store.putBlob(new byte[] {1, 2, 3});
        String id = store.write(new SummaryBuilder().put("0", new SummaryNode.Attachment(blob.id())).build(), null);
        assertThat(store.read(id).blob("0")).isEqualTo(blob.leaf());
        assertThatThrownBy(() -> store
                .write(new SummaryBuilder().put("0", new SummaryNode.Attachment("0".repeat(40))).build(), null))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("not there");
    }

    @Test
    void rejectsTreesWithMissingEntries() throws Exception {
        GitBlob blob = store.putBlob(new byte[0]);
        assertThatThrownBy(() -> store.putTree(List.of(new GitTree.Entry("a", true, blob.id()))))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("a blob");
        GitTree tree = store.putTree(List.of(new GitTree.Entry("a", false, blob.id())));
        assertThat(objects.get(tree.id())).isEqualTo(tree);
    }

    @Test
    void listsTreesBeforeTheirEntries() throws Exception {
        String id = store.write(tree(), null);
        assertThat(store.list(id, true)).extracting(SummaryStore.Listed::path).containsExactly(".blobs", ".blobs/0",
                ".channels", ".channels/A%20B", ".channels/A%20B/.component", ".metadata");
        assertThat(store.list(id, false)).extracting(SummaryStore.Listed::path).containsExactly(".blobs", ".channels",
                ".metadata");
        SummaryStore.Listed metadata = store.list(id, true).get(5);
        assertThat(metadata.mode()).isEqualTo("100644");
        assertThat(metadata.kind()).isEqualTo("blob");
        assertThat(metadata.size()).isEqualTo(13);
        assertThat(store.list(id, false).get(0).mode()).isEqualTo("40000");
    }

    @Test
    void includesSmallBlobsOnceWithoutAttachments() throws Exception {
        SummaryNode.Tree blobs = new SummaryBuilder()
                .put("0", new SummaryNode.Attachment(store.putBlob(new byte[] {7}).id()))
                .text(".redirectTable", "[]").build();
        String id = store.write(new SummaryBuilder().put(".blobs", blobs).text("large", "x".repeat(64 * 1024 + 1))
                .text("note", "hello").text("same", "hello").build(), null);
        SmallBlobs along = new SmallBlobs();
        JsonObject json = GitJson.tree(id, store.list(id, true, along), along);
        assertThat(json.array("tree").values().stream().map(part -> (JsonObject) part)
                .filter(part -> part.has("content")).map(part -> part.get("path") + " " + part.get("content")))
                .containsExactly("\".blobs/.redirectTable\" \"[]\"", "\"note\" \"hello\"");
    }

    @Test
    void includesLargerBlobsUpToTwoMebibytesTogether() throws Exception {
        SummaryNode.Tree channels = new SummaryBuilder().text("a", "a".repeat(1024 * 1024))
                .text("b", "b".repeat(1024 * 1024)).text("c", "c".repeat(64 * 1024 + 1))
                .text("d", "d".repeat(64 * 1024)).build();
        String id = store.write(new SummaryBuilder().put(".channels", channels).build(), null);
        SmallBlobs along = new SmallBlobs();
        assertThat(store.list(id, true, along)).filteredOn(part -> along.take(part.id()) != null)
                .extracting(SummaryStore.Listed::path).containsExactly(".channels/a", ".channels/b", ".channels/d");
    }

    @Test
    void listsAndReusesAttachmentsWithoutReadingThem() throws Exception {
        GitBlob picture = new GitBlob(new byte[100_000]);
        ObjectStore guarded = new ObjectStore() {
            @Override
            public @Nullable GitObject get(String id) {
                assertThat(id).isNotEqualTo(picture.id());
                return objects.get(id);
            }

            @Override
            public @Nullable ObjectInfo info(String id) {
                return objects.info(id);
            }

            @Override
            public void put(GitObject object) {
                objects.put(object);
            }

            @Override
            public @Nullable String ref(String name) {
                return objects.ref(name);
            }

            @Override
            public void setRef(String name, String commitId) {
                objects.setRef(name, commitId);
            }
        };
        objects.put(picture);
        SummaryStore album = new SummaryStore(guarded);
        String id = album.write(new SummaryBuilder().put("0", new SummaryNode.Attachment(picture.id()))
                .text("note", "hello").build(), null);
        SmallBlobs along = new SmallBlobs();
        assertThat(album.list(id, true, along)).extracting(SummaryStore.Listed::size).containsExactly(100_000, 5);
        assertThat(along.take(GitBlob.of("hello").id())).isNotNull();
    }

    @Test
    void limitsDepthAndSizeOfTrees() throws Exception {
        SummaryNode.Tree deep = SummaryNode.Tree.EMPTY;
        for (int i = 0; i < SummaryStore.MAX_DEPTH; i++) {
            deep = new SummaryBuilder().put("d", deep).build();
        }
        String id = store.write(deep, null);
        assertThat(store.list(id, true)).hasSize(SummaryStore.MAX_DEPTH);
        String deeper = store.putTree(List.of(new GitTree.Entry("d", true, id))).id();
        assertThatThrownBy(() -> store.read(deeper)).isInstanceOf(ProtocolException.class).hasMessageContaining("64");
        assertThatThrownBy(() -> store.list(deeper, true)).isInstanceOf(ProtocolException.class);
        // Twenty trees that each refer to the next one four times encode 4^20 entries in few bytes.
        String bomb = store.putTree(List.of()).id();
        for (int i = 0; i < 20; i++) {
            String inner = bomb;
            bomb = store.putTree(List.of("a", "b", "c", "d").stream()
                    .map(name -> new GitTree.Entry(name, true, inner)).toList()).id();
        }
        String full = bomb;
        assertThatThrownBy(() -> store.read(full)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining("200000");
        assertThatThrownBy(() -> store.list(full, true)).isInstanceOf(ProtocolException.class);
    }

    private String commit(SummaryNode.Tree tree) throws ProtocolException {
        GitCommit commit = new GitCommit(store.write(tree, null), List.of(), "a", "e", 0, "m");
        objects.put(commit);
        return commit.id();
    }

    private static SummaryNode.Tree tree() {
        return new SummaryBuilder()
                .put(".blobs", new SummaryBuilder().put("0", new SummaryNode.Blob("/wA=", true)).build())
                .put(".channels",
                        new SummaryBuilder().put("A B", new SummaryBuilder().text(".component", "{}").build()).build())
                .text(".metadata", "{\"version\":2}").build();
    }
}
