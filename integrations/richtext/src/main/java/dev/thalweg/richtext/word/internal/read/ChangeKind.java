package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The kinds of tracked changes. A character of a file has at most one change of each. */
public enum ChangeKind {
    INSERTION(SuggestionKeys.INSERTION), DELETION(SuggestionKeys.DELETION), FORMAT(SuggestionKeys.FORMAT);

    /** Gets the change of one character. */
    public interface Visitor {
        void visit(int at, ChangeKind kind, JsonObject tag);
    }

    private final String prefix;

    ChangeKind(String prefix) {
        this.prefix = prefix;
    }

    /** Visits all changes of a text in their order. */
    public static void visit(FlatText text, Visitor visitor) {
        for (int at = 0; at < text.length(); at++) {
            if (SuggestionKeys.hasReserved(text.attributes(at))) {
                for (ChangeKind kind : values()) {
                    JsonObject tag = kind.tag(text, at);
                    if (tag != null) {
                        visitor.visit(at, kind, tag);
                    }
                }
            }
        }
    }

    /** Returns null without such a change, and outside of the text. */
    public @Nullable JsonObject tag(FlatText text, int at) {
        return this == INSERTION ? Tags.insertion(text.attributes(at)) : Tags.first(text.attributes(at), prefix);
    }

    /** Returns whether a character has such a change, and that passes a test. */
    public boolean has(FlatText text, int at, Predicate<JsonObject> test) {
        JsonObject tag = tag(text, at);
        return tag != null && test.test(tag);
    }

    /** Alters the tags of a character's change. That of a format has one for each attribute. */
    public void update(FlatText text, int at, UnaryOperator<JsonObject> change) {
        JsonObject attributes = text.attributes(at);
        for (String key : Attributes.names(attributes)) {
            if (this == INSERTION ? key.equals(prefix) : key.startsWith(prefix)) {
                attributes = attributes.with(key, change.apply(Attributes.object(attributes, key)));
            }
        }
        // The characters of a run share one object.
        text.setAttributes(at, attributes.equals(text.attributes(at - 1)) ? text.attributes(at - 1) : attributes);
    }
}
