package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Picture.Fingerprint;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Recognizes the tracked changes of an imported file when that file is reviewed instead of an export. Their names and
 * times cannot tell, because the import has joined adjacent changes and asked the application for the authors.
 */
final class KnownChanges {
    private KnownChanges() {}

    /**
     * Gives each change of the returned text that the sent text already has the tags of that, or none if it is accepted.
     * Equal pictures get the names that they have in the export.
     *
     * @return the returned characters whose deletion has been accepted
     */
    static BitSet adopt(FileContent sent, FileContent returned) {
        Map<Fingerprint, JsonValue> names = new HashMap<>();
        for (int at = 0; at < sent.text.length(); at++) {
            if (sent.text.attributes(at).get(ObjectReader.NAME) instanceof JsonString name) {
                names.putIfAbsent(sent.fingerprint(at), name);
            }
        }
        for (int at = 0; at < returned.text.length(); at++) {
            JsonObject image = returned.text.attributes(at);
            JsonValue name = image.has(ObjectReader.NAME) ? names.get(returned.fingerprint(at)) : null;
            if (name != null) {
                returned.text.setAttributes(at, image.with(ObjectReader.NAME, name));
            }
        }
        // A deletion is one word with its replacement, and the sent text lacks it once it is accepted.
        int[] returnedToSent = adopt(sent.text, returned.text, attributes -> Tags.deletion(attributes) == null);
        int[] _ = adopt(sent.text, returned.text, attributes -> true);
        return acceptedDeletions(returned.text, returnedToSent);
    }

    /* The sent text has nothing between the neighbours of such a deletion. */
    private static BitSet acceptedDeletions(FlatText returned, int[] returnedToSent) {
        BitSet accepted = new BitSet();
        for (int previous = 0, at = 1; at < returned.length(); at++) {
            if (returned.isBoundary(at) || Tags.deletion(returned.attributes(at)) == null) {
                accepted.set(previous + 1, at,
                        returnedToSent[previous] != Diff.NONE && returnedToSent[at] == returnedToSent[previous] + 1);
                previous = at;
            }
        }
        accepted.stream().forEach(
                at -> returned.setAttributes(at,
                        Attributes.without(returned.attributes(at), SuggestionKeys.INSERTION)));
        return accepted;
    }

    /* Returns the sent position of each returned character. */
    private static int[] adopt(FlatText sent, FlatText returned, Predicate<JsonObject> compared) {
        Predicate<JsonObject> kept = attributes -> attributes.has(Schema.BLOCK) || compared.test(attributes);
        FlatText own = returned.filter(at -> returned.charAt(at) == '\n' || kept.test(returned.attributes(at)));
        FlatText other = sent.filter(at -> sent.charAt(at) == '\n' || kept.test(sent.attributes(at)));
        int[] matching = new Alignment(own, other).matching;
        for (int from = 0; from < own.length();) {
            int to = DecidedText.stretchEnd(own, from, own.length());
            if (Tags.insertsOrDeletes(own.attributes(from))
                    && Arrays.stream(matching, from, to).allMatch(at -> at != Diff.NONE)) {
                for (int at = from; at < to; at++) {
                    returned.setAttributes(own.source(at),
                            withTags(own.attributes(at), other.attributes(matching[at])));
                }
            }
            from = to;
        }
        int[] returnedToSent = Diff.unmatched(returned.length());
        IntStream.range(0, own.length()).forEach(at -> returnedToSent[own.source(at)] = other.source(matching[at]));
        return returnedToSent;
    }

    private static JsonObject withTags(JsonObject returned, JsonObject sent) {
        JsonObject insertion = Tags.insertion(sent);
        JsonObject deletion = Tags.deletion(sent);
        JsonObject result = returned;
        if (Tags.insertion(returned) != null) {
            result = insertion == null ? Attributes.without(result, SuggestionKeys.INSERTION)
                    : result.with(SuggestionKeys.INSERTION, insertion);
        }
        return deletion == null || Tags.deletion(returned) == null ? result
                : Tags.withDeletion(Attributes.filter(result, key -> !key.startsWith(SuggestionKeys.DELETION)),
                        deletion);
    }
}
