package dev.thalweg.testkit.replication;

import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A journal in memory that can be copied, by repeating its calls. */
final class RecordingJournal {
    private record Call(Method method, List<Object> arguments) {}

    private final MemoryJournal memory = new MemoryJournal();
    private final List<Call> calls = new ArrayList<>();

    Journal journal() {
        return (Journal) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Journal.class},
                (proxy, method, arguments) -> {
                    calls.add(new Call(method, Arrays.stream(arguments)
                            .map(each -> each instanceof Outcome<?> ? Outcome.ignored() : each).toList()));
                    return method.invoke(memory, arguments);
                });
    }

    RecordingJournal backup() {
        RecordingJournal copy = new RecordingJournal();
        for (Call call : calls) {
            try {
                call.method.invoke(copy.journal(), call.arguments.toArray());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return copy;
    }
}
