package dev.thalweg.released;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.released.StoredLease.Lease;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads a lease with images, mentions, threads on fields, and a tree that was added with an initial value. */
final class StoredHandover {
    private static final long LIMIT_SECONDS = 60;

    record Meters(int water, int gas) {
        static final DocumentType<TypedTree<Meters>> TYPE = DocumentType
                .of(parts -> parts.tree("meters", TreeTypes.of("released", Meters.class), new Meters(1, 2)));
    }

    private StoredHandover() {}

    static JsonValue read(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = StoredLease.client(address, "reader", List.of(Scopes.READ));
                SharedDocument<Lease> document = client.openExisting(id, Lease.TYPE).get(LIMIT_SECONDS,
                        TimeUnit.SECONDS)) {
            document.synced().get(LIMIT_SECONDS, TimeUnit.SECONDS);
            List<String> images = new ArrayList<>();
            for (String path : document.read(lease -> RichTexts.attachments(lease.text().collaborative()))) {
                images.add(new String(document.readBlob(new Handle(path)).get(LIMIT_SECONDS, TimeUnit.SECONDS),
                        StandardCharsets.UTF_8));
            }
            Meters meters = client.read(id, Meters.TYPE, tree -> tree.root().value()).get(LIMIT_SECONDS,
                    TimeUnit.SECONDS);
            return document.read(lease -> JsonObject.builder()
                    .put("text", RichTexts.toPlainText(lease.text().collaborative()))
                    .put("images", JsonArray.ofStrings(images)).put("water", meters.water()).put("gas", meters.gas())
                    .put("threads", JsonArray.ofStrings(lease.comments().threads().stream()
                            .map(thread -> describe(lease.comments(), thread)).sorted().toList()))
                    .build());
        }
    }

    private static String describe(Comments comments, CommentThread thread) {
        Target target = thread.target();
        var first = thread.comments().getFirst();
        return first.author().id() + " on " + target.part() + "/" + target.field() + ": " + first.body() + " "
                + comments.mentions(thread.id(), first.id()).stream().map(Author::id).toList();
    }
}
