package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a {@link Patcher} needs to know about formats and objects. No method changes the elements that it gets. */
public interface Content {
    /** The member of a format that hides the mark of a paragraph. */
    String HIDDEN = "hidden";
    /** The value of a reference whose shown text comes from an earlier redline, and may be wrong by now. */
    String RENUMBERED = "renumbered";

    /** A paragraph of the file with its format. */
    record Model(Node paragraph, JsonObject format) {}

    /** Returns the paragraph of the file that a new one with some words is to look like. */
    Model model(JsonObject format, String words, Node near);

    /** Returns whether two formats of characters or paragraphs are the same in a file. */
    boolean isSame(Unit.Kind kind, JsonObject base, JsonObject present);

    /** Returns the properties that give a paragraph another format, without those of its mark and its section. */
    Node paragraph(Node properties, JsonObject has, JsonObject wanted, Node near);

    /** Returns the properties that give a run the format of a unit, in a paragraph with some properties and a format. */
    Node run(Node properties, Unit unit, Node paragraph, JsonObject format);

    /** Returns whether an object of the file can stand for its partner. */
    boolean keeps(Unit base, Unit present);

    /** Returns the text that a reference of the file must show now, or null if it stays. */
    @Nullable
    String shownText(Unit base, Unit present);

    /** Returns the children of runs for a new object. A note also gets an empty element as its {@link Unit#node}. */
    List<Node> object(Unit unit, Node near);

    /** Returns the element of the note that an object of the file refers to. */
    @Nullable
    Node note(Unit base);

    /** Returns the properties of a new table. */
    Node table();

    /** Reports a difference that the file does not get, or gets only in part. */
    void omit(String kind, String content);
}
