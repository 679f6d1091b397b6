package dev.thalweg.web.natives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Compares the collections of browser programs with those of the JDK under random operations. */
class CollectionsTest {
    private static final int STEPS = 1_000;

    /** Keys with few different hash codes, so that they collide. */
    private record Key(int number) {
        @Override
        public int hashCode() {
            return number % 5;
        }
    }

    @RepeatedTest(50)
    void mapsMatchTheJdk(RepetitionInfo seed) {
        SplittableRandom random = new SplittableRandom(seed.getCurrentRepetition());
        Map<Key, Integer> expected = new java.util.LinkedHashMap<>();
        Map<Key, Integer> map = new dev.thalweg.web.internal.natives.util.LinkedHashMap<>();
        for (int i = 0; i < STEPS; i++) {
            Key key = new Key(random.nextInt(40));
            switch (random.nextInt(8)) {
                case 0, 1, 2, 3 -> assertThat(map.put(key, i)).isEqualTo(expected.put(key, i));
                case 4 -> assertThat(map.remove(key)).isEqualTo(expected.remove(key));
                case 5 -> assertThat(map.keySet().remove(key)).isEqualTo(expected.keySet().remove(key));
                case 6 -> assertThat(removeSome(map.values())).isEqualTo(removeSome(expected.values()));
                default -> {
                    if (random.nextInt(20) == 0) {
                        map.clear();
                        expected.clear();
                    }
                }
            }
            assertThat(map.get(key)).isEqualTo(expected.get(key));
            assertThat(map.containsKey(key)).isEqualTo(expected.containsKey(key));
            assertThat(map.keySet().contains(key)).isEqualTo(expected.containsKey(key));
            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
            assertThat(map).hasSameSizeAs(expected).isEqualTo(expected);
        }
        assertThat(new dev.thalweg.web.internal.natives.util.HashMap<>(map)).isEqualTo(expected);
    }

    @RepeatedTest(20)
    void orderedMapsMatchTheJdk(RepetitionInfo seed) {
        SplittableRandom random = new SplittableRandom(seed.getCurrentRepetition());
        boolean byAccess = random.nextBoolean();
        SequencedMap<Key, Integer> expected = new java.util.LinkedHashMap<>(4, 1, byAccess) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Key, Integer> eldest) {
                return size() > 8;
            }
        };
        SequencedMap<Key, Integer> map = new dev.thalweg.web.internal.natives.util.LinkedHashMap<>(4, 1, byAccess) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Key, Integer> eldest) {
                return size() > 8;
            }
        };
        for (int i = 0; i < STEPS; i++) {
            Key key = new Key(random.nextInt(14));
            int value = random.nextInt(5);
            List<Function<SequencedMap<Key, Integer>, ?>> steps = List.of(each -> each.put(key, value),
                    each -> each.putFirst(key, value), each -> each.putLast(key, value), each -> each.get(key),
                    each -> each.merge(key, value, Integer::sum), each -> each.computeIfAbsent(key, _ -> value),
                    SequencedMap::pollLastEntry, SequencedMap::firstEntry,
                    each -> List.copyOf(each.sequencedValues().reversed()),
                    each -> List.copyOf(each.sequencedKeySet().reversed()));
            var step = steps.get(random.nextInt(steps.size()));
            boolean reversed = random.nextInt(4) == 0;
            assertThat((Object) step.apply(reversed ? map.reversed() : map))
                    .isEqualTo(step.apply(reversed ? expected.reversed() : expected));
            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        }
    }

    @Test
    void theValuesOfAMapAreNoSet() {
        Map<String, Integer> map = new dev.thalweg.web.internal.natives.util.HashMap<>(Map.of("a", 1, "b", 1, "c", 2));
        assertThat(map.values().removeAll(List.of(1))).isTrue();
        assertThat(map).isEqualTo(Map.of("c", 2));
    }

    private static boolean removeSome(Collection<Integer> values) {
        return values.removeIf(value -> value % 7 == 0);
    }

    @Test
    void aSortedListNeedsOneComparisonForEachItem() {
        List<Integer> list = new dev.thalweg.web.internal.natives.util.ArrayList<>(
                IntStream.range(0, 1000).boxed().toList());
        int[] comparisons = {0};
        list.sort((one, other) -> {
            comparisons[0]++;
            return one - other;
        });
        assertThat(comparisons[0]).isLessThan(list.size());
    }

    @Test
    void removingManyItemsDoesNotMoveTheRestForEach() {
        int[] moved = {0};
        List<Integer> list = new dev.thalweg.web.internal.natives.util.ArrayList<>(
                IntStream.range(0, 1000).boxed().toList()) {
            @Override
            public Integer remove(int index) {
                moved[0] += size() - index;
                return super.remove(index);
            }
        };
        assertThat(list.removeIf(number -> number % 2 == 0)).isTrue();
        assertThat(list).hasSize(500);
        assertThat(moved[0]).isLessThan(1000);
    }

    @RepeatedTest(50)
    void listsMatchTheJdk(RepetitionInfo seed) {
        SplittableRandom random = new SplittableRandom(seed.getCurrentRepetition());
        List<Key> expected = new java.util.ArrayList<>();
        List<Key> list = new dev.thalweg.web.internal.natives.util.ArrayList<>(0);
        for (int i = 0; i < STEPS; i++) {
            Key key = new Key(random.nextInt(1000));
            int at = random.nextInt(expected.size() + 1);
            switch (random.nextInt(expected.isEmpty() ? 2 : 6)) {
                case 0 -> assertThat(list.add(key)).isEqualTo(expected.add(key));
                case 1 -> {
                    list.add(at, key);
                    expected.add(at, key);
                }
                case 2 -> assertThat(list.remove(at / 2)).isEqualTo(expected.remove(at / 2));
                case 3 -> assertThat(list.set(at / 2, key)).isEqualTo(expected.set(at / 2, key));
                case 4 -> {
                    // Many keys compare as equal, and sorting must not reorder those.
                    list.sort(Comparator.comparing(Key::hashCode));
                    expected.sort(Comparator.comparing(Key::hashCode));
                }
                default -> assertThat(list.removeIf(each -> each.number % 9 == 0))
                        .isEqualTo(expected.removeIf(each -> each.number % 9 == 0));
            }
            assertThat(list).isEqualTo(expected);
        }
        assertThat(new dev.thalweg.web.internal.natives.util.ArrayList<>(list)).isEqualTo(expected);
        assertThatThrownBy(() -> list.get(list.size())).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> list.remove(-1)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @RepeatedTest(50)
    void dequesMatchTheJdk(RepetitionInfo seed) {
        SplittableRandom random = new SplittableRandom(seed.getCurrentRepetition());
        Deque<Integer> expected = new java.util.ArrayDeque<>();
        Deque<Integer> queue = new dev.thalweg.web.internal.natives.util.ArrayDeque<>();
        for (int i = 0; i < STEPS; i++) {
            switch (random.nextInt(9)) {
                case 0, 1, 7, 8 -> {
                    queue.addLast(i);
                    expected.addLast(i);
                }
                case 2 -> {
                    queue.addFirst(i);
                    expected.addFirst(i);
                }
                case 3 -> assertThat(queue.pollFirst()).isEqualTo(expected.pollFirst());
                case 4 -> assertThat(queue.pollLast()).isEqualTo(expected.pollLast());
                case 5 -> {
                    if (random.nextInt(9) == 0) {
                        queue.clear();
                        expected.clear();
                    }
                    assertThat(removeSome(queue)).isEqualTo(removeSome(expected));
                }
                default -> {
                    Integer earlier = i - 5;
                    assertThat(queue.removeFirstOccurrence(earlier)).isEqualTo(expected.removeFirstOccurrence(earlier));
                    assertThat(queue.removeLastOccurrence(earlier + 2))
                            .isEqualTo(expected.removeLastOccurrence(earlier + 2));
                }
            }
            assertThat(queue.peekFirst()).isEqualTo(expected.peekFirst());
            assertThat(queue.peekLast()).isEqualTo(expected.peekLast());
            assertThat(List.copyOf(queue)).isEqualTo(List.copyOf(expected));
            Iterator<Integer> back = expected.descendingIterator();
            queue.descendingIterator().forEachRemaining(each -> assertThat(each).isEqualTo(back.next()));
        }
    }

    @Test
    void throwExceptionsWhenEmpty() {
        assertThatThrownBy(() -> new dev.thalweg.web.internal.natives.util.ArrayDeque<>().removeFirst())
                .isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(() -> new dev.thalweg.web.internal.natives.util.HashMap<>().keySet().iterator().next())
                .isInstanceOf(NoSuchElementException.class);
    }
}
