package dev.thalweg.service.simulation;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The disk that the tabs of a user share. Each request takes a millisecond. */
final class Device {
    private static final Set<String> WRITES = Set.of("append", "truncate", "save", "delete");

    private static final String DOCUMENTS = DeviceStore.LOG + "doc/";

    /** The changes that it may have of pages that have ended or that run on another device. */
    final List<Change> left = new ArrayList<>();
    /** Whether it is a copy, or has one. */
    boolean copied;

    private final Map<Scheduler.Program, Double> written = new HashMap<>();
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
                    program.schedule(1, () -> perform(program, method, arguments, faults, crash));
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

    /** Returns when a program has last written a document. */
    double writtenAt(Scheduler.Program program) {
        return written.getOrDefault(program, 0.0);
    }

    /** Forgets the changes of other pages if it has nothing but the documents of pages without pending edits. */
    void forgetLeftIfSent(List<Tab> running) {
        List<Tab> tabs = running.stream().filter(tab -> tab.device == this).toList();
        List<Scheduler.Program> holders = streams(DOCUMENTS).stream().map(claims::get).toList();
        if (holders.size() == tabs.size() && tabs.stream().allMatch(tab -> holders.contains(tab.program) && tab.isIdle()
                && writtenAt(tab.program) > tab.savedAt + 1)) {
            left.clear();
        }
    }

    /** Returns whether a program has the document of an ended page besides its own, in order to send its edits. */
    boolean sendsForOthers(Scheduler.Program program) {
        return claims.entrySet().stream()
                .filter(claim -> claim.getValue() == program && claim.getKey().startsWith(DOCUMENTS)).count() > 1;
    }

    /** Returns another device with the same contents. */
    Device copy(List<Tab> running) {
        Device copy = new Device();
        copied = true;
        copy.copied = true;
        copy.left.addAll(left);
        running.stream().filter(tab -> tab.device == this).forEach(tab -> copy.left.addAll(tab.intents.stored()));
        for (String stream : streams("")) {
            disk.read(stream, 0, Integer.MAX_VALUE,
                    Outcome.then(Outcome.ignored(), entries -> copy.disk.append(stream, 0,
                            entries.stream().map(entry -> ((JournalEntry.Intact) entry).bytes()).toList(),
                            Outcome.ignored())));
        }
        return copy;
    }

    private List<String> streams(String prefix) {
        List<String> streams = new ArrayList<>();
        disk.streams(prefix, Outcome.then(Outcome.ignored(), streams::addAll));
        return streams;
    }

    private void perform(Scheduler.Program program, Method method, Object[] arguments, WriteFaults faults,
            Runnable crash) {
        WriteFaults.Fault fault = WRITES.contains(method.getName()) ? faults.next() : null;
        Outcome<?> outcome = (Outcome<?>) arguments[arguments.length - 1];
        if (fault != null) {
            arguments[arguments.length - 1] = Outcome.ignored();
        }
        if (fault == null && method.getName().equals("append") && ((String) arguments[0]).startsWith(DOCUMENTS)) {
            written.put(program, program.now());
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
