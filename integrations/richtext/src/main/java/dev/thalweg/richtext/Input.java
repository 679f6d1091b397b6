package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The reading of one input: the blocks so far, which stay within the limits, and what was left out. */
final class Input {
    private static final int MAX_URL = 200;

    /** What an input is, which decides how much of it is read. */
    enum Source {
        DOCUMENT,
        /** The column of a link. It is read {@link Input#exact}. */
        COLUMN,
        /** Such a column with kept markup. It also has the indents of other editors, and resets of inherited formats. */
        KEPT_COLUMN
    }

    final Schema schema;
    final Source source;
    final InputLimits limits;
    /** Whether to keep values without effect, such as an empty {@code alt}, so that an export is read back as it is. */
    final boolean exact;
    final List<Block> blocks = new ArrayList<>();
    /** The containers of the next block. */
    final List<Container> path = new ArrayList<>();
    final Set<Omission> omissions = new LinkedHashSet<>();
    /** The omissions that are images, or words that the input shows. */
    final Set<Omission> losses = new LinkedHashSet<>();
    /** The length of the images that the input embeds. */
    long images;
    private long textLength;
    private long expandedLength;
    private long memory;

    Input(Schema schema, InputLimits limits) {
        this(schema, limits, Source.DOCUMENT);
    }

    Input(Schema schema, InputLimits limits, Source source) {
        this.source = source;
        exact = source != Source.DOCUMENT;
        this.schema = schema;
        this.limits = limits;
    }

    /** Checks the length, and returns the source without a byte order mark and with {@code \n} between lines. */
    String clean(String source) {
        images = InputLimits.imageLength(source);
        limits.checkLength(source.length() - images);
        limits.checkImages(images);
        String text = source.replace("\r\n", "\n").replace('\r', '\n');
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    void add(JsonObject marker, List<Run> runs) {
        Block block = new Block(schema, marker, path);
        block.runs.addAll(runs);
        blocks.add(block);
        limits.checkBlocks(blocks.size());
        InputLimits.checkDepth(path.size());
        // What looked like an embedded image may have been text.
        textLength += runs.stream().mapToLong(run -> run.text().length()).sum();
        limits.checkLength(textLength);
        expand(InputLimits.expandedLength(block));
        memory += InputLimits.memory(block);
        limits.checkMemory(memory);
    }

    void expand(long length) {
        expandedLength += length;
        limits.checkExpandedLength(expandedLength);
    }

    void omit(String kind, String content) {
        omit(kind, content, kind.equals("image"));
    }

    void omit(String kind, String content, boolean isLoss) {
        Omission omission = new Omission(kind, content);
        omissions.add(omission);
        if (isLoss) {
            losses.add(omission);
        }
    }

    /** Reports a link or an image. An embedded file would make the report as large as the input. */
    void omitUrl(String kind, String url) {
        omit(kind, url.startsWith("data:") && url.length() > MAX_URL ? url.substring(0, MAX_URL) + "…" : url);
    }
}
