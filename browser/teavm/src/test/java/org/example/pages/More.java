package org.example.pages;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Consumer;

/** Uses a real service, and prints the same lines on the JVM and in a page. */
public final class More {
    record Order(String article, int amount) {}

    record Parts(TypedTree<Order> order, SharedString terms, Comments comments) {}

    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("order", TreeTypes.of("shop", Order.class)), parts.object("terms", SharedString.TYPE),
            Comments.in(parts, "comments")));

    private More() {}

    public static void main(String service, String folder, Consumer<String> out) {
        var client = ThalwegClient.at(service, new InsecureTokenProvider(Mistakes.KEY, "Ada"));
        String id = "more-" + UUID.randomUUID();
        Path store = Path.of(folder);
        var document = client.open(id, TYPE, store, parts -> parts.order().initialize(new Order("Sand", 1))).join();
        document.edit(parts -> parts.terms().insertText(0, "Pay within 30 days (net)"));
        document.edit(parts -> parts.comments().add(parts.terms(), "30 days (net)", new Author("ada", "Ada"),
                "Too long"));
        document.synced().join();
        var version = client.saveVersion(id, "First").join();
        var draft = client.draft(id, TYPE).join();
        draft.edit(parts -> parts.order().root().set("amount", 7));
        draft.merge().join();
        out.accept("read " + client.read(id, TYPE, parts -> parts.order().root().value()).join());
        out.accept("threads " + client.read(id, TYPE, parts -> parts.comments().threads().size()).join());
        out.accept("version " + client.namedVersions(id).join().getFirst().name());
        out.accept("history " + !client.history(id).join().periods().isEmpty());
        var old = client.openAt(id, version.sequenceNumber(), TYPE).join();
        out.accept("then " + old.read(parts -> parts.order().root().value()));
        client.restore(id, version.sequenceNumber()).join();
        out.accept("restored " + client.read(id, TYPE, parts -> parts.order().root().value()).join());
        var handle = document.uploadBlob(new byte[] {1, -2, 3}).join();
        out.accept("blob " + Arrays.toString(document.readBlob(handle).join()));
        var text = client.openText("text-" + id).join();
        text.edit(rich -> rich.insert(0, "local first"));
        text.synced().join();
        var same = client.openText("text-" + id).join();
        same.synced().join();
        out.accept("text " + same.read(rich -> rich.text()));
        var kept = client.openText("kept-" + id, store).join();
        kept.disconnect();
        kept.edit(rich -> rich.insert(0, "on the device"));
        kept.close();
        kept.closed().join();
        var again = client.openText("kept-" + id, store).join();
        out.accept("stored text " + again.read(rich -> rich.text()));
        again.synced().join();
        again.close();
        again.closed().join();
        document.close();
        document.closed().join();
        client.clearStore(store).join();
        client.close();
        text.closed().join();
    }
}
