package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.NamedDocuments;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.DeviceStore;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store on a device, and programs that use it and can be killed at any point. */
public final class Device {
    static final String DOCUMENT = "board";

    public final MemoryJournal disk = new MemoryJournal();
    /** Whether claims exclude each other. Browsers have no locks outside of secure contexts. */
    boolean locks = true;
    public boolean full;
    /** The number of bytes that programs have appended. */
    long written;
    /** The streams and versions of the records that cannot be read, as {@code STREAM#VERSION}. */
    public final Set<String> damaged = new HashSet<>();
    /** The sizes of the blobs that the service refuses, with its responses. */
    final Map<Integer, Failure> refusedBlobs = new HashMap<>();
    public String address = "http://service";
    public ChannelTypes types;
    ContainerSchema schema;

    private final Rig rig;
    private final Map<String, Program> claims = new HashMap<>();

    public Device(Rig rig, ContainerSchema schema) {
        this.rig = rig;
        this.schema = schema;
        types = rig.types;
        rig.documentId = DOCUMENT;
    }

    /** Returns another device with a copy of the store. */
    public Device copy() {
        Device other = new Device(rig, schema);
        for (String stream : streams()) {
            other.disk.append(stream, Journal.ANY, records(stream), Outcome.ignored());
        }
        return other;
    }

    public List<String> streams() {
        RecordedOutcome<List<String>> streams = new RecordedOutcome<>();
        disk.streams("", streams);
        return streams.get();
    }

    public List<JournalEntry> entries(String stream) {
        RecordedOutcome<List<JournalEntry>> entries = new RecordedOutcome<>();
        disk.read(stream, 0, Integer.MAX_VALUE, entries);
        return entries.get();
    }

    private List<byte[]> records(String stream) {
        return entries(stream).stream().map(entry -> ((JournalEntry.Intact) entry).bytes()).toList();
    }

    public int bytes() {
        return streams().stream().flatMap(stream -> records(stream).stream()).mapToInt(record -> record.length).sum();
    }

    /** Starts a program, which begins to open the document. */
    public Program start(boolean online) {
        return new Program(online);
    }

    /** Starts a program, and waits until it has opened the document. */
    public Program open(boolean online) {
        Program program = start(online);
        rig.service.advance(1_000);
        assertThat(program.opened.get()).isNotNull();
        return program;
    }

    /** A process or a tab. */
    public final class Program implements Timers, Journal {
        public final LoopbackLink link = rig.link();
        public final RecordedOutcome<StoredContainer> opened = new RecordedOutcome<>();
        public final List<Failure> failures = new ArrayList<>();
        public final List<Replacement> replacements = new ArrayList<>();
        public final List<ContainerEvent> events = new ArrayList<>();
        public final List<RejectedEdit> rejected = new ArrayList<>();
        public final DeviceStore store;
        boolean killed;
        private final ArrayDeque<Runnable> calls = new ArrayDeque<>();

        private Program(boolean online) {
            if (!online) {
                link.cut();
            }
            store = new DeviceStore(this, "the disk", rig.ids, new ArrayList<>()) {
                @Override
                public void claim(String stream, boolean patient, Consumer<@Nullable Runnable> result) {
                    Program holder = claims.get(stream);
                    if (holder != null && !holder.killed && (locks || holder == Program.this)) {
                        result.accept(null);
                    } else {
                        claims.put(stream, Program.this);
                        result.accept(() -> claims.remove(stream, Program.this));
                    }
                }

                @Override
                public void writeAhead(String stream, int expected, List<byte[]> records) {
                    disk.append(stream, expected, records, Outcome.ignored());
                }
            };
            ContainerServices services = new ContainerServices(
                    refusingBlobs(ServiceFactory.class, rig.front.apply(link)), this, rig.ids, types,
                    rig.options, ContainerServices.WRITER);
            StoredContainer.open(store, new DocumentUrl(ServiceEndpoint.at(address, "tenant"), DOCUMENT), services,
                    schema, loaded -> NamedDocuments.open(services, DOCUMENT, schema, created -> {}, loaded),
                    Outcome.then(opened, stored -> {
                        stored.onFailure(failures::add);
                        follow(stored.container());
                        opened.succeeded(stored);
                    }));
        }

        private <T> T refusingBlobs(Class<T> type, T target) {
            Class<?>[] types = {target instanceof HistoryService ? HistoryService.class : type};
            return type
                    .cast(Proxy.newProxyInstance(type.getClassLoader(), types, (self, method, args) -> {
                        Failure refusal = method.getName().equals("createBlob") && !link.isCut()
                                ? refusedBlobs.get(((byte[]) args[0]).length)
                                : null;
                        if (refusal != null) {
                            schedule(1, () -> ((Outcome<?>) args[1]).failed(refusal));
                            return null;
                        }
                        Object result = method.invoke(target, args);
                        return result instanceof DocumentService document
                                ? refusingBlobs(DocumentService.class, document)
                                : result;
                    }));
        }

        private void follow(Container container) {
            container.subscribe(events::add);
            container.onRejectedEdit(rejected::add);
            container.replaceWhenOutdated(replacement -> {
                replacements.add(replacement);
                follow(replacement.container());
            });
        }

        public Container container() {
            return opened.get().container();
        }

        /** Waits until the store has all edits. */
        public void store() {
            RecordedOutcome<Boolean> stored = new RecordedOutcome<>();
            opened.get().whenStored(stored);
            rig.timers.advance(100);
            assertThat(stored.get()).isTrue();
        }

        /** Returns the list to which unsent edits are added from now on. */
        public List<UnsentEdit> receive() {
            List<UnsentEdit> edits = new ArrayList<>();
            opened.get().onUnsentEdit((edit, received) -> {
                edits.add(edit);
                received.succeeded(true);
            });
            return edits;
        }

        /** Returns the list to which unsent work is added from now on. */
        List<UnsentWork<Container>> receiveWork() {
            List<UnsentWork<Container>> all = new ArrayList<>();
            opened.get().onUnsentWork((work, received) -> {
                all.add(work);
                received.succeeded(true);
            });
            return all;
        }

        /** Announces the end of the program, as a page does that is being left. */
        public void leave() {
            store.ending = true;
            List.copyOf(store.open).forEach(DeviceStore.Open::ending);
        }

        /** Ends the program without notice. What it has sent is lost. */
        public void kill() {
            killed = true;
            link.cut();
        }

        @Override
        public double now() {
            return rig.timers.now();
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable task) {
            return rig.timers.schedule(delayMillis, () -> {
                if (!killed) {
                    task.run();
                }
            });
        }

        /* A call takes a millisecond to reach the disk, and its result another one to return. */
        private <T extends @Nullable Object> void call(Outcome<T> outcome, Consumer<Outcome<T>> call) {
            calls.add(() -> call.accept(new Outcome<>() {
                @Override
                public void succeeded(T value) {
                    schedule(1, () -> outcome.succeeded(value));
                }

                @Override
                public void failed(Failure failure) {
                    schedule(1, () -> outcome.failed(failure));
                }
            }));
            schedule(1, () -> calls.removeFirst().run());
        }

        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            call(outcome, result -> {
                if (full) {
                    result.failed(Failure.temporary(507, "the disk is full"));
                } else {
                    written += records.stream().mapToInt(record -> record.length).sum();
                    disk.append(stream, expected, records, result);
                }
            });
        }

        @Override
        public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
            call(outcome, result -> disk.read(stream, after, limit, Outcome.then(result, entries -> result.succeeded(
                    entries.stream().map(entry -> damaged.contains(stream + "#" + entry.version())
                            ? new JournalEntry.Damaged(entry.version(), "scratched")
                            : entry).toList()))));
        }

        @Override
        public void extent(String stream, Outcome<StreamExtent> outcome) {
            call(outcome, result -> disk.extent(stream, result));
        }

        @Override
        public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
            call(outcome, result -> disk.truncate(stream, upTo, result));
        }

        @Override
        public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            call(outcome, result -> disk.save(stream, version, snapshot, result));
        }

        @Override
        public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
            this.<@Nullable JournalEntry>call(outcome, result -> disk.snapshot(stream, result));
        }

        @Override
        public void delete(String stream, Outcome<StreamExtent> outcome) {
            call(outcome, result -> disk.delete(stream, result));
        }

        @Override
        public void streams(String prefix, Outcome<List<String>> outcome) {
            call(outcome, result -> disk.streams(prefix, result));
        }
    }
}
