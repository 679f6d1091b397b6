package dev.thalweg.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntBinaryOperator;
import java.util.function.Supplier;

/** The part of {@link Tides} with lambdas, and with the classes that {@link Lambdas} must tell from them. */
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

    private Currents() {}

    static String lambdas(int a, String b) {
        List<Object> log = new ArrayList<>();
        double c = a / 2.0;
        long d = a * 3_000_000_000L;
        Checked checked = () -> log.add("checked");
        List<Runnable> tasks = new ArrayList<>(List.of(new Both(log), checked, () -> log.add(a + b + c),
                () -> log.add(a + b + c + d), () -> {}, log::size));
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
        for (IntBinaryOperator each : List.<IntBinaryOperator>of((x, y) -> x - y * a, Math::max, (x, _) -> x)) {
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
}
