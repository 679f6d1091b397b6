package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.agents.Texts.TextChange;
import dev.thalweg.agents.Words.Range;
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
        original = Texts.plain(text);
    }

    /** Makes a change, and returns what the model should know about it, or the empty string. */
    String apply(Rewrite.Request request) {
        switch (request) {
            case Rewrite.Replace(String find, String with) ->
                    replace(Texts.difference(Texts.locate(original, find), find, with));
            case Rewrite.Fill(String with) -> {
                require(original.isBlank(), "%s", Texts.NOT_EMPTY);
                replace(Texts.difference(0, original, with));
            }
            case Rewrite.Append(String with, boolean ignored) -> {
                String now = Texts.plain(text);
                text.insertText(now.length(), now.isEmpty() || now.endsWith("\n") ? with : "\n" + with);
            }
            case Rewrite.Rename(Term term) -> {
                List<Range> places = term.in(original);
                term.requireFound(places.size(), term.otherForms(original));
                places.forEach(place -> replace(term.at(place)));
                return "replaced in " + Term.places(places.size()) + "." + term.otherForms(Texts.plain(text));
            }
        }
        return "";
    }

    /** Returns whether a later state of the text still has what a change replaces. */
    boolean applies(Rewrite.Request request, String latest) {
        return switch (request) {
            case Rewrite.Replace replace -> latest.contains(replace.find());
            case Rewrite.Fill ignored -> latest.isBlank();
            case Rewrite.Append append -> !append.first() || latest.isBlank();
            case Rewrite.Rename(Term term) -> term.in(latest).size() == term.in(original).size();
        };
    }

    private void replace(TextChange edit) {
        require(edits.stream().allMatch(other -> other.to() < edit.from() || other.from() > edit.to()),
                "An earlier change has the same words. Join both.");
        edit.apply(text, edits.stream().filter(other -> other.to() < edit.from()).mapToInt(TextChange::growth).sum());
        edits.add(edit);
    }
}
