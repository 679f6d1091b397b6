package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The hashes of all sequences of three words in a file, by which a similar one is found. They are taken with the tracked
 * changes shown, accepted and rejected, so that a reviewer's decisions do not make a file less similar.
 */
final class Phrases {
    private final List<Set<Integer>> views;
    private final Set<Integer> accepted;
    /* Also has the authors of changes and the comments, which tell files with the same words apart. */
    private final Set<Integer> all = new HashSet<>();

    Phrases(FileContent file) {
        accepted = of(file.text, attributes -> Tags.deletion(attributes) == null);
        views = List.of(of(file.text, attributes -> true), accepted,
                of(file.text, attributes -> Tags.insertion(attributes) == null));
        views.forEach(all::addAll);
        // Without its counter-offers, an answer shows the same words as the redline in which they have struck ours.
        all.addAll(
                of(file.text, attributes -> Tags.insertion(attributes) == null || Tags.deletion(attributes) != null));
        Comparison.signatures(file.text).forEach(signature -> all.add(signature.hashCode()));
        FileComment.read(file).forEach(comment -> all.add(comment.body().hashCode()));
    }

    private static Set<Integer> of(FlatText text, Predicate<JsonObject> shown) {
        Set<Integer> phrases = new HashSet<>();
        int first = 0;
        int second = 0;
        int word = 0;
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            if (!shown.test(text.attributes(at))) {
                continue;
            }
            boolean inWord = Character.isLetterOrDigit(character);
            word = inWord ? 31 * word + character : word;
            if (word != 0 && (!inWord || Character.isIdeographic(character))) {
                phrases.add((first * 1_000_003 + second) * 1_000_003 + word);
                first = second;
                second = word;
                word = 0;
            }
        }
        return phrases;
    }

    /** Returns the share of these phrases that the other file has, from 0 to 1, in the view where it is highest. */
    double shareIn(Phrases other) {
        return views.stream()
                .mapToDouble(view -> view.stream().filter(other.all::contains).count() / Math.max(1.0, view.size()))
                .max().orElse(0);
    }

    /**
     * Returns how many of these phrases a redline lacks, apart from those that its base has with all changes accepted.
     * A reviewer who insists on an offer brings these back.
     */
    long missingIn(Phrases redline, Phrases base) {
        return all.stream().filter(phrase -> !redline.all.contains(phrase) && !base.accepted.contains(phrase)).count();
    }

    /** Returns how many of these phrases the other file lacks. */
    long missingIn(Phrases other) {
        return all.stream().filter(phrase -> !other.all.contains(phrase)).count();
    }
}
