package dev.thalweg.jvm.comments;

import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and checks the member of a comment that proposes a value. The form is specified in {@code comments.md}. */
final class Proposals {
    static final String MEMBER = "proposal";
    private static final int MAX_LENGTH = 10_000;

    private Proposals() {}

    /** Returns the proposal of a stored comment, or null if it has no valid one. */
    static Comments.@Nullable Proposal read(@Nullable Target target, @Nullable JsonValue comment) {
        return member(comment) instanceof JsonObject proposal && invalid(target, proposal) == null
                ? new Comments.Proposal(Objects.requireNonNull(proposal.get("from")),
                        Objects.requireNonNull(proposal.get("to")))
                : null;
    }

    /**
     * Returns why a proposal is invalid, or null.
     *
     * @param target null for a thread on words
     */
    static @Nullable Reason invalid(@Nullable Target target, JsonValue proposal) {
        if (target == null || target.equals(Target.DOCUMENT)) {
            return Reasons.failed("only a thread on a field can propose a value");
        }
        if (!(proposal instanceof JsonObject json && json.has("from") && json.has("to"))) {
            return Reasons.failed("a proposal must have the members from and to");
        }
        int length = json.toJson().length();
        // A handle would give commenters the right to edit what it refers to.
        return length > MAX_LENGTH
                ? Reasons.tooLarge("a proposal has " + length + " characters, the limit is " + MAX_LENGTH)
                : EncodedHandles.in(json).isEmpty() ? null : Reasons.failed("a proposal must not contain handles");
    }

    /** Returns why the rule rejects a written comment because of its proposal, or null. */
    static @Nullable Reason check(StoredComment comment, @Nullable JsonValue before, @Nullable JsonValue after) {
        JsonValue proposal = member(after);
        StoredComment earlier = StoredComment.read(comment.key(), before);
        if (earlier == null) {
            return proposal == null ? null : invalid(Target.read(comment.quotation().text()), proposal);
        }
        // Otherwise a person could apply another value than the one that they have read, or that replies agree with.
        boolean same = Objects.equals(proposal, member(before))
                && (proposal == null || earlier.quotation().text().equals(comment.quotation().text()));
        return same ? null : Reasons.failed("a proposal cannot be changed; start another thread");
    }

    private static @Nullable JsonValue member(@Nullable JsonValue comment) {
        return comment instanceof JsonObject json ? json.get(MEMBER) : null;
    }
}
