package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.internal.Block;
import java.util.List;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** HTML in the column of a link. Its import also keeps the values without effect that an export can have. */
public interface ColumnFormat {
    /** What applies to the content of an element. */
    record Inherited(JsonObject marks, JsonObject layout, boolean preservesSpace) {
        static final Inherited NOTHING = new Inherited(JsonObject.EMPTY, JsonObject.EMPTY, false);
    }

    /** The blocks of a document, and the rules by which they were read. */
    interface Reading {
        List<Block> blocks();

        Inherited inside(Element element, Inherited outside);

        /** Returns whether an element separates paragraphs. */
        boolean isBlock(Element element);
    }

    /** The superclass of {@link RichTextFormat}. */
    abstract class Owner {
        protected abstract ColumnFormat forColumns(boolean keepsMarkup);
    }

    /** Returns the format of a column whose HTML is written anew from the text. */
    static ColumnFormat forColumns() {
        Owner html = RichTextFormat.HTML;
        return html.forColumns(false);
    }

    /** Returns the format of a column whose markup is kept. */
    static ColumnFormat forKeptMarkup() {
        Owner html = RichTextFormat.HTML;
        return html.forColumns(true);
    }

    RichTextFormat format();

    /**
     * Returns the export of a text that was set to some HTML, in a fraction of the time that setting it takes.
     *
     * @throws IllegalArgumentException if it is nested too deeply
     */
    String rewritten(String html);

    /**
     * Reads a document, and may change it.
     *
     * @throws IllegalArgumentException if it is nested too deeply
     */
    Reading read(Document document, HtmlTrace trace);
}
