package org.example.pages;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the same lines on the JVM and in a page. It needs no server. */
public final class Parity {
    enum Size {
        SMALL, LARGE
    }

    sealed interface Item {}

    @TypeName("Memo")
    record Note(@Identifier String id, @StoredKey("t") String text, Optional<Size> size) implements Item {}

    record Group(@Identifier String id, @TypeName("Items") List<Item> items, @Nullable String title) implements Item {}

    record Board(List<Item> items, Map<String, Double> weights, long count, boolean open, char mark, float share) {}

    private record Dated(LocalDate day, Instant time, BigDecimal price, UUID id, Duration pause,
            Set<@Nullable Integer> some) {
        Dated {
            if (price.signum() < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    record Rare(short small, byte tiny, Year year, BigInteger large, LocalTime time, LocalDateTime local,
            OffsetTime offsetTime, OffsetDateTime offset, ZonedDateTime zoned, YearMonth month, MonthDay day,
            Period period, ZoneId zone, ZoneOffset shift, JsonValue json) {}

    record Wrong(Object any) {}

    record Twice(@StoredKey("a") int x, int a) {}

    private static final DocumentType<TypedTree<Board>> TYPE = DocumentType
            .of(parts -> parts.tree("board", TreeTypes.of("demo", Board.class)));
    private static final Board FIRST = new Board(List.of(new Note("n1", "Hello", Optional.of(Size.LARGE)),
            new Group("g1", List.of(new Note("n2", "Inner", Optional.empty())), null)), Map.of("a", 1.5), 1L << 40,
            true, 'x', 0.1f);

    private final Consumer<String> out;

    private Parity(Consumer<String> out) {
        this.out = out;
    }

    public static void main(Consumer<String> out) {
        Parity lines = new Parity(out);
        lines.codecs();
        lines.jdk();
        var boards = codec(Board.class);
        SharedDocument<TypedTree<Board>> ada;
        try (var service = ThalwegClient.inMemory()) {
            ada = service.client("Ada").open("board", TYPE, tree -> tree.initialize(FIRST)).join();
            var bobs = service.client("Bob");
            var bob = bobs.open("board", TYPE).join();
            service.pause(bobs);
            ada.edit(tree -> tree.root().find("n2", Note.class).orElseThrow().set("text", "Changed"));
            bob.edit(tree -> tree.root().array("items", Item.class).add(0, new Note("n3", "New", Optional.empty())));
            service.resume(bobs);
            service.settled().join();
            lines.show("merged", () -> ada.read(tree -> boards.encode(tree.root().value()).toJson()));
            lines.show("equal",
                    () -> ada.read(tree -> tree.root().value()).equals(bob.read(tree -> tree.root().value())));

            lines.show("failed edit", () -> ada.submit(tree -> {
                tree.root().set("open", false);
                tree.root().set("missing", 1);
            }));
            ada.edit(tree -> tree.root().set("mark", 'y'));
            ada.synced().join();
            service.settled().join();
            lines.show("after it",
                    () -> bob.read(tree -> tree.root().value().mark() + " " + tree.root().value().open()));
            try {
                bobs.openExisting("missing", TYPE).join();
            } catch (CompletionException e) {
                out.accept("missing: " + e.getCause());
            }
            try {
                ada.read(_ -> bobs.open("other", TYPE).join());
            } catch (IllegalStateException e) {
                out.accept("an edit cannot wait");
            }
        }
        ada.closed().join();
        out.accept("closed with the service");
    }

    private static <T> Codec<T> codec(Class<T> type) {
        return RecordCodecs.of(type);
    }

    private void codecs() {
        var boards = codec(Board.class);
        var dates = RecordCodecs.of(Dated.class);
        var dated = new Dated(LocalDate.of(2027, 1, 10), Instant.ofEpochMilli(1_800_000_000_120L),
                new BigDecimal("12.50"), UUID.fromString("123e4567-e89b-12d3-a456-426614174000"),
                Duration.ofMinutes(90), Collections.singleton(null));
        String json = dates.encode(dated).toJson();
        show("codec", () -> boards.encode(FIRST).toJson());
        show("round trip", () -> boards.decode(boards.encode(FIRST), "board").equals(FIRST));
        show("dates", () -> json);
        show("dates round trip", () -> dates.decode(dates.encode(dated), "dated").equals(dated));
        show("constructor", () -> dates.decode(JsonValue.parse(json.replace("12.50", "-1")), "dated"));
        show("bad date", () -> dates.decode(JsonValue.parse(json.replace("01-10", "02-30")), "dated"));
        show("bad id", () -> dates.decode(JsonValue.parse(json.replace("e89b", "e89x")), "dated"));
        show("rare", () -> codec(Rare.class).encode(codec(Rare.class).decode(JsonValue.parse("""
                {"small":-3,"tiny":7,"year":2027,"large":"123456789012345678901234567890","time":"08:15:30.250",
                "local":"2027-01-10T08:15","offsetTime":"08:15+01:00","offset":"2027-01-10T08:15+01:00",
                "zoned":"2027-07-10T08:15+02:00[Europe/Berlin]","month":"2027-01","day":"--02-29","period":"P1Y2D",
                "zone":"Asia/Tokyo","shift":"-03:30","json":{"a":[1e21,0.1,null]}}"""), "rare")).toJson());
        show("enum", () -> codec(Size.class).decode(JsonValue.of("SMALL"), "size"));
        show("wrong", () -> TreeTypes.of("demo", Wrong.class));
        show("twice", () -> RecordCodecs.of(Twice.class));
    }

    private void jdk() {
        int[] numbers = {0, -1, Integer.MIN_VALUE};
        show("division", () -> 10 / numbers[0]);
        show("remainder", () -> 10L % numbers[0]);
        show("floor", () -> Math.floorMod(10, numbers[0]));
        show("overflow", () -> numbers[2] / numbers[1]);
        show("guarded remainder", () -> remainders(7, numbers[0], -numbers[1]));
        show("negative size", () -> new int[numbers[1]].length);
        show("ids", () -> Stream.of("FFFFFFFF-0000-4000-8000-00000000000A", "1-2-3-4-5", UUID.randomUUID().toString())
                .map(UUID::fromString).limit(2).sorted().map(id -> id + " " + id.hashCode()).toList());
        show("builders", Parity::builders);
        var recent = new LinkedHashSet<>(List.of("a", "b", "c"));
        recent.addFirst("c");
        show("ordered set", () -> recent + " " + recent.getLast() + " " + recent.reversed());
        show("grouped", () -> Stream.of("pear", "fig", "plum").collect(
                Collectors.groupingBy(String::length, LinkedHashMap::new, Collectors.toList())).lastEntry());
    }

    /* Appending takes another way than all other methods, so this mixes them. */
    private static List<String> builders() {
        List<Function<StringBuilder, Object>> steps = List.of(text -> text.append("ab"), text -> text.append('\u20ac'),
                text -> text.append(-17), text -> text.append("wxyz", 1, 3), text -> text.append((String) null),
                text -> text.append(2.5).append(true), text -> text.append(text, 0, text.length() / 2),
                text -> text.insert(0, "<"), text -> text.indexOf("b"), StringBuilder::reverse, String::new,
                text -> text.isEmpty() ? text : text.deleteCharAt(text.length() - 1));
        List<String> results = new ArrayList<>();
        for (var first : steps) {
            for (var second : steps) {
                StringBuilder text = new StringBuilder(100).append(results.size());
                results.add(first.apply(text).toString() + second.apply(text) + text.append('.').toString());
            }
        }
        return results;
    }

    /* TeaVM's optimizer would compute the remainder before the loop. */
    private static long remainders(long dividend, long divisor, int rounds) {
        long sum = 0;
        for (int i = 0; i < rounds; i++) {
            if (divisor != 0) {
                sum += dividend % divisor;
            }
        }
        return sum;
    }

    private void show(String name, Callable<Object> test) {
        try {
            out.accept(name + ": " + test.call());
        } catch (Exception e) {
            out.accept(name + " throws " + e);
        }
    }
}
