package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.HtmlTrace;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Makes {@link HtmlReader} available to links. */
record HtmlColumns(RichTextFormat format, Input.Source source) implements ColumnFormat {
    private record Result(List<Block> blocks, Styles styles, Input input) implements Reading {
        @Override
        public Inherited inside(Element element, Inherited outside) {
            Map<String, String> style = styles.of(element);
            HtmlFormatting formatting = new HtmlFormatting(element, style, isBlock(element), input.source);
            return new Inherited(formatting.marks(outside.marks(), input), formatting.layout(outside.layout()),
                    formatting.preservesSpace(outside.preservesSpace()));
        }

        @Override
        public boolean isBlock(Element element) {
            return HtmlReader.isBlock(element);
        }
    }

    @Override
    public String rewritten(String html) {
        return Format.HTML.write(Format.HTML.read(html, new Input(Schema.STANDARD, InputLimits.NONE, source)));
    }

    @Override
    public Reading read(Document document, HtmlTrace trace) {
        Input input = new Input(Schema.STANDARD, InputLimits.NONE, source);
        return new Result(HtmlReader.read("", document, input, trace), new Styles(document, true), input);
    }
}
