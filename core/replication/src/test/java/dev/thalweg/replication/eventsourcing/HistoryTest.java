package dev.thalweg.replication.eventsourcing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares histories with the definitions of groups and resolvers, and counts their work. */
class HistoryTest {
    private static final List<String> RESOLVERS = List.of("inOrder", "lastWriterWins", "merging", "custom");

    private int calls;

    /** The state is a hash of the applied events and their order. The first letter of an event is its subject. */
    private final class Hashes implements EventSourced<String, String, Integer> {
        private final String resolver;

        Hashes(String resolver) {
            this.resolver = resolver;
        }

        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<String> handle(Integer state, String command) {
            return List.of(command);
        }

        @Override
        public Integer apply(Integer state, String event) {
            calls++;
            return 31 * state + event.hashCode();
        }

        @Override
        public Resolver<Integer, String> resolver() {
            return switch (resolver) {
                case "inOrder" -> Resolver.inOrder();
                case "lastWriterWins" -> Resolver.lastWriterWins(this::subject);
                case "merging" -> Resolver.merging(this::subject, String::concat);
                default -> (before, group) -> byDefinition(resolver, before, group);
            };
        }

        private String subject(String event) {
            calls++;
            return event.substring(0, 1);
        }

        @Override
        public JsonValue writeEvent(String event) {
            return JsonValue.of(event);
        }

        @Override
        public String readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.string(json, "event");
        }

        @Override
        public JsonValue writeState(Integer state) {
            return JsonValue.of(state);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return (int) JsonCasts.number(json, "state");
        }
    }

    private static List<String> byDefinition(String resolver, int before, List<EventEnvelope<String>> group) {
        if (resolver.equals("custom")) {
            return List.of(before + " before " + group.stream().map(EventEnvelope::event).toList());
        }
        List<String> events = new ArrayList<>();
        Map<Character, String> merged = new LinkedHashMap<>();
        for (EventEnvelope<String> one : group) {
            var rivals = group.stream().filter(other -> other.stamp().compareTo(one.stamp()) > 0
                    && other.event().charAt(0) == one.event().charAt(0)).toList();
            if (resolver.equals("merging") && rivals.stream().allMatch(one::concurrentWith)) {
                merged.merge(one.event().charAt(0), one.event(), String::concat);
            } else if (!resolver.equals("lastWriterWins") || rivals.stream().noneMatch(one::concurrentWith)) {
                events.add(one.event());
            }
        }
        events.addAll(merged.values());
        return events;
    }

    private int expected(String resolver, List<EventEnvelope<String>> events) {
        var sorted = events.stream().sorted(Comparator.comparing(EventEnvelope::stamp)).toList();
        Hashes entity = new Hashes(resolver);
        int state = 0;
        int start = 0;
        VersionVector prefix = VersionVector.EMPTY;
        for (int end = 1; end <= sorted.size(); end++) {
            VersionVector past = prefix.with(sorted.get(end - 1).dot());
            prefix = past;
            if (sorted.subList(end, sorted.size()).stream().allMatch(later -> later.seen().covers(past))) {
                var group = sorted.subList(start, end);
                for (String event : group.size() == 1 ? List.of(group.get(0).event())
                        : byDefinition(resolver, state, group)) {
                    state = entity.apply(state, event);
                }
                start = end;
            }
        }
        return state;
    }

    /* Three writers with different clocks, which sometimes get each other's events. */
    private static List<EventEnvelope<String>> randomEvents(Random random) {
        List<EventEnvelope<String>> events = new ArrayList<>();
        VersionVector[] seen = {VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY};
        int exchanges = random.nextInt(12);
        for (int i = 0, count = 2 + random.nextInt(120); i < count; i++) {
            for (int k = random.nextInt(exchanges + 1); k > 0; k--) {
                int to = random.nextInt(3);
                seen[to] = seen[to].join(seen[random.nextInt(3)]);
            }
            int writer = random.nextInt(3);
            VersionVector past = seen[writer];
            Stamp last = events.stream().filter(event -> past.contains(event.dot())).map(EventEnvelope::stamp)
                    .max(Comparator.naturalOrder()).orElse(null);
            events.add(new EventEnvelope<>(past.next("n" + writer), past,
                    Stamp.after(last, i + 5 * writer, "n" + writer), "xyz".charAt(random.nextInt(3)) + "" + i));
            seen[writer] = past.with(events.getLast().dot());
        }
        return events;
    }

    @Test
    void everyOrderOfArrivalHasTheDefinedResult() {
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            String resolver = RESOLVERS.get(seed % RESOLVERS.size());
            List<EventEnvelope<String>> left = randomEvents(random);
            List<EventEnvelope<String>> arrived = new ArrayList<>();
            History<String, Integer> history = new History<>(new Hashes(resolver), 0, VersionVector.EMPTY);
            while (!left.isEmpty()) {
                var ready = left.stream().filter(event -> history.seen().covers(event.seen())).toList();
                arrived.add(ready.get(random.nextInt(ready.size())));
                left.remove(arrived.getLast());
                history.add(arrived.getLast(), arrived.size());
                if (random.nextInt(10) == 0) {
                    VersionVector limit = left.stream().map(EventEnvelope::seen).reduce(history.seen(),
                            VersionVector::meet);
                    Optional.ofNullable(history.prefix(limit, false, arrived.size())).ifPresent(history::fold);
                }
                if (left.isEmpty() || random.nextInt(3) > 0) {
                    assertEquals(expected(resolver, arrived), history.state(), "seed " + seed);
                }
            }
        }
    }

    /* Two writers that each get the events of the other three events later, so that their group never ends. */
    private int callsForOverlappingWriters(String resolver, int count) {
        History<String, Integer> history = new History<>(new Hashes(resolver), 0, VersionVector.EMPTY);
        calls = 0;
        for (int i = 1; i <= count; i++) {
            for (String writer : List.of("b", "a")) {
                VersionVector past = i > 1 ? VersionVector.EMPTY.with(new Dot(writer, i - 1)) : VersionVector.EMPTY;
                past = i > 3 ? past.with(new Dot(writer.equals("a") ? "b" : "a", i - 3)) : past;
                history.add(new EventEnvelope<>(new Dot(writer, i), past, new Stamp(i, 0, writer), i % 10 + writer), i);
                var unused = history.state();
            }
        }
        return calls;
    }

    @Test
    void theWorkForAnEndlessGroupIsLinear() {
        for (String resolver : RESOLVERS.subList(0, 3)) {
            int small = callsForOverlappingWriters(resolver, 500);
            int large = callsForOverlappingWriters(resolver, 5000);
            assertTrue(large <= 11 * small, resolver + " needs " + small + " and " + large + " calls");
        }
    }
}
