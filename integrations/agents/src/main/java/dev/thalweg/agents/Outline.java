package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.MarkdownSource.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The headings and clauses of a rich text. Many Word files have only typed numbers and bold lines, so these count too.
 *
 * <p>Numbered items also begin sections. The id of a section is its place in this list, so it is valid for one version.
 */
final class Outline {
    /**
     * A heading or clause with all that is below it.
     *
     * @param number the full number of a clause, or the empty string
     * @param depth  how many sections contain it
     * @param from   the index of its first passage
     * @param to     that after its last one
     */
    record Section(String id, String number, String title, int depth, int from, int to) {
        String line() {
            return "section " + id + " " + Errors.json(title);
        }
    }

    private static final int MAX_TITLE = 60;
    /* A section ends before the next one whose rank is not larger. Headings have their levels as ranks. */
    private static final int NOTES = 0;
    private static final int BOLD = 7;
    private static final int CLAUSE = 8;
    private static final int ITEM = 20;
    private static final int NONE = Integer.MAX_VALUE;
    /* It ends an entry of a table of contents. */
    private static final Pattern PAGE_NUMBER = Pattern.compile("\\t\\d{1,3}$");
    private static final Pattern TYPED = Pattern
            .compile("(?:§\\h*(?=\\d)|(?=\\d{1,3}\\.))(\\d{1,3}(?:\\.\\d{1,3}){0,8})\\.?\\h");

    final List<Section> sections = new ArrayList<>();

    Outline(List<Passage> passages) {
        int[] ranks = IntStream.range(0, passages.size())
                .map(i -> rank(passages.get(i).first(), i == 0 ? null : passages.get(i - 1).first())).toArray();
        List<Integer> openEnds = new ArrayList<>();
        for (int from = 0; from < ranks.length; from++) {
            // What precedes the first heading is a section as well.
            if (ranks[from] == NONE && from > 0) {
                continue;
            }
            int to = from + 1;
            while (to < ranks.length && (ranks[to] == NONE || ranks[to] > ranks[from])) {
                to++;
            }
            while (!openEnds.isEmpty() && openEnds.getLast() <= from) {
                openEnds.removeLast();
            }
            add(passages.get(from).first(), openEnds.size(), from, to);
            openEnds.add(to);
        }
    }

    private void add(Block block, int depth, int from, int to) {
        String number = block.labels.fullNumber(block.markerAt);
        String title = block.isInNote() ? "Notes" : number.isEmpty() ? block.plainText()
                : number + " " + block.plainText().substring(block.prefix().length());
        Matcher typed = TYPED.matcher(title);
        sections.add(new Section("s" + (sections.size() + 1),
                number.isEmpty() && typed.lookingAt() ? typed.group(1) : number,
                Errors.cut(title.replaceAll("[\\h\\v]+", " ").strip(), MAX_TITLE), depth, from, to));
    }

    private static int rank(Block block, @Nullable Block previous) {
        Clause clause = Clause.of(block.marker);
        if (block.isInNote()) {
            return previous != null && previous.isInNote() ? NONE : NOTES;
        } else if (block.plainText().isBlank() || block.isCode() || PAGE_NUMBER.matcher(block.plainText()).find()) {
            return NONE;
        } else if (block.type.equals("heading")) {
            return Attributes.integer(block.attributes(), "level", 1);
        } else if (clause != null && !block.label().isBlank() && !clause.format().isBullet()) {
            return CLAUSE + clause.level();
        } else if (!block.path.isEmpty()) {
            return block.path.size() >= 2 && block.path.get(block.path.size() - 2).type().equals("orderedList")
                    && (previous == null || !previous.path.contains(block.path.getLast())) ? ITEM + block.path.size()
                            : NONE;
        }
        Matcher typed = TYPED.matcher(block.plainText());
        if (typed.lookingAt()) {
            return CLAUSE + (int) typed.group(1).chars().filter(character -> character == '.').count();
        }
        return block.plainText().length() <= 2 * MAX_TITLE && !block.isAtom()
                && block.runs.stream().allMatch(run -> run.text().isBlank() || run.attributes().has("bold")) ? BOLD
                        : NONE;
    }

    /** @param name an id, or the number of a clause */
    Section section(String name) {
        String number = name.replaceAll("(?i)^(section|clause|article|§)\\h*(?=.)|(?<=.)\\.$", "");
        List<Section> found = sections.stream()
                .filter(each -> each.id().equals(name) || each.number().equals(name) || each.number().equals(number))
                .toList();
        if (found.isEmpty()) {
            // Contracts cite a clause without the numbers of its article and part.
            found = sections.stream().filter(each -> each.number().endsWith("." + number)).toList();
        }
        require(!found.isEmpty(), "There is no section %s. Read the outline.", Errors.quote(name));
        require(found.size() == 1, "Several clauses have this number. Name one by its id:\n%s",
                found.stream().map(Section::line).collect(joining("\n")));
        return found.getFirst();
    }
}
