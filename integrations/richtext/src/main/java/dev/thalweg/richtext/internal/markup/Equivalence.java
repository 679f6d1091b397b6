package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Tells whether a column has the content of an export, apart from collapsible spaces and what its blocks inherit. */
final class Equivalence {
    private Equivalence() {}

    static boolean holds(ParsedHtml column, ParsedHtml export) {
        boolean spare = export.endsWithSpareParagraph() && export.blocks.size() == column.blocks.size() + 1;
        return export.source.html.isEmpty()
                ? column.blocks.stream().allMatch(block -> block.content.isBlank() && block.content.path.isEmpty())
                : all(column.blocks, spare ? export.blocks.subList(0, column.blocks.size()) : export.blocks,
                        Equivalence::same);
    }

    private static <T> boolean all(List<T> found, List<T> wanted, BiPredicate<T, T> same) {
        return found.size() == wanted.size()
                && IntStream.range(0, found.size()).allMatch(i -> same.test(found.get(i), wanted.get(i)));
    }

    private static boolean same(LocatedBlock found, LocatedBlock wanted) {
        return found.kind().equals(wanted.kind()) && found.shared == wanted.shared
                && includes(found.attributes, wanted.attributes)
                && all(found.content.path, wanted.content.path, Equivalence::same)
                && all(visible(found), visible(wanted), Equivalence::same);
    }

    private static boolean same(Container found, Container wanted) {
        return found.type().equals(wanted.type()) && found.attributes().equals(wanted.attributes());
    }

    private static boolean same(Unit found, Unit wanted) {
        if (found.isSpace() && wanted.isSpace() && !wanted.block.content.isCode()) {
            return true;
        }
        boolean marked = !found.block.content.isAtom() && !wanted.block.content.isAtom();
        return found.key.equals(wanted.key) && found.values.equals(wanted.values)
                && (!marked ? found.marks.has("link") == wanted.marks.has("link")
                        : Attributes.without(found.completedMarks, "textStyle")
                                .equals(Attributes.without(wanted.completedMarks, "textStyle"))
                                && includes(Attributes.object(found.marks, "textStyle"),
                                        Attributes.object(wanted.marks, "textStyle")));
    }

    private static boolean includes(JsonObject found, JsonObject wanted) {
        return Attributes.filter(found, wanted::has).equals(wanted);
    }

    private static List<Unit> visible(LocatedBlock block) {
        if (block.content.isCode()) {
            return block.units;
        }
        List<Unit> units = new ArrayList<>();
        for (Unit unit : block.units) {
            if (unit.isLineBreak() && !units.isEmpty() && units.getLast().isSpace()) {
                units.removeLast();
            }
            if (!unit.isSpace() || !units.isEmpty() && !units.getLast().isSpace() && !units.getLast().isLineBreak()) {
                units.add(unit);
            }
        }
        if (!units.isEmpty() && units.getLast().isSpace()) {
            units.removeLast();
        }
        return units.size() == 1 && units.getFirst().key.equals("\u00A0") ? List.of() : units;
    }
}
