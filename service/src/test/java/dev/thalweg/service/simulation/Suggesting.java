package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Makes, accepts and declines suggestions for whole words. Each method returns whether it did anything. */
final class Suggesting {
    private record Word(SharedString text, int start, View.Entry entry) {
        int end() {
            return start + View.WORD;
        }
    }

    private final World world;
    private final Tab tab;
    private final User user;
    private final Random random;
    private Edits edits;

    private Suggesting(World world, Tab tab, Random random) {
        this.world = world;
        this.tab = tab;
        this.random = random;
        user = tab.user;
    }

    /** Suggests to insert, delete, replace or colour a word. */
    static boolean suggest(World world, Tab tab, Random random) {
        return new Suggesting(world, tab, random).make(false);
    }

    /** Accepts or declines a suggestion. */
    static boolean decide(World world, Tab tab, Random random) {
        return new Suggesting(world, tab, random).make(true);
    }

    /** Lets two users decide at the same time, mostly on the same suggestion. */
    static boolean decideConcurrently(World world, int slot, Random random) {
        Tab one = world.tab(slot);
        Tab other = world.tab((slot + 1 + random.nextInt(2)) % World.TABS);
        return decide(world, one, random) & decide(world, other, random);
    }

    private boolean make(boolean decides) {
        return Edits.make(world, tab, random, each -> {
            edits = each;
            return decides ? decide() : suggest();
        });
    }

    private List<Word> words() {
        Container container = tab.container;
        View view = edits.change.before;
        List<Word> words = new ArrayList<>();
        for (TreeNode column : container.object(Board.TREE, SharedTree.TYPE).root().get("columns").children()) {
            for (TreeNode card : column.get("cards").children()) {
                SharedString text = View.string(container, Handle.read(card.value("text")));
                StringBuilder all = new StringBuilder();
                for (Segment segment : text == null ? List.<Segment>of() : text.getSegments(0, text.getLength())) {
                    all.append(segment instanceof Segment.Text characters ? characters.text() : "\n");
                }
                for (View.Entry entry : view.entries) {
                    int start = all.indexOf(entry.name() + " ");
                    if (start >= 0 && !entry.place().equals(View.BETWEEN) && !view.doubled.contains(entry.name())) {
                        words.add(new Word(text, start, entry));
                    }
                }
            }
        }
        return words;
    }

    private boolean suggest() {
        List<Word> words = words();
        if (words.isEmpty()) {
            return false;
        }
        Word word = edits.any(words, each -> each.entry.name());
        edits.change.suggests = true;
        JsonObject tag = JsonObject.builder().put("id", world.oracle.suggestions.newId()).put("author", user.name)
                .put("name", user.name).put("time", 0).build();
        world.note(tab + " suggests " + SuggestionKeys.id(tag) + " at " + word.entry);
        int kind = random.nextInt(6);
        if (kind == 0) {
            return colour(word, tag);
        }
        tab.container.runTransaction(() -> {
            if (kind != 1) {
                String name = edits.create('w', word.entry.place());
                String card = word.entry.list();
                edits.expected.insert(card, edits.expected.indexOf(card, word.entry.name()) + 1, name);
                word.text.insertText(word.end(), name + " ", JsonObject.of(SuggestionKeys.INSERTION, tag));
            }
            if (kind != 2) {
                word.text.annotateRange(word.start, word.end(),
                        JsonObject.of(SuggestionKeys.DELETION + user.name, tag));
            }
        });
        return true;
    }

    private boolean colour(Word word, JsonObject tag) {
        JsonObject attributes = word.text.getPropertiesAtPosition(word.start);
        String key = SuggestionKeys.FORMAT + SuggestionOracle.COLOR;
        JsonObject pending = SuggestionKeys.pendingTag(attributes, key);
        JsonObject insertion = SuggestionKeys.tag(attributes, SuggestionKeys.INSERTION);
        // Authors format their own insertions directly.
        if (pending != null && !SuggestionKeys.author(pending).equals(user.name)
                || insertion != null && SuggestionKeys.author(insertion).equals(user.name)) {
            return false;
        }
        edits.change.coloured = word.entry.name();
        JsonValue before = SuggestionKeys.baseAttributes(attributes).get(SuggestionOracle.COLOR);
        JsonValue after = JsonValue.of("tint of " + SuggestionKeys.id(tag));
        word.text.annotateRange(word.start, word.end(), JsonObject.of(SuggestionOracle.COLOR, after, key,
                tag.with("before", before == null ? JsonNull.NULL : before).with("after", after)));
        return true;
    }

    /* A replacement of a suggested word is a counter-offer, with which that word's suggestion is accepted, too. */
    private static Set<String> withOffers(String id, List<Word> words) {
        Set<String> ids = new HashSet<>(Set.of(id));
        for (int known = 0; known < ids.size();) {
            known = ids.size();
            for (Word word : words) {
                if (word.entry.marks().stream().anyMatch(mark -> mark.key().startsWith(SuggestionKeys.DELETION)
                        && ids.contains(mark.id())
                        && words.stream().flatMap(Suggesting::insertions).anyMatch(mark.id()::equals))) {
                    insertions(word).forEach(ids::add);
                }
            }
        }
        return ids;
    }

    private static Stream<String> insertions(Word word) {
        return word.entry.marks().stream().filter(mark -> mark.key().equals(SuggestionKeys.INSERTION))
                .map(SuggestionOracle.Mark::id);
    }

    private boolean decide() {
        record Choice(SharedString text, SuggestionOracle.Mark mark) {}
        List<Word> words = words();
        List<Choice> choices = words.stream()
                .flatMap(word -> word.entry.marks().stream().map(mark -> new Choice(word.text, mark)))
                .sorted(Comparator.comparing(choice -> choice.mark.id())).toList();
        if (choices.isEmpty()) {
            return false;
        }
        Choice choice = random.nextInt(3) == 0 ? choices.get(random.nextInt(choices.size())) : choices.getLast();
        String id = choice.mark.id();
        boolean accept = random.nextBoolean();
        world.note(tab + (accept ? " accepts " : " declines ") + id);
        edits.change.decides = true;
        edits.change.suggests = !accept && choice.mark.author().equals(user.name);
        String removing = accept ? SuggestionKeys.DELETION : SuggestionKeys.INSERTION;
        Set<String> ids = accept ? withOffers(id, words.stream().filter(word -> word.text.equals(choice.text)).toList())
                : Set.of(id);
        for (View.Entry entry : edits.change.before.entries) {
            if (entry.marks().stream().anyMatch(mark -> ids.contains(mark.id()) && mark.key().startsWith(removing))) {
                edits.expected.remove(entry.name());
                if (world.oracle.suggestions.arrived(id)) {
                    edits.change.resolves.add(entry.name());
                }
            }
        }
        int count = accept ? Suggestions.accept(choice.text, id) : Suggestions.decline(choice.text, id);
        world.oracle.require(count == 1, Invariant.ALL_AGREE, () -> "a decision has not found " + id);
        return true;
    }
}
