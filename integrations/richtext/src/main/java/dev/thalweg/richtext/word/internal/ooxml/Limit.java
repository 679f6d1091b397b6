package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.richtext.internal.InputLimits;

/** What bounds the time and the memory that a file can demand, in addition to {@link InputLimits}. */
public enum Limit {
    FILE(256_000_000, "bytes"),
    ENTRIES(10_000, "entries"),
    XML(64_000_000, "bytes of XML"),
    TAG(4_000_000, "bytes in one tag"),
    NAMES(5_000, "different names in the XML of one part"),
    NODES(1_000_000, "elements and attributes in its styles, notes, comments and largest paragraph or table"),
    PATCHED_NODES(2_000_000, "elements and texts in the parts that a redline changes"),
    UNPACKED(512_000_000, "bytes in all its parts"),
    PICTURE(32_000_000, "bytes in one picture"),
    PICTURES(256_000_000, "bytes of pictures"),
    TEMPLATE(32_000_000, "bytes in the headers and footers of a template"),
    TEMPLATE_PARTS(200, "parts in the headers and footers of a template"),
    STORED(10_000_000, "characters in the stored form of its paragraphs and formats"),
    LISTS(50_000, "definitions of lists"),
    BOOKMARKS(200_000, "bookmarks"),
    COMMENTS(10_000, "comments"),
    COMMENT_TEXT(4_000_000, "characters in comments"),
    OMISSIONS(4_000_000, "characters that would be left out");

    private final long most;
    private final String unit;

    Limit(long most, String unit) {
        this.most = most;
        this.unit = unit;
    }

    public void check(long value) {
        if (value > most) {
            throw new IllegalArgumentException(
                    "the file has at least " + value + " " + unit + ", and the limit is " + most);
        }
    }
}
