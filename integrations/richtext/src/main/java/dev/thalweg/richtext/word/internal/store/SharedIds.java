package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.Similarity;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives the clauses, lists and notes of a file the ids that they have in another version of the text, so that equal
 * things have equal attributes. The labels of the file stay as they are, apart from what LibreOffice has lost.
 */
public final class SharedIds {
    /* The share of common words from which a paragraph is a version of another. */
    private static final double SIMILAR = 0.4;
    /* How many paragraphs ahead a similar one is searched for. */
    private static final int WINDOW = 20;
    /* How many instances can differ before no list is taken over. Each costs a pass through the clauses. */
    private static final int MAX_ATTEMPTS = 40;

    /** A clause, or the first block of a note. */
    private record Item(int at, String id, String words) {}

    private final FileContent content;
    private final FlatText file;
    private final FlatText known;
    private final Map<String, String> ids = new HashMap<>();

    private SharedIds(FileContent content, FlatText known) {
        this.content = content;
        this.known = known;
        file = content.text;
    }

    public static void adopt(FileContent file, FlatText known) {
        if (file.live.enabled) {
            SharedIds shared = new SharedIds(file, known);
            shared.match(ComputedLabels.NOTE_ID);
            shared.adoptLists(shared.match(Clause.ID));
            shared.rename();
            shared.adoptSwitches();
        }
    }

    private static List<Item> items(FlatText text, String key) {
        List<Item> items = new ArrayList<>();
        for (int at : text.markers()) {
            String id = Attributes.string(text.attributes(at), key);
            if (id != null && (items.isEmpty() || key.equals(Clause.ID) || !items.getLast().id.equals(id))) {
                items.add(new Item(at, id, text.words(at, text.lineEnd(at)).strip()));
            }
        }
        return items;
    }

    /* Returns the starts of the known blocks by those of the file's. */
    private Map<Integer, Integer> match(String key) {
        List<Item> own = items(file, key);
        List<Item> others = items(known, key);
        List<String> words = own.stream().map(Item::words).toList();
        List<String> otherWords = others.stream().map(Item::words).toList();
        int[] matching = Diff.unmatched(own.size());
        Diff.matchEnds(words, otherWords, matching);
        Diff.matchEqual(words, otherWords, matching);
        // The ids of an imported file are those of its text, however much that was edited.
        Diff.matchEqual(own.stream().map(Item::id).toList(), others.stream().map(Item::id).toList(), matching);
        Diff.gaps(matching, others.size()).forEach(gap -> matchSimilar(gap, words, otherWords, matching));
        // Clauses without words, such as hidden ones, are similar to nothing.
        Diff.matchEnds(words, otherWords, matching);
        matchMoved(words, otherWords, matching);
        Set<String> taken = new HashSet<>();
        Map<Integer, Integer> partners = new HashMap<>();
        for (int i = 0; i < own.size(); i++) {
            if (matching[i] != Diff.NONE) {
                Item other = others.get(matching[i]);
                partners.put(own.get(i).at, other.at);
                ids.put(own.get(i).id, other.id);
                taken.add(other.id);
            }
        }
        if (key.equals(Clause.ID)) {
            shareMoved(own);
        }
        for (Item item : own) {
            String id = item.id;
            while (!ids.containsKey(item.id) && !taken.add(id)) {
                id = LiveContent.hash(id);
            }
            ids.putIfAbsent(item.id, id);
        }
        return partners;
    }

    /* Both ends of a tracked move are one clause, unless a reference still needs the bookmark of the struck one. */
    private void shareMoved(List<Item> clauses) {
        Set<String> targets = Set.copyOf(
                targets(file,
                        references(file).stream().filter(at -> Tags.deletion(file.attributes(at)) == null).toList()));
        Map<String, Item> struck = new HashMap<>();
        clauses.stream().filter(each -> Tags.deletion(file.attributes(each.at)) != null && !each.words.isEmpty()
                && !targets.contains(each.id)).forEach(each -> struck.put(each.words, each));
        for (Item copy : clauses) {
            JsonObject marker = file.attributes(copy.at);
            Item original = Tags.insertion(marker) != null && Tags.deletion(marker) == null ? struck.remove(copy.words)
                    : null;
            String id = original == null ? null : ids.getOrDefault(copy.id, ids.get(original.id));
            if (original != null && id != null) {
                ids.putIfAbsent(copy.id, id);
                ids.putIfAbsent(original.id, id);
                content.live.forgetBookmark(original.id);
            }
        }
    }

    private static void matchSimilar(Diff.Gap gap, List<String> words, List<String> others, int[] matching) {
        Similarity.match(gap, words::get, others::get, (i, j) -> SIMILAR, WINDOW, matching);
        // A single paragraph between the same neighbours was rewritten.
        if (gap.to() - gap.from() == 1 && gap.otherTo() - gap.otherFrom() == 1) {
            matching[gap.from()] = gap.otherFrom();
        }
    }

    private static void matchMoved(List<String> words, List<String> others, int[] matching) {
        int[] inverse = Diff.invert(matching, others.size());
        Map<String, Integer> free = new HashMap<>();
        for (int j = 0; j < others.size(); j++) {
            if (inverse[j] == Diff.NONE && !others.get(j).isEmpty()) {
                free.putIfAbsent(others.get(j), j);
            }
        }
        for (int i = 0; i < words.size(); i++) {
            Integer moved = matching[i] == Diff.NONE ? free.remove(words.get(i)) : null;
            matching[i] = moved == null ? matching[i] : moved;
        }
    }

    /*
     * A word processor can divide and merge instances, so each clause takes over that of its own partner. If that changes
     * a label, the file really numbers differently there. Its instance then joins only the list, and else stays apart.
     */
    private void adoptLists(Map<Integer, Integer> partners) {
        List<Integer> starts = file.markers().stream().filter(at -> file.attributes(at).has(Clause.ID)).toList();
        List<JsonObject> markers = starts.stream().map(file::attributes).toList();
        Map<Integer, Clause> models = new HashMap<>();
        Map<String, Clause> firstModels = new HashMap<>();
        for (int at : starts) {
            Clause own = Clause.of(file.attributes(at));
            Clause model = Clause.of(known.attributes(partners.getOrDefault(at, FlatText.NONE)));
            if (own != null && model != null) {
                models.put(at, model);
                firstModels.putIfAbsent(instance(own), model);
                firstModels.putIfAbsent(own.list(), model);
            }
        }
        ComputedLabels expected = labels(markers.stream().map(marker -> content.live.rewrite(marker,
                clause -> withLegal(clause, firstModels.getOrDefault(instance(clause), clause)))).toList());
        Map<String, Integer> failures = new HashMap<>();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Map<Clause, Clause> earlier = new LinkedHashMap<>();
            Map<String, Clause> last = new HashMap<>(firstModels);
            List<JsonObject> adopted = new ArrayList<>();
            for (int at : starts) {
                Clause own = Clause.of(file.attributes(at));
                if (own != null && models.containsKey(at)) {
                    last.put(instance(own), models.get(at));
                }
                adopted.add(content.live.rewrite(file.attributes(at), clause -> {
                    Clause now = adopted(clause, last, failures.getOrDefault(instance(clause), 0));
                    earlier.putIfAbsent(now, clause);
                    return now;
                }));
            }
            ComputedLabels labels = labels(adopted);
            int same = 0;
            while (same < starts.size() && labels.at(same).equals(expected.at(same))) {
                same++;
            }
            if (same == starts.size()) {
                for (int i = 0; i < starts.size(); i++) {
                    file.setAttributes(starts.get(i), adopted.get(i));
                }
                content.live.renameInstances(earlier);
                return;
            }
            failures.merge(instance(LiveContent.clauses(markers.get(same)).getFirst()), 1, Integer::sum);
        }
    }

    /* Some versions of LibreOffice drop the property that makes all counters of a label decimal. */
    private static Clause withLegal(Clause clause, Clause model) {
        Clause.Format own = clause.format();
        if (own.legal() || !model.format(clause.level()).legal() || clause.level() >= clause.formats().size()) {
            return clause;
        }
        List<Clause.Format> formats = new ArrayList<>(clause.formats());
        formats.set(clause.level(), new Clause.Format(own.text(), own.style(), own.start(), own.restart(),
                own.restartAfter(), true, own.tight(), own.indent()));
        return new Clause(clause.list(), clause.instance(), clause.level(), formats, clause.hidden());
    }

    private static Clause adopted(Clause clause, Map<String, Clause> models, int failures) {
        Clause model = models.get(instance(clause));
        if (model != null && failures == 0) {
            return model.at(clause.level(), clause.hidden());
        }
        model = models.get(clause.list());
        if (model == null) {
            return clause;
        }
        // Its ids must differ from all known ones, and an unchanged file has these.
        String apart = LiveContent.hash(instance(clause) + clause.formats());
        return new Clause(failures < 2 ? model.list() : apart, apart, clause.level(), clause.formats(),
                clause.hidden());
    }

    private static String instance(Clause clause) {
        return clause.list() + " " + clause.instance();
    }

    private static ComputedLabels labels(List<JsonObject> markers) {
        return ComputedLabels.withSuggestions(
                markers.stream().<TextEdit>map(marker -> new TextEdit.Insert(Schema.MARKER, marker)).toList());
    }

    private void rename() {
        for (int at : file.markers()) {
            JsonObject marker = file.attributes(at);
            for (String key : List.of(Clause.ID, ComputedLabels.NOTE_ID, ComputedLabels.ID, ComputedLabels.TARGET)) {
                String id = ids.get(Attributes.string(marker, key, ""));
                marker = id == null ? marker : marker.with(key, JsonValue.of(id));
            }
            file.setAttributes(at, marker);
        }
        content.live.rename(ids);
    }

    /* LibreOffice drops the switch that leaves the words out of a reference. */
    private void adoptSwitches() {
        List<Integer> own = references(file);
        List<Integer> others = references(known);
        int[] matching = Diff.unmatched(own.size());
        Diff.matchEqual(targets(file, own), targets(known, others), matching);
        for (int i = 0; i < own.size(); i++) {
            JsonValue numeric = matching[i] == Diff.NONE ? null
                    : known.attributes(others.get(matching[i])).get("$.numeric");
            if (numeric != null) {
                file.setAttributes(own.get(i), file.attributes(own.get(i)).with("$.numeric", numeric));
            }
        }
    }

    private static List<Integer> references(FlatText text) {
        return text.markers().stream().filter(at -> LiveContent.isEmbed(text.attributes(at), ComputedLabels.REFERENCE))
                .toList();
    }

    private static List<String> targets(FlatText text, List<Integer> references) {
        return references.stream().map(at -> Attributes.string(text.attributes(at), ComputedLabels.TARGET, ""))
                .toList();
    }
}
