package dev.thalweg.richtext.word;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Edits a stored text as an editor does, directly or with suggestions. It leaves pending suggestions alone. */
final class RandomEdits {
    static final Author SUGGESTER = new Author("sue", "Sue");
    private static final List<String> WORDS = List.of("reasonable", "in writing", "R&D <draft>", "ninety (90)", "the");

    private final CollaborativeText target;
    private final Random random;
    private FlatText text = new FlatText();
    private @Nullable JsonObject tag;

    RandomEdits(CollaborativeText target, long seed) {
        this.target = target;
        random = new Random(seed);
    }

    void play(int edits) {
        for (int done = 0, attempts = 0; done < edits && attempts < 50 * edits; attempts++) {
            text = FlatText.of(target.contents());
            tag = random.nextInt(3) > 0 ? null : Tags.of(newId(), SUGGESTER, TestFiles.TIME.toEpochMilli());
            int start = pick(at -> text.startsBlock(at) && isFree(at, text.lineEnd(at) + 1)
                    && Clause.TYPES.contains(Attributes.string(text.attributes(at), Schema.BLOCK, "")));
            done += start >= 0 && edit(start, text.lineEnd(start), random.nextInt(15)) ? 1 : 0;
        }
    }

    private String newId() {
        return Long.toString(random.nextLong(1L << 40), 36);
    }

    private int pick(IntPredicate wanted) {
        int[] places = IntStream.range(0, text.length()).filter(wanted).toArray();
        return places.length == 0 ? -1 : places[random.nextInt(places.length)];
    }

    private boolean isFree(int from, int to) {
        return to <= text.length()
                && IntStream.range(from, to).noneMatch(at -> SuggestionKeys.hasReserved(text.attributes(at)));
    }

    private boolean edit(int start, int end, int kind) {
        JsonObject marker = text.attributes(start);
        int from = pick(at -> at > start && at < end && (at == start + 1 || text.charAt(at - 1) == ' '));
        if (from < 0) {
            return false;
        }
        int to = from;
        for (int words = 1 + random.nextInt(4); to < end && words > 0; to++) {
            words -= text.charAt(to) == ' ' ? 1 : 0;
        }
        JsonObject marks = Attributes.filter(text.attributes(from), key -> !key.startsWith("$"));
        TextEdit.Insert words = new TextEdit.Insert(WORDS.get(random.nextInt(WORDS.size())) + " ", marks);
        // A paragraph that is alone in its cell or note stays.
        boolean hasNext = text.startsBlock(end + 1) && isFree(end + 1, end + 2)
                && isBeside(marker, text.attributes(end + 1));
        Clause clause = Clause.of(marker);
        boolean heading = "heading".equals(Attributes.string(marker, Schema.BLOCK));
        switch (kind) {
            case 0 -> replace(from, from, words);
            case 1 -> replace(from, to);
            case 2 -> replace(from, to, words);
            case 3 -> {
                // A mark that repeats the style of a heading or a link is not read back.
                String mark = random.nextBoolean() || heading ? "strike" : random.nextBoolean() ? "bold" : "italic";
                for (int at = from; at < to; at++) {
                    format(at, mark, marks.has(mark) || text.charAt(at) == '\uFFFC' ? JsonNull.NULL : Attributes.TRUE);
                }
            }
            case 4 -> format(start, "$.textAlign", JsonValue.of(random.nextBoolean() ? "center" : "right"));
            case 5 -> replace(from, from, newline(), copy(marker));
            case 6 -> replace(end + 1, end + 1, copy(marker), words, newline());
            case 7, 8 -> {
                // A long heading is read back as an ordinary paragraph.
                hasNext &= kind == 7 || !heading;
                if (hasNext) {
                    replace(kind == 7 ? start : end, kind == 7 ? end + 1 : end + 2);
                }
                return hasNext;
            }
            case 9 -> {
                int level = clause == null ? -1 : clause.level() + (random.nextBoolean() ? 1 : -1);
                if (clause == null || level < 0 || !LiveContent.hasLabel(clause.at(level, false))) {
                    return false;
                }
                format(start, Clause.NUMBER, clause.at(level, false).toJson());
            }
            case 10 -> {
                return !marker.has(ComputedLabels.NOTE_ID) && note(to);
            }
            case 11 -> {
                int other = pick(
                        at -> Clause.of(text.attributes(at)) instanceof Clause each && LiveContent.hasLabel(each));
                if (other >= 0) {
                    replace(from, from, embed(ComputedLabels.REFERENCE, "target",
                            Attributes.string(text.attributes(other), Clause.ID, "")));
                }
                return other >= 0;
            }
            case 12 -> {
                int place = pick(at -> at > end + 1 && text.startsBlock(at) && isFree(at, at + 1)
                        && isBeside(marker, text.attributes(at)));
                if (hasNext && place >= 0) {
                    replace(place, place, slice(start, end + 1).toArray(TextEdit.Insert[]::new));
                    replace(start, end + 1);
                }
                return hasNext && place >= 0;
            }
            default -> {
                return row(kind == 13);
            }
        }
        return true;
    }

    private static boolean isBeside(JsonObject marker, JsonObject other) {
        return cell(marker).equals(cell(other)) && Clause.TYPES.contains(Attributes.string(other, Schema.BLOCK, ""))
                && Attributes.string(marker, ComputedLabels.NOTE_ID, "")
                        .equals(Attributes.string(other, ComputedLabels.NOTE_ID, ""));
    }

    private static List<JsonObject> cell(JsonObject marker) {
        return Entries.of(marker).subList(0, Entries.cellDepth(Entries.of(marker)));
    }

    private boolean note(int at) {
        int old = pick(
                each -> LiveContent.isEmbed(text.attributes(each), ComputedLabels.NOTE) && isFree(each, each + 1));
        if (old >= 0 && random.nextBoolean()) {
            replace(old, old + 1);
            return true;
        }
        String id = newId();
        replace(text.length(), text.length(),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with(ComputedLabels.NOTE_ID, JsonValue.of(id))),
                new TextEdit.Insert("Agreed by phone.\n", JsonObject.EMPTY));
        replace(at, at, embed(ComputedLabels.NOTE, "id", id));
        return true;
    }

    private boolean row(boolean inserts) {
        int any = pick(at -> text.startsBlock(at) && cell(text.attributes(at)).size() == 3);
        List<JsonObject> path = any < 0 ? List.of() : cell(text.attributes(any));
        List<Integer> table = text.markers().stream().filter(at -> any >= 0 && text.startsBlock(at)
                && Entries.of(text.attributes(at)).contains(path.getFirst())).toList();
        List<Integer> own = table.stream().filter(at -> Entries.of(text.attributes(at)).contains(path.get(1))).toList();
        if (own.size() == table.size()
                || table.stream().anyMatch(at -> text.attributes(at).toJson().contains("rowspan"))
                || !isFree(own.getFirst(), text.lineEnd(own.getLast()) + 1)) {
            return false;
        }
        int end = text.lineEnd(own.getLast()) + 1;
        JsonObject row = Entries.entry("tableRow", JsonObject.EMPTY).with("id", JsonValue.of(newId()));
        List<TextEdit.Insert> cells = new ArrayList<>();
        own.stream().map(at -> Entries.of(text.attributes(at)).get(2)).distinct().forEach(cell -> cells.addAll(List.of(
                new TextEdit.Insert(Schema.MARKER, Entries.with(Block.PARAGRAPH, List.of(path.getFirst(), row, cell))),
                new TextEdit.Insert("Item " + newId() + "\n", JsonObject.EMPTY))));
        replace(inserts ? end : own.getFirst(), end,
                (inserts ? cells : List.<TextEdit.Insert>of()).toArray(TextEdit.Insert[]::new));
        return true;
    }

    private List<TextEdit.Insert> slice(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(at -> new TextEdit.Insert(text.substring(at, at + 1), text.attributes(at))).toList();
    }

    private static TextEdit.Insert newline() {
        return new TextEdit.Insert("\n", JsonObject.EMPTY);
    }

    private static TextEdit.Insert embed(String type, String name, String value) {
        return new TextEdit.Insert(Schema.MARKER,
                Schema.STANDARD.marker(Schema.EMBED, type, JsonObject.of(name, JsonValue.of(value))));
    }

    /* Returns the start of the paragraph that Enter makes. */
    private TextEdit.Insert copy(JsonObject marker) {
        List<JsonObject> path = new ArrayList<>(Entries.of(marker));
        path.replaceAll(entry -> Entries.is(entry, Container.Kind.LIST) ? Entries.first(entry, false) : entry);
        JsonObject copy = Entries.with(marker, path);
        return new TextEdit.Insert(Schema.MARKER,
                marker.has(Clause.ID) ? copy.with(Clause.ID, JsonValue.of(newId())) : copy);
    }

    private void format(int at, String key, JsonValue value) {
        JsonObject change = JsonObject.of(key, value);
        if (!Attributes.changed(text.attributes(at), change).equals(text.attributes(at))) {
            apply(at, List
                    .of(new TextEdit.Retain(1, tag == null ? change : Tags.formats(text.attributes(at), change, tag))));
        }
    }

    private void replace(int from, int to, TextEdit.Insert... added) {
        List<TextEdit> edits = new ArrayList<>();
        if (from < to) {
            edits.add(tag == null ? new TextEdit.Delete(to - from)
                    : new TextEdit.Retain(to - from, Tags.withDeletion(JsonObject.EMPTY, tag)));
        }
        for (TextEdit.Insert each : added) {
            edits.add(tag == null ? each
                    : new TextEdit.Insert(each.text(), each.attributes().with(SuggestionKeys.INSERTION, tag)));
        }
        apply(from, edits);
    }

    private void apply(int at, List<TextEdit> edits) {
        List<TextEdit> all = new ArrayList<>(edits);
        if (at > 0) {
            all.addFirst(new TextEdit.Retain(at, JsonObject.EMPTY));
        }
        target.apply(all);
    }
}
