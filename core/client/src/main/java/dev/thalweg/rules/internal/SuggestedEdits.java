package dev.thalweg.rules.internal;

import static dev.thalweg.text.internal.SuggestionKeys.DECIDED;
import static dev.thalweg.text.internal.SuggestionKeys.DELETION;
import static dev.thalweg.text.internal.SuggestionKeys.FORMAT;
import static dev.thalweg.text.internal.SuggestionKeys.INSERTION;

import dev.thalweg.dds.sequence.internal.Inspector;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the edits of one batch in one string only make, change and withdraw suggestions of their author. The
 * conditions are listed in docs/specifications/suggestion-checks.md.
 */
final class SuggestedEdits implements Inspector {
    private static final String DIRECT = "this edit changes the text directly";
    private static final String FOREIGN = "this edit changes a suggestion of another user";
    private static final String MALFORMED = "this edit has a malformed suggestion";
    /* Positions can be relative to the first marker with an id, so a suggested one could redirect the edits of others. */
    private static final String MARKER_ID = "markerId";
    /* The latest time that JavaScript's Date can have. */
    private static final double MAX_TIME = 8.64e15;
    private static final int MAX_ID = 256;
    private static final int MAX_OTHER = 1000;
    private static final List<String> MEMBERS = List.of("id", "author", "name", "time");

    private final String user;
    private final String name;
    /* Those in the tags that the edits have written. */
    private final Set<String> ids = new HashSet<>(2);
    /* By how many the characters with the key DECIDED have increased. */
    private long undecided;
    private @Nullable String refusal;

    /** @param user the claim of the author's token */
    SuggestedEdits(JsonObject user) {
        JsonValue id = user.get("id");
        this.user = id == null ? "" : id instanceof JsonString text ? text.value() : id.toJson();
        name = user.get("name") instanceof JsonString text ? text.value() : this.user;
    }

    /**
     * Returns why the edits are not permitted, or null if they are.
     *
     * @param authors those of the document after the batch
     */
    @Nullable
    String refusal(SuggestionAuthors authors) {
        // A restore of a state with this key would count as a decision.
        require(undecided <= 0, "this edit leaves the attribute " + DECIDED + " in the text");
        for (String id : ids) {
            // Readers would show the characters as a part of the other user's suggestion.
            require(!authors.usedByOthers(id, user), "this edit uses the id of another user's suggestion");
        }
        return refusal;
    }

    @Override
    public void inspect(SequenceEdit edit, List<Run> runs) {
        switch (edit) {
            case SequenceEdit.Insert insert -> {
                inserted(insert.properties());
                undecided += decided(insert.properties()) * insert.length();
            }
            case SequenceEdit.Remove ignored -> {
                for (Run run : runs) {
                    JsonObject insertion = SuggestionKeys.tag(run.properties(), INSERTION);
                    require(isOwn(insertion), insertion == null ? DIRECT : FOREIGN);
                    undecided -= run.removed() ? 0 : decided(run.properties()) * run.length();
                }
            }
            case SequenceEdit.Annotate annotate -> {
                for (Run run : runs) {
                    JsonObject after = Properties.apply(run.properties(), annotate);
                    annotated(run.properties(), after);
                    undecided += run.removed() ? 0 : (decided(after) - decided(run.properties())) * run.length();
                }
            }
            case SequenceEdit.Obliterate ignored ->
                    require(false, "an obliteration would also remove what other users insert at the same time");
        }
    }

    private static long decided(JsonObject attributes) {
        return attributes.has(DECIDED) ? 1 : 0;
    }

    private void inserted(JsonObject attributes) {
        require(attributes.has(INSERTION), DIRECT);
        for (int i = 0; i < attributes.size(); i++) {
            written(attributes, attributes.name(i));
            if (attributes.name(i).startsWith(FORMAT)) {
                requireDirectFormat(SuggestionKeys.pendingTag(attributes, attributes.name(i)));
            }
        }
    }

    private void annotated(JsonObject before, JsonObject after) {
        boolean ownText = isOwn(SuggestionKeys.tag(before, INSERTION));
        JsonObject oldBase = SuggestionKeys.baseAttributes(before);
        JsonObject newBase = SuggestionKeys.baseAttributes(after);
        JsonObject changed = Properties.difference(before, after);
        for (int i = 0; i < changed.size(); i++) {
            String key = changed.name(i);
            if (key.equals(INSERTION)) {
                require(ownText && after.has(key), ownText || !before.has(key) ? DIRECT : FOREIGN);
            } else if (key.startsWith(DELETION)) {
                require(key.equals(DELETION + user), FOREIGN);
            } else if (!key.equals(DECIDED)) {
                String attribute = key.startsWith(FORMAT) ? key.substring(FORMAT.length()) : key;
                JsonObject oldFormat = SuggestionKeys.pendingTag(before, FORMAT + attribute);
                JsonObject newFormat = SuggestionKeys.pendingTag(after, FORMAT + attribute);
                require((oldFormat == null || isOwn(oldFormat)) && (newFormat == null || isOwn(newFormat)), FOREIGN);
                require(ownText && newFormat == null || Objects.equals(oldBase.get(attribute), newBase.get(attribute)),
                        DIRECT);
                if (ownText) {
                    requireDirectFormat(newFormat);
                }
            }
            if (after.has(key)) {
                written(after, key);
            }
        }
    }

    /* Editors show the value `after`, but accepting only the insertion would give `before`, which its author chose. */
    private void requireDirectFormat(@Nullable JsonObject formatOfOwnText) {
        require(formatOfOwnText == null || SuggestionKeys.before(formatOfOwnText)
                .equals(Objects.requireNonNullElse(formatOfOwnText.get("after"), JsonNull.NULL)),
                "this edit suggests a format for the user's own insertion, which must be formatted directly");
    }

    /* Checks the new value of a key. */
    private void written(JsonObject attributes, String key) {
        require(!key.equals(MARKER_ID), "a suggestion cannot have the attribute " + MARKER_ID);
        if (key.equals(DECIDED)) {
            require(attributes.get(key) instanceof JsonObject decided
                    && hasOwnTag(attributes, SuggestionKeys.id(decided)), FOREIGN);
        } else if (SuggestionKeys.isReserved(key)) {
            // A format that is not pending could become so later, and then change the base.
            JsonObject tag = SuggestionKeys.pendingTag(attributes, key);
            require(tag != null && !SuggestionKeys.id(tag).isEmpty() && tag.get("time") instanceof JsonNumber time
                    && time.value() >= 0 && time.value() <= MAX_TIME, MALFORMED);
            if (tag != null) {
                if (!isOwn(tag) || !(tag.get("name") instanceof JsonString shown)
                        || !shown.value().equals(name) && !shown.value().equals(user)) {
                    require(false, "a suggestion must have the author '" + user + "' and the name '" + name + "'");
                }
                ids.add(SuggestionKeys.id(tag));
                requireLength("the id", SuggestionKeys.id(tag).length(), MAX_ID);
                requireLength("the further data", otherLength(tag, key.startsWith(FORMAT)), MAX_OTHER);
            }
        }
    }

    /* The two values of a format must equal those of its attribute, so they are content like inserted text. */
    private static int otherLength(JsonObject tag, boolean format) {
        int length = 0;
        for (int i = 0; i < tag.size(); i++) {
            String member = tag.name(i);
            if (!MEMBERS.contains(member) && !(format && (member.equals("before") || member.equals("after")))) {
                length += member.length() + tag.value(i).toJson().length();
            }
        }
        return length;
    }

    private void requireLength(String what, int length, int limit) {
        if (length > limit) {
            require(false, what + " of a suggestion has " + length + " characters, the limit is " + limit);
        }
    }

    private boolean hasOwnTag(JsonObject attributes, String id) {
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(attributes, attributes.name(i));
            if (tag != null && isOwn(tag) && SuggestionKeys.id(tag).equals(id)) {
                return true;
            }
        }
        return false;
    }

    private boolean isOwn(@Nullable JsonObject tag) {
        return tag != null && SuggestionKeys.author(tag).equals(user);
    }

    private void require(boolean condition, String reason) {
        if (!condition && refusal == null) {
            refusal = reason;
        }
    }
}
