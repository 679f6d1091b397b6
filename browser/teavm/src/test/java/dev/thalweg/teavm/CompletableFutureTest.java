package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The future of pages behaves like the JDK's. The two share no type, so this calls both by reflection. */
class CompletableFutureTest {
    private static final Class<?> OWN = dev.thalweg.teavm.internal.jdk.util.concurrent.CompletableFuture.class;

    @Test
    void randomGraphsEndAlike() throws Exception {
        for (int seed = 0; seed < 2_000; seed++) {
            assertThat(play(OWN, seed)).as("seed %d", seed).isEqualTo(play(CompletableFuture.class, seed));
        }
    }

    @Test
    void aLongChainNeedsNoDeepStack() {
        var first = new dev.thalweg.teavm.internal.jdk.util.concurrent.CompletableFuture<Integer>();
        var last = first;
        for (int i = 0; i < 100_000; i++) {
            last = last.thenApply(count -> count + 1);
        }
        first.complete(0);
        assertThat(last.join()).isEqualTo(100_000);
    }

    /* Returns what each function has received, and how each future has ended. */
    private static List<String> play(Class<?> type, int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Set<String> received = new TreeSet<>();
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            all.add(type.getConstructor().newInstance());
        }
        for (int i = 0; i < 12; i++) {
            int step = i;
            Object one = all.get(random.nextInt(all.size()));
            Object other = all.get(random.nextInt(all.size()));
            Object root = all.get(random.nextInt(3));
            boolean fails = random.nextInt(4) == 0;
            Function<Object, Object> function = value -> {
                received.add(step + " " + describe(value));
                if (fails) {
                    throw new IllegalStateException("thrown by " + step);
                }
                return step;
            };
            BiFunction<Object, Object, Object> both = (a, b) -> function.apply(describe(a) + describe(b));
            Object pair = Array.newInstance(type, 2);
            Array.set(pair, 0, one);
            Array.set(pair, 1, other);
            Object result = switch (random.nextInt(12)) {
                case 0 -> call(one, "thenApply", function);
                case 1 -> call(one, "handle", both);
                case 2 -> call(one, "exceptionally", function);
                case 3 -> call(one, "whenComplete", (BiConsumer<Object, Object>) (a, b) -> {
                    var _ = both.apply(a, b);
                });
                case 4 -> call(one, "thenCompose", function.andThen(_ -> other));
                case 5 -> call(one, "thenCombine", other, both);
                case 6 -> call(one, "allOf", pair);
                case 7 -> call(one, "copy");
                case 8 -> call(one, "exceptionallyCompose", function.andThen(_ -> other));
                case 9 -> call(root, "complete", step);
                case 10 -> call(root, "completeExceptionally", new IllegalArgumentException("failed in " + step));
                default -> call(root, "cancel", false);
            };
            if (type.isInstance(result)) {
                all.add(result);
            } else {
                received.add(step + " returns " + result);
            }
        }
        List<String> outcome = new ArrayList<>(received);
        for (Object future : all) {
            outcome.add(describe(call(future, "getNow", "open")) + " " + call(future, "isCancelled"));
        }
        return outcome;
    }

    /* Returns what the method throws, too. */
    private static Object call(Object future, String name, Object... arguments) throws IllegalAccessException {
        Method method = Stream.of(future.getClass().getMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length).findFirst()
                .orElseThrow();
        try {
            return method.invoke(future, arguments);
        } catch (InvocationTargetException e) {
            return e.getTargetException();
        }
    }

    private static String describe(@Nullable Object value) {
        return value instanceof CancellationException ? "cancelled"
                : value instanceof Throwable thrown
                        ? thrown.getClass().getSimpleName() + "("
                                + (thrown.getCause() == null ? thrown.getMessage() : describe(thrown.getCause())) + ")"
                        : String.valueOf(value);
    }
}
