package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A comment as the map has it, under the key {@code THREAD/COMMENT}. The form is specified in {@code comments.md}.
 *
 * @param order 0 for the first comment, and otherwise more than that of all comments that its author has seen
 * @param listed the stored mentions, of which {@link #mentions} count
 */
record StoredComment(String thread, Comment comment, double order, Quotation quotation, List<Author> listed) {
    static final int MAX_BODY = 10_000;
    static final Comparator<StoredComment> ORDER = Comparator.comparingDouble(StoredComment::order)
            .thenComparing(each -> each.comment.created()).thenComparing(each -> each.comment.id());

    /** Returns the comment of an entry, or null if the key or the value has another form. */
    static @Nullable StoredComment read(String key, @Nullable JsonValue value) {
        int slash = key.indexOf('/');
        Author author = author(value);
        if (slash < 1 || slash != key.lastIndexOf('/') || slash == key.length() - 1 || author == null
                || !(value instanceof JsonObject json && json.get("body") instanceof JsonString body
                        && json.get("created") instanceof JsonNumber created
                        && json.get("order") instanceof JsonNumber order
                        && json.get("text") instanceof JsonString text
                        && json.get("quote") instanceof JsonString quote)) {
            return null;
        }
        String before = string(json, "before");
        String after = string(json, "after");
        JsonValue edited = json.get("edited");
        if (edited != null && !(edited instanceof JsonNumber)
                || (before == null || after == null) && (json.has("before") || json.has("after"))) {
            return null;
        }
        Surroundings around = Surroundings.read(json.get("around"));
        Handle handle;
        try {
            handle = new Handle(text.value());
        } catch (IllegalArgumentException noPath) {
            return null;
        }
        return new StoredComment(key.substring(0, slash),
                new Comment(key.substring(slash + 1), author, body.value(), time(created),
                        edited instanceof JsonNumber millis ? time(millis) : null),
                order.value(), new Quotation(handle, quote.value(),
                        around == null && before != null && after != null ? Surroundings.of(before, after) : around),
                Mentions.read(json.get("mentions")));
    }

    /** Returns the resolution that is stored under the id of a thread, or null if the value has another form. */
    static CommentThread.@Nullable Resolution resolution(@Nullable JsonValue value) {
        Author author = author(value);
        return author != null && value instanceof JsonObject json && json.get("time") instanceof JsonNumber time
                ? new CommentThread.Resolution(author, time(time)) : null;
    }

    /** Returns the first members of a comment or a resolution. */
    static JsonObject.Builder signed(Author author) {
        return JsonObject.builder().put("author", author.id()).put("name", author.name());
    }

    /** Returns why a text cannot be the body of a comment, or null if it can. */
    static @Nullable Reason invalidBody(String body) {
        return body.isBlank() ? Reasons.failed("a comment must not be blank")
                : body.length() > MAX_BODY ? Reasons.commentTooLong(body.length(), MAX_BODY) : null;
    }

    List<Author> mentions() {
        return Mentions.in(comment.body(), listed);
    }

    String key() {
        return thread + "/" + comment.id();
    }

    JsonObject toJson() {
        Surroundings around = quotation.around();
        return signed(comment.author()).put("body", comment.body())
                .put("created", JsonValue.of((double) comment.created().toEpochMilli()))
                .put("order", JsonValue.of(order)).put("text", quotation.text().path()).put("quote", quotation.quote())
                .putIfPresent("around", around == null ? null : around.toJson())
                .putIfPresent("mentions", Mentions.toJson(comment.body(), listed)).build();
    }

    private static @Nullable Author author(@Nullable JsonValue value) {
        return value instanceof JsonObject json && json.get("author") instanceof JsonString id
                && json.get("name") instanceof JsonString name ? new Author(id.value(), name.value()) : null;
    }

    private static @Nullable String string(JsonObject json, String name) {
        return json.get(name) instanceof JsonString value ? value.value() : null;
    }

    private static Instant time(JsonNumber millis) {
        return Instant.ofEpochMilli((long) millis.value());
    }
}
