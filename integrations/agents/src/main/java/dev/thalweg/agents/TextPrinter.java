package dev.thalweg.agents;

import dev.thalweg.agents.Notes.Note;
import dev.thalweg.agents.Outline.Section;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.MarkdownSource;
import dev.thalweg.richtext.internal.MarkdownSource.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a text or its outline to a page. Suggestions and threads follow the paragraph in which they begin. */
final class TextPrinter {
    private record Paragraph(String text, List<Note> notes) {}

    private final List<Paragraph> paragraphs = new ArrayList<>();
    /* Notes that precede all paragraphs, and threads whose words are gone. */
    private final List<Note> leading = new ArrayList<>();
    private final List<Note> trailing = new ArrayList<>();
    /* The list for the notes from a position on. */
    private final TreeMap<Integer, List<Note>> places = new TreeMap<>(Map.of(0, leading, Integer.MAX_VALUE, trailing));
    private final Outline outline;

    /** @param source null for a plain text */
    TextPrinter(SharedString text, @Nullable MarkdownSource source, List<CommentThread> threads) {
        List<Passage> passages = source == null ? List.of() : source.passages();
        outline = new Outline(passages);
        int start = 0;
        if (source == null) {
            for (String line : Replacements.plain(text).split("(?<=\n)", -1)) {
                add(line, start);
                start += line.length();
            }
        } else if (passages.isEmpty()) {
            add(source.markdown(), 0);
        } else {
            for (int i = 0; i < passages.size(); i++) {
                int end = i + 1 < passages.size() ? passages.get(i).end() : source.markdown().length();
                add(source.markdown().substring(start, end), passages.get(i).from());
                start = end;
            }
        }
        Notes.of(text, source == null ? List.of() : Suggestions.list(text), threads)
                .forEach(note -> places.floorEntry(note.position()).getValue().add(note));
    }

    private void add(String text, int position) {
        paragraphs.add(new Paragraph(text, new ArrayList<>()));
        places.put(position, paragraphs.getLast().notes());
    }

    boolean isEmpty() {
        return paragraphs.stream().allMatch(each -> each.text().isBlank());
    }

    private Section scope(String section) {
        return section.isEmpty() ? new Section("", "", "", 0, 0, paragraphs.size()) : outline.section(section);
    }

    /** @param section empty for the whole text */
    void write(Page page, String section) {
        Section scope = scope(section);
        Map<Integer, Section> starts = outline.sections.stream().collect(Collectors.toMap(Section::from, each -> each));
        page.paragraph("", lines(scope.from() == 0 ? leading : List.of()));
        for (int i = scope.from(); i < scope.to() && !page.isFull(); i++) {
            Section start = starts.get(i);
            if (start != null && starts.size() > 1) {
                page.section(start.line());
            }
            page.paragraph(paragraphs.get(i).text(), lines(paragraphs.get(i).notes()));
            if (start != null) {
                page.afterFirstParagraph();
            }
        }
        page.section(null);
        page.paragraph("", lines(section.isEmpty() ? trailing : List.of()));
    }

    private static List<String> lines(List<Note> notes) {
        return notes.stream().map(note -> note.line().get()).toList();
    }

    /** Writes as many levels as fit on a page, and at least two sections. */
    void writeOutline(Page page, String section) {
        Section scope = scope(section);
        List<Section> all = outline.sections.stream()
                .filter(each -> each.from() >= scope.from() && each.to() <= scope.to()).toList();
        List<String> lines = List.of();
        for (int depth = scope.depth(); lines.size() < all.size(); depth++) {
            int deepest = depth;
            List<String> more = all.stream().filter(each -> each.depth() <= deepest)
                    .map(each -> " ".repeat(each.depth() - scope.depth()) + each.line() + " " + extent(each)).toList();
            if (lines.size() > 1 && !page.fits(more)) {
                break;
            }
            lines = more;
        }
        page.add(extent(scope));
        lines.forEach(page::add);
        if (lines.size() < all.size()) {
            page.add("(for lower levels, ask for the outline of a section, or for a larger size)");
        }
    }

    private String extent(Section section) {
        List<Paragraph> own = paragraphs.subList(section.from(), section.to());
        List<Note> notes = Stream.concat(section.from() == 0 ? leading.stream() : Stream.empty(),
                own.stream().flatMap(each -> each.notes().stream())).toList();
        long threads = notes.stream().filter(Note::thread).count();
        return "(" + own.stream().mapToInt(each -> each.text().length()).sum() + " characters"
                + (notes.size() > threads ? ", " + (notes.size() - threads) + " pending" : "")
                + (threads > 0 ? ", " + threads + (threads == 1 ? " thread" : " threads") : "") + ")";
    }
}
