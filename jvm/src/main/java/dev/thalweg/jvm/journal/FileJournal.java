package dev.thalweg.jvm.journal;

import dev.thalweg.jvm.journal.Frame.Kind;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Stores streams in a directory, in one append-only file. */
/*
 * The file contains the entries of all streams in the order in which they were written, so one fsync makes a whole
 * group of writes durable. An index in memory locates the entries of each stream. When more than half of the file is
 * obsolete, the other entries are copied to a new file, which replaces the old one after an fsync. So the file
 * `journal.<n>` with the greatest n is the journal; others are left over from a crash.
 *
 * A deleted stream must not stay readable, so a deletion is followed by an `Erasure` or by such a copy. If a crash
 * prevents it, the next opening makes up for it.
 *
 * After a failed write, the content of the disk is unknown, and a repeated fsync does not help: it may succeed without
 * having written anything. So the journal rejects all further calls and must be opened again, which reads the actual
 * content.
 *
 * Damaged parts are copied to a file `aside.<n>.<place>` and reported before anything is truncated.
 *
 * The file is copied only if its obsolete part also exceeds 8 MiB. The index takes 12 bytes for each record; reconsider
 * it for journals whose index does not fit into memory.
 *
 * Only the last write can be incomplete. So an invalid entry before valid ones is damage. One at the end is saved and
 * reported, and its version is reused.
 */
public final class FileJournal implements BlockingJournal {
    /** Deleting a stream whose name ends like this also erases the truncated records of all other streams. */
    public static final String COMPACTION = "-compaction";

    private static final long COMPACT_FROM = 8L << 20;
    private static final String NAME = "journal.";
    private static final int READERS = 16;

    private final Path folder;
    private final Reports reports;
    private final FileChannel lock;
    private final long compactFrom;
    /* Replaced together with the channel, under the lock of this object. */
    private NavigableMap<String, StreamIndex> streams = new ConcurrentSkipListMap<>();
    private FileChannel channel;
    private int generation;
    private long end;
    /* The number of bytes in the file that are not obsolete. */
    private long live;
    private final Erasure deleted = new Erasure();
    private volatile @Nullable IOException broken;

    /** Receives reports about damaged data. */
    @FunctionalInterface
    public interface Reports {
        /**
         * Called for damaged data, including an incomplete write at the end of the file, which a crash leaves behind.
         *
         * @param file   the damaged file
         * @param from   the offset of the first damaged byte
         * @param length the number of damaged bytes
         * @param reason what is wrong, for humans
         */
        void damaged(Path file, long from, long length, String reason);
    }

    private FileJournal(Path folder, Reports reports, FileChannel lock, long compactFrom) throws IOException {
        this.folder = folder;
        this.reports = reports;
        this.lock = lock;
        this.compactFrom = compactFrom;
        generation = tidy();
        channel = FileChannel.open(file(), StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        syncFolder();
        recover();
        if (!deleted.isEmpty()) {
            erase(true);
        }
    }

    /**
     * Opens the journal in a directory, or creates one.
     *
     * @throws IOException if it cannot be read or is already open
     */
    public static FileJournal open(Path folder, Reports reports) throws IOException {
        return open(folder, reports, COMPACT_FROM);
    }

    /**
     * Opens a journal with another limit for compaction.
     *
     * @param compactFrom the minimum size in bytes of a file that is compacted
     */
    static FileJournal open(Path folder, Reports reports, long compactFrom) throws IOException {
        Files.createDirectories(folder);
        FileChannel lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new IOException("the journal in " + folder + " is open in another process");
            }
            return new FileJournal(folder, reports, lock, compactFrom);
        } catch (OverlappingFileLockException e) {
            lock.close();
            throw new IOException("the journal in " + folder + " is open already", e);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private Path file() {
        return folder.resolve(NAME + generation);
    }

    /* Finds the current file and deletes files left over from a crash. */
    private int tidy() throws IOException {
        int last = 1;
        List<Path> others = new ArrayList<>();
        try (var files = Files.newDirectoryStream(folder, NAME + "*")) {
            for (Path file : files) {
                others.add(file);
                String number = file.getFileName().toString().substring(NAME.length());
                if (number.matches("[0-9]{1,9}")) {
                    last = Math.max(last, Integer.parseInt(number));
                }
            }
        }
        for (Path file : others) {
            if (!file.getFileName().toString().equals(NAME + last)) {
                Files.delete(file);
            }
        }
        return last;
    }

    private void syncFolder() throws IOException {
        // Other systems cannot open a directory, but write its entries immediately.
        if (java.io.File.separatorChar == '/') {
            try (FileChannel entries = FileChannel.open(folder, StandardOpenOption.READ)) {
                entries.force(true);
            }
        }
    }

    private void recover() throws IOException {
        FileScanner scanner = new FileScanner(channel);
        long torn = new Recovery(scanner, new Recovery.Found() {
            @Override
            public void entry(Frame frame, long place) throws IOException {
                apply(frame, place);
            }

            @Override
            public void damage(long from, long to, String reason) throws IOException {
                aside(from, to, reason);
            }
        }).run();
        if (torn < scanner.end()) {
            aside(torn, scanner.end(), "the last write is incomplete");
            channel.truncate(torn);
            channel.force(true);
        }
        end = torn;
    }

    private void aside(long from, long to, String reason) throws IOException {
        try (FileChannel copy = FileChannel.open(folder.resolve("aside." + generation + "." + from),
                StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            for (long place = from; place < to;) {
                place += channel.transferTo(place, to - place, copy);
            }
            copy.force(true);
        }
        reports.damaged(file(), from, to - from, reason);
    }

    /* Applies an entry of the file to the index. */
    private void apply(Frame frame, long place) throws IOException {
        int size = frame.size();
        switch (frame.kind()) {
            case APPEND, LOST -> {
                StreamIndex stream = of(frame.stream());
                if (frame.version() > stream.version()) {
                    stream.lose(frame.version() - 1);
                    if (frame.kind() == Kind.APPEND) {
                        stream.add(place, size);
                    } else {
                        stream.lose(frame.version());
                        stream.addObsolete(place);
                    }
                    live += size;
                } else {
                    aside(place, place + size, "a record of version " + frame.version() + " follows one of version "
                            + stream.version());
                }
            }
            case TRUNCATE -> {
                StreamIndex stream = of(frame.stream());
                stream.lose(frame.version());
                live -= stream.drop(frame.version());
                stream.addObsolete(place);
            }
            case SAVE -> snapshot(of(frame.stream()), frame.version(), place, size);
            case DELETE -> {
                if (Erasure.isNamed(frame)) {
                    forget(frame.stream());
                    deleted.addDeletion(place);
                }
            }
            case START -> {
                forget(frame.stream());
                StreamIndex stream = new StreamIndex(frame.version());
                stream.startSize = size;
                stream.addObsolete(place);
                live += size;
                streams.put(frame.stream(), stream);
            }
        }
    }

    private StreamIndex of(String name) {
        return streams.computeIfAbsent(name, any -> new StreamIndex(0));
    }

    private void snapshot(StreamIndex stream, int version, long place, int size) {
        live += size - stream.snapshotSize;
        stream.addObsolete(stream.snapshot);
        stream.snapshot = place;
        stream.snapshotVersion = version;
        stream.snapshotSize = size;
    }

    private void forget(String name) {
        StreamIndex stream = streams.remove(name);
        if (stream != null) {
            live -= stream.drop(stream.version()) + stream.snapshotSize + stream.startSize;
            stream.addObsolete(stream.snapshot);
            deleted.add(stream);
        }
    }

    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        requireWhole();
        try {
            List<Written> outcomes = new ArrayList<>(group.size());
            Appender file = new Appender(channel, end);
            for (JournalWrite write : group) {
                outcomes.add(write(write, file));
            }
            if (file.finish()) {
                channel.force(false);
            }
            end = file.place();
            if (!deleted.isEmpty()) {
                erase(live < end / 2 || group.stream()
                        .anyMatch(
                                write -> write instanceof JournalWrite.Delete && write.stream().endsWith(COMPACTION)));
            } else if (end >= compactFrom && live < end / 2) {
                compact();
            }
            return outcomes;
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
    }

    private IOException failed(Exception cause) {
        IOException failure = new IOException("a write failed, open the journal again: " + cause.getMessage(), cause);
        broken = failure;
        return failure;
    }

    @Override
    public boolean start(String stream, int version, byte[] snapshot) throws IOException {
        requireWhole();
        if (streams.containsKey(stream)) {
            return false;
        }
        try {
            Appender file = new Appender(channel, end);
            Frame first = new Frame(Kind.START, stream, version, 1, 0);
            Frame saved = new Frame(Kind.SAVE, stream, version, 0, snapshot.length);
            apply(first, file.append(first.with(new byte[0])));
            apply(saved, file.append(saved.with(snapshot)));
            var _ = file.finish();
            channel.force(false);
            end = file.place();
            return true;
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
    }

    private Written write(JournalWrite write, Appender file) throws IOException {
        String name = write.stream();
        StreamIndex known = streams.get(name);
        int version = known == null ? 0 : known.version();
        switch (write) {
            case JournalWrite.Append append -> {
                if (append.expected() != Journal.ANY && append.expected() != version) {
                    return refused(known, version);
                }
                StreamIndex stream = of(name);
                int following = append.records().size();
                for (byte[] record : append.records()) {
                    following--;
                    Frame frame = new Frame(Kind.APPEND, name, stream.version() + 1, following, record.length);
                    stream.add(file.append(frame.with(record)), frame.size());
                    live += frame.size();
                }
            }
            case JournalWrite.Truncate truncate -> {
                if (truncate.upTo() > version) {
                    return refused(known, version);
                }
                if (known != null && truncate.upTo() > known.truncated()) {
                    known.addObsolete(
                            file.append(new Frame(Kind.TRUNCATE, name, truncate.upTo(), 0, 0).with(new byte[0])));
                    live -= known.drop(truncate.upTo());
                }
            }
            case JournalWrite.Save save -> {
                if (known != null && known.snapshot != StreamIndex.LOST && known.snapshotVersion > save.version()) {
                    return refused(known, known.snapshotVersion);
                }
                Frame frame = new Frame(Kind.SAVE, name, save.version(), 0, save.snapshot().length);
                snapshot(of(name), save.version(), file.append(frame.with(save.snapshot())), frame.size());
            }
            case JournalWrite.Delete delete -> {
                if (known != null) {
                    deleted.addDeletion(file.append(new Frame(Kind.DELETE, name, 0, 1, 0).with(new byte[0])));
                    file.append(new Frame(Kind.DELETE, Erasure.alias(name), 0, 0, 0).with(new byte[0]));
                    forget(name);
                }
            }
        }
        return Written.made(extent(name));
    }

    private static Written refused(@Nullable StreamIndex stream, int version) {
        return Written.refused(stream == null ? StreamExtent.EMPTY : stream.extent(), version);
    }

    /* Makes the deleted streams unreadable, with a copy of the file if that is wanted and there is space for it. */
    private void erase(boolean copy) throws IOException {
        boolean room = folder.toFile().getUsableSpace() > live;
        boolean erased = !(copy && room) && deleted.run(channel);
        deleted.clear();
        if (!erased && room) {
            compact();
        }
    }

    /* Copies all entries that are not obsolete to a new file. Damaged entries are copied unchanged. */
    private void compact() throws IOException {
        Path next = folder.resolve(NAME + (generation + 1));
        Path unfinished = folder.resolve(NAME + "new");
        FileChannel fresh = FileChannel.open(unfinished, StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ, StandardOpenOption.WRITE);
        NavigableMap<String, StreamIndex> moved = new ConcurrentSkipListMap<>();
        Appender file = new Appender(fresh, 0);
        long needed = 0;
        for (Map.Entry<String, StreamIndex> entry : streams.entrySet()) {
            String name = entry.getKey();
            StreamIndex old = entry.getValue();
            StreamIndex stream = new StreamIndex(old.truncated());
            Frame start = new Frame(Kind.START, name, old.truncated(), 0, 0);
            stream.addObsolete(file.append(start.with(new byte[0])));
            stream.startSize = start.size();
            needed += start.size();
            for (int version = old.truncated() + 1; version <= old.version(); version++) {
                int size = old.size(version);
                long place = old.place(version) == StreamIndex.LOST ? StreamIndex.LOST
                        : move(Kind.APPEND, name, version, old.place(version), size, file);
                if (place == StreamIndex.LOST) {
                    stream.addObsolete(file.append(new Frame(Kind.LOST, name, version, 0, 0).with(new byte[0])));
                    stream.lose(version);
                } else {
                    stream.add(place, size);
                    needed += size;
                }
            }
            if (old.snapshot != StreamIndex.LOST) {
                stream.snapshot = move(Kind.SAVE, name, old.snapshotVersion, old.snapshot, old.snapshotSize, file);
                stream.snapshotVersion = old.snapshotVersion;
                stream.snapshotSize = stream.snapshot == StreamIndex.LOST ? 0 : old.snapshotSize;
                needed += stream.snapshotSize;
            }
            moved.put(name, stream);
        }
        var _ = file.finish();
        fresh.force(true);
        Files.move(unfinished, next, StandardCopyOption.ATOMIC_MOVE);
        syncFolder();
        Path old = file();
        FileChannel replaced = channel;
        synchronized (this) {
            channel = fresh;
            streams = moved;
        }
        replaced.close();
        generation++;
        end = file.place();
        live = needed;
        Files.delete(old);
    }

    /**
     * Copies an entry.
     *
     * @return its new offset, or LOST if its header is damaged
     */
    private long move(Kind kind, String name, int version, long place, int size, Appender file) throws IOException {
        byte[] bytes = FileScanner.read(channel, place, size).array();
        Frame frame = Frame.read(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN), 0);
        if (frame == null || frame.size() != size) {
            aside(place, place + size, "the entry no longer exists");
            return StreamIndex.LOST;
        }
        return file.append(new Frame(kind, name, version, 0, frame.length()).with(Recovery.body(frame, bytes),
                Recovery.checksum(bytes)));
    }

    /** A file with the index of a stream, or null if there is none. */
    private record Place(FileChannel channel, @Nullable StreamIndex stream) {}

    @FunctionalInterface
    private interface Reading<T extends @Nullable Object> {
        T read(FileChannel channel, StreamIndex stream) throws IOException;
    }

    @Override
    public int readers() {
        return READERS;
    }

    /* Reads again if compaction has replaced the file in the meantime, or a deletion may have overwritten entries. */
    private <T extends @Nullable Object> T reading(String name, T absent, Reading<T> reading) throws IOException {
        while (true) {
            requireWhole();
            Place place;
            synchronized (this) {
                place = new Place(channel, streams.get(name));
            }
            try {
                if (place.stream == null) {
                    return absent;
                }
                T result = reading.read(place.channel, place.stream);
                synchronized (this) {
                    if (streams.get(name) == place.stream) {
                        return result;
                    }
                }
            } catch (ClosedChannelException e) {
                synchronized (this) {
                    if (place.channel == channel) {
                        throw e;
                    }
                }
            }
        }
    }

    @Override
    public List<JournalEntry> read(String name, int after, int limit) throws IOException {
        return reading(name, List.of(), (file, stream) -> {
            List<JournalEntry> entries = new ArrayList<>();
            long bytes = 0;
            for (int version = Math.max(after, stream.truncated()) + 1; version <= stream.version()
                    && entries.size() < limit && bytes < COMPACT_FROM; version++) {
                entries.add(entry(file, version, stream.place(version), stream.size(version)));
                bytes += stream.size(version);
            }
            return entries;
        });
    }

    private static JournalEntry entry(FileChannel file, int version, long place, int size) throws IOException {
        if (place == StreamIndex.LOST) {
            return new JournalEntry.Damaged(version, "its entry is lost");
        }
        byte[] bytes = FileScanner.read(file, place, size).array();
        Frame frame = Frame.read(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN), 0);
        return frame == null || frame.size() != size || frame.version() != version
                ? new JournalEntry.Damaged(version, "its entry is damaged")
                : Recovery.entry(frame, bytes);
    }

    @Override
    public StreamExtent extent(String name) throws IOException {
        requireWhole();
        StreamIndex stream = streams.get(name);
        return stream == null ? StreamExtent.EMPTY : stream.extent();
    }

    @Override
    public @Nullable JournalEntry snapshot(String name) throws IOException {
        return this.<@Nullable JournalEntry>reading(name, null, (file, stream) -> stream.snapshot == StreamIndex.LOST
                ? null
                : entry(file, stream.snapshotVersion, stream.snapshot, stream.snapshotSize));
    }

    @Override
    public List<String> streams(String prefix) throws IOException {
        return streams(prefix, "", Integer.MAX_VALUE);
    }

    @Override
    public List<String> streams(String prefix, String after, int limit) throws IOException {
        requireWhole();
        boolean continues = after.compareTo(prefix) >= 0;
        return streams.tailMap(continues ? after : prefix, !continues).keySet().stream()
                .takeWhile(name -> name.startsWith(prefix)).limit(limit).toList();
    }

    @Override
    public long bytes(List<String> names) throws IOException {
        requireWhole();
        return names.stream().map(streams::get).mapToLong(index -> index == null ? 0 : index.bytes()).sum();
    }

    private void requireWhole() throws IOException {
        if (broken != null) {
            throw broken;
        }
    }

    @Override
    public void close() throws IOException {
        try (FileChannel one = channel; FileChannel other = lock) {
            if (broken == null && one.isOpen() && other.isOpen()) {
                one.force(true);
            }
        }
    }
}
