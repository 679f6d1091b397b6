package dev.thalweg.service.simulation;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.storage.GitBlob;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The store of the service, which outlasts its restarts. It records uploads with the simulated time. */
final class Database {
    private static final Set<String> WRITES = Set.of("write", "change", "rewrite", "deleteMessages", "deleteObjects");

    final MemoryStore contents = new MemoryStore();
    final WriteFaults faults = new WriteFaults();

    private final Scheduler scheduler;
    private final Consumer<StoreWrite> written;
    private final Map<String, Long> uploads = new TreeMap<>();

    /** @param written receives each write that has taken effect */
    Database(Scheduler scheduler, Consumer<StoreWrite> written) {
        this.scheduler = scheduler;
        this.written = written;
    }

    /**
     * Returns the access of one process of the service.
     *
     * @param crash ends the process
     */
    ManagedStore connect(Scheduler.Program process, Runnable crash) {
        return (ManagedStore) Proxy.newProxyInstance(MemoryStore.class.getClassLoader(),
                MemoryStore.class.getInterfaces(), (proxy, method, arguments) -> {
                    if (!WRITES.contains(method.getName())) {
                        return perform(method, arguments);
                    }
                    WriteFaults.Fault fault = process.ended() ? WriteFaults.Fault.FAILS : faults.next();
                    Object result = fault == null || fault.applied ? perform(method, arguments) : null;
                    if (fault == null) {
                        return result;
                    }
                    if (fault.crashes) {
                        crash.run();
                    }
                    throw new StoreException(WriteFaults.MESSAGE);
                });
    }

    @SuppressWarnings("unchecked") // The names of the methods determine the types of their arguments.
    private Object perform(Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("uploads")) {
            return uploadsSince((double) arguments[1]);
        } else if (name.equals("forgetUploads")) {
            uploads.keySet().retainAll(uploadsSince((double) arguments[1]));
            return null;
        } else if (name.equals("deleteObjects") && arguments.length == 4) {
            List<String> ids = (List<String>) arguments[1];
            return Collections.disjoint(ids, uploadsSince((double) arguments[3]))
                    && contents.deleteObjects((DocumentKey) arguments[0], ids, (Set<String>) arguments[2]);
        }
        Object result;
        try {
            result = method.invoke(contents, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (name.equals("write")) {
            for (StoreWrite write : (List<StoreWrite>) arguments[0]) {
                if (write instanceof StoreWrite.Put put) {
                    put.objects().forEach(object -> uploads.put(object.id(), scheduler.now()));
                }
                written.accept(write);
            }
        }
        return result;
    }

    /* An erasure asks for some minutes or hours before the real time. */
    private List<String> uploadsSince(double time) {
        double since = time < 1.5 * Scheduler.START ? time
                : scheduler.now() + 60_000 * Math.rint((time - System.currentTimeMillis()) / 60_000);
        return uploads.keySet().stream().filter(id -> uploads.get(id) >= since).toList();
    }

    /** Returns all stored messages and blobs as one text. */
    String dump() {
        StringBuilder all = new StringBuilder();
        contents.messages(Node.KEY, -1, Integer.MAX_VALUE, Integer.MAX_VALUE).forEach(each -> all.append(each.json()));
        for (String id : contents.objects(Node.KEY, "", Integer.MAX_VALUE)) {
            if (contents.object(Node.KEY, id) instanceof GitBlob blob) {
                all.append(new String(blob.body(), StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }
}
