package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import java.util.ArrayList;
import java.util.List;

/** The direct changes of one call in one plain text. Their positions are those of the version. */
final class PlainEdits {
    private final SharedString text;
    private final String original;
    private final List<TextChange> edits = new ArrayList<>();

    PlainEdits(SharedString text) {
        this.text = text;
        original = Replacements.plain(text);
    }

    /** Makes a change, and returns what the model should know about it, or the empty string. */
    String apply(RichEdits.Request request) {
        switch (request) {
            case RichEdits.Replace(String find, String with) ->
                    replace(Replacements.difference(Replacements.locate(original, find), find, with));
            case RichEdits.Fill(String with) -> {
                require(original.isBlank(), "%s", Replacements.NOT_EMPTY);
                replace(Replacements.difference(0, original, with));
            }
            case RichEdits.Append(String with, boolean ignored) -> {
                String now = Replacements.plain(text);
                text.insertText(now.length(), now.isEmpty() || now.endsWith("\n") ? with : "\n" + with);
            }
            case RichEdits.Rename(Term term) -> {
                List<Range> places = term.in(original);
                term.requireFound(places.size(), term.otherForms(original));
                places.forEach(place -> replace(term.at(place)));
                return "replaced in " + Term.places(places.size()) + "." + term.otherForms(Replacements.plain(text));
            }
        }
        return "";
    }

    /** Returns whether a later state of the text still has what a change replaces. */
    boolean applies(RichEdits.Request request, String latest) {
        return switch (request) {
            case RichEdits.Replace replace -> latest.contains(replace.find());
            case RichEdits.Fill ignored -> latest.isBlank();
            case RichEdits.Append append -> !append.first() || latest.isBlank();
            case RichEdits.Rename(Term term) -> term.in(latest).size() == term.in(original).size();
        };
    }

    private void replace(TextChange edit) {
        require(edits.stream().allMatch(other -> other.to() < edit.from() || other.from() > edit.to()),
                "An earlier change has the same words. Join both.");
        edit.apply(text, edits.stream().filter(other -> other.to() < edit.from()).mapToInt(TextChange::growth).sum());
        edits.add(edit);
    }
}
