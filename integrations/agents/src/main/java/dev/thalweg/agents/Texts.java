package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Replaces words that occur once in a text. */
final class Texts {
    /**
     * What a replacement in a rich text has done.
     *
     * @param made     the {@linkplain #effect effects} of the new suggestions
     * @param replaced the ids of the agent's earlier suggestions that they replace
     * @param omitted  what the text cannot have of the new Markdown
     */
    record Suggested(List<String> made, List<String> replaced, List<String> omitted) {}

    private static final Pattern REFERENCE = Pattern
            .compile("<span data-type=\"thalweg-reference\"[^>]*>([^<]+)</span>");
    private static final int CONTEXT = 40;
    private static final int MAX_PLACES = 15;

    private Texts() {}

    /** Returns a character for each position of a string. */
    static String plain(SharedString text) {
        return text.collaborative().contents().stream()
                .map(each -> each instanceof TextEdit.Insert insert ? insert.text() : "").collect(joining());
    }

    /** Returns the index of the only occurrence. */
    static int locate(String text, String find) {
        require(!find.isEmpty(), "The member \"find\" is empty. To insert, replace the words next to that place.");
        int[] places = IntStream.iterate(text.indexOf(find), at -> at >= 0, at -> text.indexOf(find, at + 1)).toArray();
        if (places.length == 0) {
            List<Words.Range> similar = new Words(find).in(text);
            require(similar.isEmpty(), "The text does not have %s in this spelling. Copy it from here, and keep its"
                    + " markup:%s", Errors.quote(find), surroundings(text, similar));
            throw Errors.invalid("The text does not have %s. Copy the words exactly as you have read them; those of a"
                    + " pending suggestion are not in it yet.", Errors.quote(find));
        } else if (places.length > 1) {
            throw Errors.invalid("%s occurs several times (%d). Add words around it, in one change for each place:%s",
                    Errors.quote(find), places.length, surroundings(text,
                            IntStream.of(places).mapToObj(at -> new Words.Range(at, at + find.length())).toList()));
        }
        return places[0];
    }

    private static String surroundings(String text, List<Words.Range> places) {
        return places.stream().limit(MAX_PLACES).map(place -> {
            int from = Math.max(text.lastIndexOf('\n', place.from() - 1) + 1, place.from() - CONTEXT);
            int lineEnd = text.indexOf('\n', place.to());
            int to = Math.min(lineEnd < 0 ? text.length() : lineEnd, place.to() + CONTEXT);
            return "\n" + text.substring(Errors.boundary(text, from), Errors.boundary(text, to));
        }).collect(joining());
    }

    /** Returns the characters of a string for words that a model may have copied with their Markdown. */
    static String spelling(SharedString text, String find) {
        String plain = plain(text);
        List<Words.Range> similar = plain.contains(find) ? List.of() : new Words(find).in(plain);
        return similar.size() == 1 ? plain.substring(similar.getFirst().from(), similar.getFirst().to()) : find;
    }

    /** Returns the edit of a plain text that leaves the equal ends of both versions as they are. */
    static TextChange difference(int index, String find, String with) {
        require(!find.equals(with), "This changes nothing.");
        int shorter = Math.min(find.length(), with.length());
        int start = 0;
        while (start < shorter && find.charAt(start) == with.charAt(start)) {
            start++;
        }
        start = Errors.boundary(find, start);
        int end = 0;
        while (end < shorter - start && find.charAt(find.length() - 1 - end) == with.charAt(with.length() - 1 - end)) {
            end++;
        }
        end -= end > 0 && Character.isLowSurrogate(find.charAt(find.length() - end)) ? 1 : 0;
        return new TextChange(index + start, index + find.length() - end, with.substring(start, with.length() - end));
    }

    /** A replacement of a range in a plain text. */
    record TextChange(int from, int to, String with) {
        void apply(SharedString text, int shift) {
            if (!with.isEmpty()) {
                text.insertText(to + shift, with);
            }
            if (to > from) {
                text.removeText(from + shift, to + shift);
            }
        }

        /** Returns how far it moves what follows it. */
        int growth() {
            return with.length() - (to - from);
        }
    }

    static Suggested suggest(SharedString text, Author agent, String find, String with) {
        CollaborativeText view = Suggestions.by(agent, text);
        String markdown = RichTextFormat.MARKDOWN.export(view);
        int index = locate(markdown, find);
        requireComputedLabels(find, with);
        List<Suggestion> before = Suggestions.list(text);
        List<String> omitted = RichTextFormat.MARKDOWN
                .set(view, markdown, markdown.substring(0, index) + with + markdown.substring(index + find.length()))
                .stream().map(RichTextFormat.Omission::content).filter(with::contains).toList();
        List<Suggestion> after = Suggestions.list(text);
        Set<String> kept = after.stream().map(each -> each.id() + effect(each)).collect(Collectors.toSet());
        List<Suggestion> replaced = before.stream().filter(each -> !kept.contains(each.id() + effect(each))).toList();
        // The agent has the id of its user, so its suggestion takes the place of one that the user has made.
        for (Suggestion lost : replaced) {
            require(lost.author().equals(agent), "%s has a pending suggestion for these words. Comment instead.",
                    lost.author().id().equals(agent.id()) ? "Your user" : lost.author().name());
        }
        Set<String> earlier = ids(before);
        List<String> made = after.stream().filter(each -> !earlier.contains(each.id())).map(Texts::effect).toList();
        require(!made.isEmpty(), "This changes nothing, or has already been suggested.");
        return new Suggested(made, replaced.stream().map(Suggestion::id).toList(), omitted);
    }

    /* Models like to copy only the label of a reference, which would then no longer follow its clause. */
    private static void requireComputedLabels(String find, String with) {
        String typed = REFERENCE.matcher(with).replaceAll(" ");
        for (MatchResult reference : REFERENCE.matcher(find).results().toList()) {
            Pattern label = Pattern.compile("(?<![\\w.])" + Pattern.quote(reference.group(1)) + "(?!\\.?\\w)");
            require(with.contains(reference.group()) || label.matcher(typed).results().count() <= label
                    .matcher(REFERENCE.matcher(find).replaceAll(" ")).results().count(),
                    "%s is a computed reference. Copy its whole <span>.", Errors.quote(reference.group(1)));
        }
    }

    static Set<String> ids(List<Suggestion> suggestions) {
        return suggestions.stream().map(Suggestion::id).collect(Collectors.toSet());
    }

    /** Returns a text that is equal for suggestions that change the same words in the same way. */
    static String effect(Suggestion suggestion) {
        return List.of(suggestion.deleted(), suggestion.inserted(), suggestion.formatted()).toString();
    }
}
