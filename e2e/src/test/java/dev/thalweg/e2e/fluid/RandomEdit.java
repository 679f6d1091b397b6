package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An edit that is valid in every state. A client reduces its numbers to positions by taking remainders, and skips the
 * edit if there is nothing that it could apply to.
 *
 * @param numbers five of them, none negative
 * @param edits   those of a transaction
 */
record RandomEdit(String kind, List<Integer> numbers, List<RandomEdit> edits) {
    /** Returns one to three edits of some kinds. Those of the kinds {@code groups} contain edits of the other kinds. */
    static List<RandomEdit> turn(RandomGenerator random, List<String> kinds, List<String> groups) {
        List<String> inner = kinds.stream()
                .filter(kind -> !groups.contains(kind) && !kind.equals("undo") && !kind.equals("redo")).toList();
        List<RandomEdit> turn = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            String kind = kinds.get(random.nextInt(kinds.size()));
            turn.add(new RandomEdit(kind, random.ints(5, 0, 840).boxed().toList(),
                    groups.contains(kind) ? turn(random, inner, groups) : List.of()));
        }
        return turn;
    }

    static JsonArray toJson(List<RandomEdit> turn) {
        return new JsonArray(turn.stream().<JsonValue>map(edit -> JsonObject.builder().put("kind", edit.kind)
                .put("numbers", new JsonArray(edit.numbers.stream().<JsonValue>map(JsonValue::of).toList()))
                .put("edits", toJson(edit.edits)).build()).toList());
    }

    /** Returns one of the numbers, reduced to less than a bound. */
    int pick(int number, int bound) {
        return numbers.get(number) % bound;
    }

    /** Returns a text that few other edits have. */
    String text() {
        return "t" + numbers.get(4);
    }
}
