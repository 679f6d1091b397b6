package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.MarkdownSource;
import dev.thalweg.richtext.internal.MarkdownSource.Passage;
import dev.thalweg.richtext.internal.Reviewing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The Markdown of one view of a rich text, and the replacements that it gets in one pass. */
final class MarkdownView {
    private static final Pattern MARKUP = Pattern.compile("[*<>`|\\n]|~~|\\]\\(");
    private static final Pattern TOKEN = Pattern.compile("(?s)[\\p{L}\\p{M}\\p{N}]+|.");

    private final Reviewing view;
    private final List<TextChange> edits = new ArrayList<>();
    private @Nullable MarkdownSource source;
    private WordSearch.@Nullable Searched searched;

    MarkdownView(Reviewing view) {
        this.view = view;
    }

    private MarkdownSource source() {
        if (source == null) {
            source = view.source();
        }
        return source;
    }

    String markdown() {
        return source().markdown();
    }

    private WordSearch.Searched searched() {
        if (searched == null) {
            searched = WordSearch.Searched.of(markdown());
        }
        return searched;
    }

    /** Returns whether the Markdown has some words in any spelling. */
    boolean resembles(String find) {
        return searched().visible().contains(WordSearch.Searched.of(find).visible());
    }

    /** Returns the edit for words that occur once. */
    TextChange replacement(String find, String with) {
        TextChange edit = markdown().contains(find) ? null : respelled(find, with);
        return edit != null ? edit : Replacements.differentWords(Replacements.locate(markdown(), find), find, with);
    }

    /*
     * Pending words are quoted without markup, and models straighten quotation marks. Returns null unless the place is
     * certain, and the markup around it stays valid.
     */
    private @Nullable TextChange respelled(String find, String with) {
        String words = WordSearch.Searched.of(find).visible();
        int[] places = words.isBlank() ? new int[0]
                : WordSearch.indexes(searched().visible(), words).limit(2).toArray();
        if (places.length != 1 || MARKUP.matcher(find + with).find()) {
            return null;
        }
        TextChange edit = Replacements.differentWords(0, find, with);
        int first = WordSearch.Searched.of(find.substring(0, edit.from())).visible().length();
        int end = WordSearch.Searched.of(find.substring(0, edit.to())).visible().length();
        if (Math.max(first, end) > words.length()) {
            return null;
        }
        List<Range> sources = searched().sources().subList(places[0], places[0] + words.length());
        int to = end == 0 ? sources.getFirst().from() : sources.get(end - 1).to();
        int from = first >= end ? to : sources.get(first).from();
        int margin = edit.with().matches("[\\p{L}\\p{N}](.*[\\p{L}\\p{N}])?") ? 0 : 1;
        String around = markdown().substring(Math.max(0, from - margin), Math.min(markdown().length(), to + margin));
        return around.matches("(?s).*[*~].*") || markdown().startsWith("</span>", to)
                || MARKUP.matcher(markdown().substring(from, to)).find() ? null : new TextChange(from, to, edit.with());
    }

    /** Returns the edit that adds blocks at the end, but before the bodies of footnotes. */
    TextChange appending(String blocks) {
        int end = markdown().length();
        List<Passage> passages = source().passages();
        for (int i = passages.size() - 1; i > 0 && passages.get(i).first().isInNote(); i--) {
            end = passages.get(i - 1).end();
        }
        return new TextChange(end, end, "\n" + blocks + "\n");
    }

    /** Adds an edit, and returns the positions of the string between the passages that it leaves as they are. */
    Range add(TextChange edit) {
        List<TextChange> pieces = pieces(edit);
        for (TextChange piece : pieces) {
            require(edits.stream().noneMatch(
                    other -> other.equals(piece) || (other.from() < piece.to() && piece.from() < other.to())),
                    "An earlier change has the same words. Join both.");
        }
        edits.addAll(pieces);
        int from = 0;
        int start = 0;
        for (Passage passage : source().passages()) {
            if (start > edit.to()) {
                return new Range(from, passage.from());
            }
            from = passage.end() < edit.from() ? passage.to() : from;
            start = passage.end();
        }
        return new Range(from, Integer.MAX_VALUE);
    }

    /* Leaves out the words that stay, because another edit may change them. */
    private List<TextChange> pieces(TextChange edit) {
        List<String> old = tokens(markdown().substring(edit.from(), edit.to()));
        List<String> wanted = tokens(edit.with());
        int[] matching = Diff.unmatched(old.size());
        Diff.matchEqual(old, wanted, matching);
        Diff.matchEnds(old, wanted, matching);
        List<TextChange> pieces = new ArrayList<>();
        int from = edit.from();
        int position = from;
        int next = 0;
        for (int i = 0; i < old.size(); i++) {
            if (matching[i] != Diff.NONE) {
                pieces.add(new TextChange(from, position, String.join("", wanted.subList(next, matching[i]))));
                from = position + old.get(i).length();
                next = matching[i] + 1;
            }
            position += old.get(i).length();
        }
        pieces.add(new TextChange(from, position, String.join("", wanted.subList(next, wanted.size()))));
        pieces.removeIf(piece -> piece.from() == piece.to() && piece.with().isEmpty());
        return pieces;
    }

    private static List<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Suggests the edits, and returns what a text cannot have of the new Markdown. */
    List<String> store() {
        if (edits.isEmpty()) {
            return List.of();
        }
        StringBuilder revised = new StringBuilder();
        int next = 0;
        edits.sort(Comparator.comparingInt(TextChange::from).thenComparingInt(TextChange::to));
        for (TextChange edit : edits) {
            revised.append(markdown(), next, edit.from()).append(edit.with());
            next = edit.to();
        }
        return RichTextFormat.MARKDOWN.set(view, markdown(), revised + markdown().substring(next)).stream()
                .map(RichTextFormat.Omission::content).toList();
    }
}
