package dev.thalweg.service.simulation;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The disk that the tabs of a user share. Each request takes a millisecond. */
final class Device {
    private static final Set<String> WRITES = Set.of("append", "truncate", "save", "delete");

    private final MemoryJournal disk = new MemoryJournal();
    private final Map<String, Scheduler.Program> claims = new HashMap<>();

    /**
     * Returns the access of one program. Its claims end with it, like Web Locks.
     *
     * @param crash ends the program
     */
    DeviceStore store(Scheduler.Program program, Ids ids, WriteFaults faults, Runnable crash) {
        Journal journal = (Journal) Proxy.newProxyInstance(Journal.class.getClassLoader(),
                new Class<?>[] {Journal.class}, (proxy, method, arguments) -> {
                    program.schedule(1, () -> perform(method, arguments, faults, crash));
                    return null;
                });
        return new DeviceStore(journal, "the disk", ids, new ArrayList<>()) {
            @Override
            public void claim(String stream, boolean patient, Consumer<Runnable> result) {
                Scheduler.Program holder = claims.get(stream);
                if (holder != null && !holder.ended()) {
                    result.accept(null);
                } else {
                    claims.put(stream, program);
                    result.accept(() -> claims.remove(stream, program));
                }
            }
        };
    }

    private void perform(Method method, Object[] arguments, WriteFaults faults, Runnable crash) {
        WriteFaults.Fault fault = WRITES.contains(method.getName()) ? faults.next() : null;
        Outcome<?> outcome = (Outcome<?>) arguments[arguments.length - 1];
        if (fault != null) {
            arguments[arguments.length - 1] = Outcome.ignored();
        }
        if (fault == null || fault.applied) {
            try {
                method.invoke(disk, arguments);
            } catch (ReflectiveOperationException e) {
                throw new Violation(e.getCause());
            }
        }
        if (fault != null && fault.crashes) {
            crash.run();
        } else if (fault != null) {
            outcome.failed(Failure.temporary(507, WriteFaults.MESSAGE));
        }
    }
}
