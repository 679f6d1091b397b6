package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes up stored contents, with everything that concurrent edits and other schemas can leave behind. */
public final class RandomDocuments {
    private static final List<String> WORDS = List.of("oak", "elm", "ash", "the", "fir", " ", " ", " ", " ", " ", "木立",
            "🌳", "\u2028", "*", "_", "`", "#", "-", "+", "1.", "|", "\\", "<b>", "&amp;", "~~", "[", "](", "!", "\"",
            "\t", "\u00A0", ">", "=", "```");
    private static final List<String> MARKS = List.of("{}", "{}", "{}", "{}", "{}", "{'bold':true}", "{'italic':true}",
            "{'bold':true,'italic':true}", "{'strike':true}", "{'bold:1':true}",
            "{'code':true}", "{'underline':true}", "{'tint':'red'}", "{'superscript':true}",
            "{'subscript':true,'highlight':{'color':'#fd0'}}", "{'textStyle':{'color':'red','fontFamily':'A b'}}",
            "{'textStyle.color':[null,'red'],'textStyle.fontSize':[null,'9px']}", "{'note:1':{'id':1}}",
            "{'note:1':{'id':1},'note:2':{'id':2}}",
            "{'link':{'href':'/a b(','target':'_top'}}", "{'link':{'href':'/c','title':'x|y'},'code':true}");
    private static final List<String> EMBEDS = List.of("{'$embed':'mention','$.id':'u1','$.label':'Ada L'}",
            "{'$embed':'image','$.src':'/i.png','$.alt':'a *b'}", "{'$embed':'formula'}",
            "{'$embed':'inlineMath','$.latex':'a_1 < *b*'}", "{'$embed':'emoji','$.name':'oak'}");
    private static final List<String> BLOCKS = List.of("{'$block':'paragraph'}", "{'$block':'paragraph'}",
            "{'$block':'paragraph'}", "{'$block':'paragraph','$.textAlign':'right'}", "{'$block':'heading'}",
            "{'$block':'heading','$.level':3}", "{'$block':'codeBlock','$.language':'c'}", "{'$block':'callout'}",
            "{'$block':'blockMath','$.latex':'x|y'}", "{'$block':'youtube','$.src':'https://example.org/v'}",
            "{'$block':'horizontalRule'}", "{'$block':'image','$.src':'/b.png','$.width':9}");
    private static final List<String> CONTAINERS = List.of("[{'type':'blockquote'}]", "[{'type':'details'}]",
            "[{'type':'blockquote','first':true}]", "[{'type':'bulletList'},{'type':'listItem','first':true}]",
            "[{'type':'bulletList'},{'type':'listItem'}]", "[{'type':'listItem'}]",
            "[{'type':'bulletList','first':true},{'type':'listItem','first':true}]",
            "[{'type':'taskList'},{'type':'taskItem','first':true}]", "[{'type':'taskList'},{'type':'listItem'}]",
            "[{'type':'taskList'},{'type':'taskItem','first':true,'attrs':{'checked':true}}]",
            "[{'type':'orderedList'},{'type':'listItem','first':true}]",
            "[{'type':'orderedList','attrs':{'start':3}},{'type':'listItem','first':true}]");

    private final Random random;

    public RandomDocuments(Random random) {
        this.random = random;
    }

    static JsonValue json(String text) {
        return parse(text.replace('\'', '"'));
    }

    static JsonValue parse(String text) {
        try {
            return JsonValue.parse(text, new JsonLimits(256, Integer.MAX_VALUE));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private String any(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    public List<TextEdit> contents(int blocks) {
        List<TextEdit> contents = new ArrayList<>();
        List<JsonValue> path = new ArrayList<>();
        for (int i = 0; i < blocks; i++) {
            if (random.nextInt(3) == 0) {
                path.clear();
                for (int depth = random.nextInt(3); depth > 0; depth--) {
                    path.addAll(((JsonArray) json(any(CONTAINERS))).values());
                }
            }
            if (random.nextInt(8) == 0) {
                table(path, contents);
            } else if (random.nextInt(12) == 0) {
                List<JsonValue> details = new ArrayList<>(path);
                details.add(json("{'type':'details','first':true}"));
                block(details, "{'$block':'detailsSummary'}", contents);
                details.set(path.size(), json("{'type':'details'}"));
                details.add(json("{'type':'detailsContent','first':true}"));
                block(details, any(BLOCKS), contents);
            } else {
                block(path, any(BLOCKS), contents);
            }
        }
        return contents;
    }

    private void table(List<JsonValue> outer, List<TextEdit> contents) {
        boolean irregular = random.nextInt(3) == 0;
        int columns = 1 + random.nextInt(3);
        for (int row = random.nextInt(3); row >= 0; row--) {
            for (int column = 0; column < columns; column++) {
                List<JsonValue> path = new ArrayList<>(outer);
                path.addAll(
                        ((JsonArray) json("[{'type':'table'},{'type':'tableRow','id':'r%d'},{'type':'%s','id':'c%d'%s}]"
                                .formatted(row, row == 2 ? "tableHeader" : "tableCell",
                                        irregular ? random.nextInt(4) : column,
                                        irregular
                                                ? any(List.of("", "", ",'attrs':{'colspan':2}",
                                                        ",'attrs':{'rowspan':2}"))
                                                : "")))
                                .values());
                boolean merged = irregular && random.nextInt(4) == 0;
                block(path, merged ? "{'$block':'paragraph','$merged':{'row':'r%d','column':'c%d'}}"
                        .formatted(row + 1, random.nextInt(4)) : irregular ? any(BLOCKS) : BLOCKS.getFirst(), contents);
                if (merged) {
                    contents.add(new TextEdit.Insert(any(WORDS)));
                }
            }
        }
    }

    private void block(List<JsonValue> path, String type, List<TextEdit> contents) {
        JsonObject marker = (JsonObject) json(type);
        if (random.nextInt(12) > 0) {
            contents.add(new TextEdit.Insert(Schema.MARKER,
                    path.isEmpty() ? marker : marker.with("$in", new JsonArray(path))));
        }
        boolean atom = new Block(Schema.STANDARD, marker, List.of()).isAtom() && random.nextInt(8) > 0;
        JsonObject marks = JsonObject.EMPTY;
        for (int count = atom ? 0 : random.nextInt(7); count > 0; count--) {
            marks = random.nextBoolean() ? marks : (JsonObject) json(any(MARKS));
            contents.add(random.nextInt(14) == 0
                    ? new TextEdit.Insert(Schema.MARKER,
                            Attributes.merge(JsonObject.EMPTY, marks, (JsonObject) json(any(EMBEDS))))
                    : new TextEdit.Insert(any(random.nextBoolean() ? WORDS.subList(0, 10) : WORDS), marks));
        }
        if (random.nextInt(12) > 0) {
            contents.add(new TextEdit.Insert("\n"));
        }
    }

    /** Deletes, inserts and moves some parts. */
    public List<TextEdit> changed(List<TextEdit> contents) {
        List<TextEdit> changed = new ArrayList<>(contents);
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            int from = random.nextInt(changed.size() + 1);
            List<TextEdit> range = changed.subList(from, Math.min(changed.size(), from + random.nextInt(6)));
            List<TextEdit> removed = List.copyOf(range);
            range.clear();
            changed.addAll(random.nextInt(changed.size() + 1), switch (random.nextInt(4)) {
                case 0 -> removed;
                case 1 -> contents(1);
                case 2 -> List.of(new TextEdit.Insert(any(WORDS), (JsonObject) json(any(MARKS))));
                default -> List.<TextEdit>of();
            });
        }
        return changed;
    }
}
