package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The limits of what the rule accepts in a thread. Each method returns why a value exceeds them, or null. */
final class CommentLimits {
    /* The id of a suggestion's thread begins with the percent-encoded id of that suggestion. */
    private static final int MAX_THREAD_ID = 1000;
    private static final int MAX_ID = 256;
    private static final int MAX_NAME = 256;
    /* In the path of a target, a character of a key can take nine. */
    private static final int MAX_PATH = 4000;
    private static final int MAX_OTHER = 1000;
    /* The range of JavaScript's Date. */
    private static final double MAX_TIME = 8.64e15;
    /* The rule compares the author and the name with the token. */
    private static final Set<String> OF_COMMENT = Set.of("author", "name", "body", "created", "edited", "order", "text",
            "quote", "mentions", Proposals.MEMBER);

    private CommentLimits() {}

    /** Checks the id, which the comments, the resolution and the anchor of a thread repeat. */
    static @Nullable Reason threadId(String id) {
        return length("the id of a thread", id.length(), MAX_THREAD_ID);
    }

    /** Checks what a reply copies from its thread. */
    static @Nullable Reason thread(StoredComment comment) {
        return first(threadId(comment.thread()),
                length("a quotation", comment.quotation().quote().length(), Quotation.MAX_QUOTE),
                length("the path of a thread's text or target", comment.quotation().text().path().length(), MAX_PATH));
    }

    /**
     * Checks the rest of a comment, except for its body. An edit may keep what the comment has already.
     *
     * @param before empty for a new comment
     */
    static @Nullable Reason comment(String id, JsonObject before, JsonObject after) {
        return first(before.size() > 0 ? null : length("the id of a comment", id.length(), MAX_ID),
                time("created", before, after), time("edited", before, after),
                mentions(before.get("mentions"), after.get("mentions")),
                others("a comment", otherLength(before), otherLength(after)));
    }

    static @Nullable Reason resolution(JsonObject value) {
        return first(time("time", JsonObject.EMPTY, value),
                others("a resolution", 0, lengthWithout(Set.of("author", "name", "time"), value)));
    }

    /** Checks the properties of an interval. */
    static @Nullable Reason anchor(JsonObject before, JsonObject after) {
        return others("an anchor", lengthWithout(Set.of(), before), lengthWithout(Set.of(), after));
    }

    private static @Nullable Reason mentions(@Nullable JsonValue before, @Nullable JsonValue after) {
        if (after == null || after.equals(before)) {
            return null;
        }
        if (after instanceof JsonArray array && array.size() > Mentions.MAX) {
            return Reasons.tooManyMentions(array.size(), Mentions.MAX);
        }
        List<Author> added = Mentions.read(after);
        if (!(after instanceof JsonArray array) || array.size() != added.size()) {
            return Reasons.failed("the mentions of a comment must be an array of users with the strings id and name");
        }
        Mentions.read(before).forEach(added::remove);
        return added.stream().map(user -> first(length("the id of a mentioned user", user.id().length(), MAX_ID),
                length("the name of a mentioned user", user.name().length(), MAX_NAME))).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }

    private static int otherLength(JsonObject comment) {
        int length = lengthWithout(OF_COMMENT, comment);
        if (comment.get("mentions") instanceof JsonArray mentions) {
            for (JsonValue mention : mentions.values()) {
                length += mention instanceof JsonObject user ? lengthWithout(Set.of("id", "name"), user) : 0;
            }
        }
        return length;
    }

    private static int lengthWithout(Set<String> names, JsonObject value) {
        int length = 0;
        for (int i = 0; i < value.size(); i++) {
            length += names.contains(value.name(i)) ? 0 : value.name(i).length() + value.value(i).toJson().length();
        }
        return length;
    }

    private static @Nullable Reason others(String owner, int before, int after) {
        return after <= before ? null : length("the further data of " + owner, after, MAX_OTHER);
    }

    private static @Nullable Reason time(String member, JsonObject before, JsonObject after) {
        return after.get(member) instanceof JsonNumber time && Math.abs(time.value()) > MAX_TIME
                && !time.equals(before.get(member))
                        ? Reasons.failed(
                                "the member " + member + " is " + time.toJson() + ", the limit of times is 8.64e15")
                        : null;
    }

    private static @Nullable Reason length(String what, int length, int limit) {
        return length > limit ? Reasons.tooLarge(what + " has " + length + " characters, the limit is " + limit) : null;
    }

    private static @Nullable Reason first(@Nullable Reason... reasons) {
        for (Reason reason : reasons) {
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }
}
