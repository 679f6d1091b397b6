package dev.thalweg.shrink;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntBinaryOperator;
import java.util.function.Supplier;

/** The part of {@link Tides} with lambdas and records, and with classes that the passes must tell from them. */
final class Currents {
    private interface Mixer {
        int mix(int a, int b, int c, int d);
    }

    private interface Blender {
        int blend(int a, int b, int c, int d, int e);
    }

    private interface Checked extends Runnable {}

    /** Has two methods that lambdas have too, so these must keep different names. */
    private record Both(List<Object> log) implements Runnable, Consumer<String> {
        @Override
        public void run() {
            log.add("both ran");
        }

        @Override
        public void accept(String text) {
            log.add("both took " + text);
        }
    }

    /** Has one method, which changes a field. */
    private static final class Countdown implements Supplier<Object> {
        private int left;

        Countdown(int left) {
            this.left = left;
        }

        @Override
        public Object get() {
            return left--;
        }
    }

    private record Sample(String place, int depth, long time, double speed, boolean salty) {}

    private record Height(int depth) {}

    private record Width(int depth) {}

    private record Calm() {}

    /** Compares only one of its components. */
    private record Named(String name, int depth) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Named named && named.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    private Currents() {}

    /** Returns which of some records are equal, and the number of different ones in a hash set. */
    static String records(int depth) {
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            String place = "bay " + depth;
            all.addAll(List.of(new Sample(place, depth, 1L << 40, 0.5, true),
                    new Sample("", depth, 1L << 40, 0.5, true),
                    new Sample(place, i, 1L << 40, 0.5, true), new Sample(place, depth, i, 0.5, true),
                    new Sample(place, depth, 1L << 40, i / 4.0, true), new Sample(place, depth, 1L << 40, 0.5, i == 0),
                    new Height(depth), new Width(depth), new Calm(), new Named(place, i)));
        }
        StringBuilder equal = new StringBuilder();
        for (Object one : all) {
            all.forEach(other -> equal.append(one.equals(other) ? '=' : '.'));
            equal.append(Objects.equals(one, null) || one.equals("bay") ? '!' : ' ');
        }
        return equal.toString() + new HashSet<>(all).size();
    }

    static String lambdas(int a, String b) {
        List<Object> log = new ArrayList<>();
        double c = a / 2.0;
        long d = a * 3_000_000_000L;
        Checked checked = () -> log.add("checked");
        List<Runnable> tasks = new ArrayList<>(List.of(new Both(log), checked, () -> log.add(a + b + c),
                () -> log.add(a + b + c + d), () -> {}, log::removeLast));
        for (int i = 0; i < 3; i++) {
            int own = i;
            tasks.add(() -> tasks.forEach(task -> log.add(task == tasks.get(6 + own) ? "me" : "")));
        }
        for (Runnable task : tasks) {
            task.run();
            log.add(task instanceof Checked ? "!" : tasks.indexOf(task));
        }
        List<Consumer<String>> takers = List.of(new Both(log), log::add, text -> log.add(text + a), _ -> log.add(b));
        takers.forEach(taker -> taker.accept("salt"));
        for (Supplier<Object> each : List.<Supplier<Object>>of(new Countdown(a), () -> b, () -> "still")) {
            log.add(each.get() + "/" + each.get());
        }
        for (IntBinaryOperator each : List.<IntBinaryOperator>of((x, y) -> x - y * a, Math::max, (x, _) -> x,
                Currents::difference, (x, y) -> difference(y, x), (x, _) -> difference(a, x))) {
            log.add(each.applyAsInt(3, 4));
        }
        for (Mixer each : List.<Mixer>of((w, x, y, z) -> w - x * y + z * a, (_, _, _, z) -> z)) {
            log.add(each.mix(2, 3, 5, 7));
        }
        for (Blender each : List.<Blender>of((v, _, _, _, z) -> v - z * a, (_, _, _, _, z) -> z)) {
            log.add(each.blend(2, 3, 5, 7, 11));
        }
        StringBuilder all = new StringBuilder();
        log.forEach(entry -> all.append(entry).append(' '));
        return all.toString();
    }

    private static int difference(int a, int b) {
        return a > b ? difference(a - 1, b) + 1 : a - b;
    }
}
