package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import dev.thalweg.richtext.internal.markup.TemplateSections.Section;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * Moves the elements whose whole content an edit has removed and inserted elsewhere. {@link Matching} keeps the order,
 * so it would take that content for new. The place need only be roughly right, because the column is rewritten afterwards.
 * One of the {@link TemplateSections} counts as an element if both its tags have the same parent.
 */
final class Moves {
    /* These mean nothing outside their parent. */
    private static final Set<String> FIXED = Set.of("thead", "tbody", "tfoot", "td", "th", "caption", "summary",
            "figcaption", "legend", "dt", "dd");
    private static final char TAKEN = '\0';

    /**
     * A range of the column's tokens.
     *
     * @param first      its first unit in the export
     * @param containers how many containers are around it there; -1 for an inline element
     */
    private record Move(int from, int to, Unit first, int containers) {}

    /**
     * An element or a section.
     *
     * @param outside the elements around it
     * @param isPart  whether it is an item or a row, which needs a container of its kind
     */
    private record Candidate(int from, int to, List<Leaf> leaves, List<Element> outside, boolean isPart) {}

    private final ParsedHtml column;
    private final Matching edit;
    private final @Nullable Matching removal;
    private final BitSet keptLeaves = new BitSet();
    private final Map<Leaf, List<Unit>> units = new HashMap<>();
    /* The new characters without spaces, and the unit that begins at each offset. */
    private final StringBuilder inserted = new StringBuilder();
    private final Map<Integer, Unit> insertedUnits = new HashMap<>();
    private final List<Section> sections = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();
    private final BitSet movedTokens = new BitSet();

    private Moves(ParsedHtml column, Matching edit, @Nullable Matching removal) {
        this.column = column;
        this.edit = edit;
        this.removal = removal;
    }

    /**
     * Returns the column with the moved elements, or null if there are none.
     *
     * @param removal if the edit pastes what an earlier one has removed, matches the column with the export between them
     */
    static @Nullable ParsedHtml apply(ParsedHtml column, Matching edit, @Nullable Matching removal) {
        Moves moves = new Moves(column, edit, removal);
        edit.export.forEach(block -> block.units.forEach(moves::note));
        if (!moves.insertedUnits.isEmpty()) {
            column.blocks.forEach(block -> block.units.stream()
                    .filter(unit -> !unit.isSpace() && unit.leaf != null && !moves.keptLeaves.get(unit.leaf.index))
                    .forEach(unit -> moves.units.computeIfAbsent(unit.leaf, leaf -> new ArrayList<>()).add(unit)));
        }
        if (!moves.units.isEmpty()) {
            moves.sections.addAll(TemplateSections.of(column));
            moves.findIn(column.source.document.body());
        }
        return moves.moves.isEmpty() ? null : moves.rearranged();
    }

    private void note(Unit unit) {
        Leaf leaf = leafOf(unit);
        if (unit.isSpace()) {
            return;
        } else if (leaf != null) {
            keptLeaves.set(leaf.index);
        }
        if (unit.kept == null) {
            insertedUnits.put(inserted.length(), unit);
            inserted.append(unit.key);
        } else if (!inserted.isEmpty() && inserted.charAt(inserted.length() - 1) != TAKEN) {
            inserted.append(TAKEN);
        }
    }

    private @Nullable Leaf leafOf(Unit unit) {
        Unit beforeEdit = unit.kept;
        Unit inColumn = removal == null || beforeEdit == null ? beforeEdit : beforeEdit.kept;
        return inColumn == null ? null : inColumn.leaf;
    }

    /* Returns the block of the column that one of the export comes from, unless that is moved. */
    private @Nullable LocatedBlock sourceOf(LocatedBlock block) {
        LocatedBlock source = edit.source(block);
        source = removal == null || source == null ? source : removal.source(source);
        return source == null || source.isRepair()
                || !source.path.isEmpty() && movedTokens.get(column.startOf(source.path.getLast())) ? null : source;
    }

    private void findIn(Element parent) {
        List<Element> outside = column.path(parent);
        for (Section section : sections) {
            Leaf first = section.first();
            Leaf end = section.end();
            if (first.path.equals(outside) && end.path.equals(outside) && first.index < end.index) {
                Candidate candidate = new Candidate(first.position, end.position + 1,
                        column.leaves.subList(first.index, end.index + 1), outside, false);
                List<Unit> removed = removed(candidate.leaves);
                if (!removed.isEmpty()) {
                    tryMove(candidate, removed, removed.getFirst().block.equals(removed.getLast().block));
                }
            }
        }
        for (Element element : parent.children()) {
            List<Leaf> leaves = column.leavesOf(element);
            List<Unit> removed = removed(leaves);
            if (removed.isEmpty()) {
                continue;
            }
            if (!FIXED.contains(element.normalName())) {
                tryMove(new Candidate(column.startOf(element), column.endOf(element), leaves, outside,
                        element.is("li, tr")), removed, !removed.getFirst().block.path.contains(element));
            }
            if (!movedTokens.get(column.startOf(element))) {
                findIn(element);
            }
        }
    }

    private List<Unit> removed(List<Leaf> leaves) {
        return leaves.stream().flatMap(leaf -> units.getOrDefault(leaf, List.of()).stream()).toList();
    }

    private void tryMove(Candidate candidate, List<Unit> removed, boolean inline) {
        if (movedTokens.get(candidate.from) || candidate.leaves.stream().anyMatch(leaf -> keptLeaves.get(leaf.index))) {
            return;
        }
        String text = removed.stream().map(unit -> unit.key).collect(Collectors.joining());
        int at = inserted.indexOf(text);
        Unit first = insertedUnits.get(at);
        Unit last = insertedUnits.get(at + text.length() - removed.getLast().key.length());
        Move move = at < 0 || first == null || last == null ? null
                : inline ? inlineMove(candidate, removed, first, last) : blockMove(candidate, removed, first, last);
        if (move != null) {
            moves.add(move);
            movedTokens.set(move.from, move.to);
            inserted.replace(at, at + text.length(), String.valueOf(TAKEN).repeat(text.length()));
        }
    }

    /* Returns null unless the units from the first to the last can be the content of the candidate. */
    private @Nullable Move blockMove(Candidate candidate, List<Unit> removed, Unit first, Unit last) {
        LocatedBlock old = removed.getFirst().block;
        // A container that the reader has made up has no element, and belongs to the one around it.
        int inside = (int) old.content.path.stream().map(each -> Optional.ofNullable(column.containers.get(each)))
                .dropWhile(element -> element.map(candidate.outside::contains).orElse(true)).count();
        int compared = inside + (candidate.isPart ? 1 : 0);
        boolean wholeBlocks = first.equals(visible(first.block).getFirst())
                && last.equals(visible(last.block).getLast());
        boolean sameContainers = old.containerTypes().reversed().stream().limit(compared).toList()
                .equals(first.block.containerTypes().reversed().stream().limit(compared).toList());
        return wholeBlocks && sameContainers && old.kind().equals(first.block.kind())
                ? new Move(candidate.from, candidate.to, first, first.block.content.path.size() - inside)
                : null;
    }

    /* Does the same inside one block. The characters beside it move with it, or they could be written into it. */
    private @Nullable Move inlineMove(Candidate candidate, List<Unit> removed, Unit first, Unit last) {
        boolean inOneBlock = removed.getFirst().block.equals(removed.getLast().block) && first.block.equals(last.block);
        boolean wholeWords = !continuesWord(first, -1) && !continuesWord(last, 1);
        return inOneBlock && wholeWords && first.marks.equals(removed.getFirst().marks)
                ? new Move(candidate.from - movedBeside(removed.getFirst(), first, candidate.from - 1, -1),
                        candidate.to + movedBeside(removed.getLast(), last, candidate.to, 1), first, -1)
                : null;
    }

    /* Counts the tokens from some position on that are the characters beside an old unit, and new beside its twin. */
    private int movedBeside(Unit old, Unit twin, int position, int step) {
        List<Unit> was = old.block.units;
        List<Unit> now = twin.block.units;
        int count = 0;
        for (int i = was.indexOf(old) + step, j = now.indexOf(twin) + step; i >= 0 && i < was.size() && j >= 0
                && j < now.size(); i += step, j += step, count++) {
            Leaf leaf = was.get(i).leaf;
            if (leaf == null || leaf.position != position + count * step || keptLeaves.get(leaf.index)
                    || movedTokens.get(leaf.position) || now.get(j).kept != null || !leaf.text.equals(now.get(j).key)) {
                break;
            }
        }
        return count;
    }

    private static List<Unit> visible(LocatedBlock block) {
        return block.units.stream().filter(unit -> !unit.isSpace()).toList();
    }

    private static boolean continuesWord(Unit unit, int step) {
        List<Unit> all = unit.block.units;
        int index = all.indexOf(unit) + step;
        return index >= 0 && index < all.size() && all.get(index).kept == null && Matching.isLetter(unit)
                && Matching.isLetter(all.get(index)) && all.get(index).marks.equals(unit.marks);
    }

    private @Nullable ParsedHtml rearranged() {
        Map<Integer, List<Token>> arriving = new HashMap<>();
        BitSet leaving = new BitSet();
        moves.sort(Comparator.comparingInt((Move move) -> move.first.block.index)
                .thenComparingInt(move -> move.first.block.units.indexOf(move.first)));
        for (Move move : moves) {
            List<Token> tokens = column.tokens.subList(move.from, move.to);
            int place = move.containers < 0 ? placeInBlock(move.first) : -1;
            if (place < 0) {
                place = placeOfBlock(move.first.block,
                        move.containers < 0 ? move.first.block.content.path.size() : move.containers);
                tokens = move.containers < 0 ? inParagraph(tokens) : tokens;
            }
            if (place >= 0) {
                arriving.computeIfAbsent(place, key -> new ArrayList<>()).addAll(tokens);
                leaving.set(move.from, move.to);
            }
        }
        List<Token> tokens = new ArrayList<>();
        for (int i = 0; i <= column.tokens.size(); i++) {
            tokens.addAll(arriving.getOrDefault(i, List.of()));
            if (i < column.tokens.size() && !leaving.get(i)) {
                tokens.add(column.tokens.get(i));
            }
        }
        return arriving.isEmpty() ? null : column.with(tokens);
    }

    private static List<Token> inParagraph(List<Token> inline) {
        List<Token> tokens = new ArrayList<>(List.of(Token.of("<p>")));
        tokens.addAll(inline);
        tokens.add(Token.of("</p>"));
        return tokens;
    }

    /* Returns the index of the token before which a unit belongs, or -1 if the column has nothing of its block. */
    private int placeInBlock(Unit unit) {
        List<Unit> all = unit.block.units;
        int index = all.indexOf(unit);
        Leaf before = firstStaying(all.subList(0, index).reversed());
        Leaf after = firstStaying(all.subList(index, all.size()));
        Leaf neighbour = before == null ? after : before;
        if (neighbour == null) {
            LocatedBlock source = sourceOf(unit.block);
            return source == null || !source.units.isEmpty() ? -1 : column.leaves.get(source.from).position;
        }
        Element left = neighbour.inline().stream()
                .filter(each -> before == null || after == null || !after.path.contains(each)).findFirst().orElse(null);
        if (before == null) {
            return left == null ? neighbour.position : column.startOf(left);
        }
        return left == null ? neighbour.position + 1 : column.endOf(left);
    }

    private @Nullable Leaf firstStaying(List<Unit> candidates) {
        return candidates.stream().map(this::leafOf).filter(Objects::nonNull)
                .filter(leaf -> !movedTokens.get(leaf.position)).findFirst().orElse(null);
    }

    /* Returns the index of the token before which a block belongs that is in some containers, or -1. */
    private int placeOfBlock(LocatedBlock block, int containers) {
        LocatedBlock replaced = sourceOf(block);
        if (replaced != null && replaced.units.isEmpty() && replaced.content.path.size() == containers) {
            return beside(replaced, containers, false);
        }
        for (int step : new int[] {-1, 1}) {
            for (int i = block.index + step; i >= 0 && i < edit.export.size()
                    && Container.shared(block.content.path, edit.export.get(i).content.path) >= containers; i += step) {
                LocatedBlock neighbour = sourceOf(edit.export.get(i));
                if (neighbour != null && neighbour.content.path.size() >= containers) {
                    return beside(neighbour, containers, step < 0);
                }
            }
        }
        return -1;
    }

    private int beside(LocatedBlock neighbour, int containers, boolean after) {
        List<Container> path = neighbour.content.path;
        Element element = path.size() > containers ? column.containers.get(path.get(containers)) : neighbour.own;
        if (element == null) {
            Leaf leaf = column.leaves.get(after ? neighbour.to - 1 : neighbour.from);
            if (leaf.inline().isEmpty()) {
                return leaf.position + (after && leaf.node != null ? 1 : 0);
            }
            element = leaf.inline().getFirst();
        }
        // A block behind a figure or behind the wrapper of a table does not belong into it.
        for (Element parent = element.parent(); parent != null && !column.isContainer(parent)
                && (parent.is("figure, dl, a") || parent.nameIs("div") && parent.childrenSize() == 1); parent = parent
                        .parent()) {
            element = parent;
        }
        return after ? column.endOf(element) : column.startOf(element);
    }
}
