package dev.thalweg.richtext.word.internal.ooxml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A ZIP file in memory, whose entries are inflated on demand. The JDK's ZipFile needs a file on disk, and its
 * ZipInputStream ignores the directory, so that it takes some truncated files for complete ones.
 */
public final class Archive {
    private static final int END = 0x06054b50;
    private static final int LOCATOR_64 = 0x07064b50;
    private static final int DIRECTORY_ENTRY = 0x02014b50;
    private static final int COMPOUND_FILE = 0xe011cfd0;
    private static final int END_LENGTH = 22;
    private static final long IN_EXTRA_FIELD = 0xffffffffL;

    private record Entry(boolean deflated, long checksum, long size, int start, int length) {}

    private final ByteBuffer bytes;
    private final Map<String, Entry> entries = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    public Archive(byte[] file) {
        Limit.FILE.check(file.length);
        bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        if (file.length >= 4 && bytes.getInt(0) == COMPOUND_FILE) {
            throw new IllegalArgumentException(contains(file, "EncryptedPackage".getBytes(StandardCharsets.UTF_16LE))
                    ? "the file is encrypted; save it without a password"
                    : "the file has an old binary format such as .doc; save it as .docx");
        } else if (file.length < 2 || file[0] != 'P' || file[1] != 'K') {
            throw new IllegalArgumentException(
                    file.length == 0 ? "the file is empty" : "the file is no .docx: it is not a ZIP archive");
        }
        try {
            readDirectory();
        } catch (IndexOutOfBoundsException | ArithmeticException e) {
            throw damaged("its directory refers to bytes that it does not have", e);
        }
    }

    static IllegalArgumentException damaged(String reason, @Nullable Exception cause) {
        return new IllegalArgumentException("the file is damaged: " + reason, cause);
    }

    private static boolean contains(byte[] file, byte[] part) {
        return IntStream.rangeClosed(0, file.length - part.length)
                .anyMatch(at -> file[at] == part[0] && Arrays.equals(file, at, at + part.length, part, 0, part.length));
    }

    private long unsigned(int at) {
        return Integer.toUnsignedLong(bytes.getInt(at));
    }

    private void readDirectory() {
        int end = bytes.limit() - END_LENGTH;
        int earliest = Math.max(0, end - 0xffff);
        while (end >= earliest && bytes.getInt(end) != END) {
            end--;
        }
        if (end < earliest) {
            throw new IllegalArgumentException("the file is truncated: it ends after " + bytes.limit() + " bytes");
        }
        long count = bytes.getChar(end + 10);
        long start = unsigned(end + 16);
        if (end >= 20 && bytes.getInt(end - 20) == LOCATOR_64) {
            int end64 = Math.toIntExact(bytes.getLong(end - 12));
            count = bytes.getLong(end64 + 32);
            start = bytes.getLong(end64 + 48);
        }
        Limit.ENTRIES.check(count);
        for (int i = 0, at = Math.toIntExact(start); i < count; i++) {
            at = readEntry(at);
        }
    }

    /* Returns where the next one begins. */
    private int readEntry(int at) {
        if (bytes.getInt(at) != DIRECTORY_ENTRY) {
            throw damaged("its directory is malformed", null);
        } else if ((bytes.getChar(at + 8) & 1) != 0) {
            throw new IllegalArgumentException("the file is encrypted; save it without a password");
        }
        String name = new String(bytes.array(), at + 46, bytes.getChar(at + 28), StandardCharsets.UTF_8);
        int extra = at + 46 + bytes.getChar(at + 28);
        int end = extra + bytes.getChar(at + 30);
        // The size, the compressed size and the place of the header, in the order of the extra field of ZIP64.
        long[] values = {unsigned(at + 24), unsigned(at + 20), unsigned(at + 42)};
        for (; extra + 4 <= end; extra += 4 + bytes.getChar(extra + 2)) {
            for (int i = 0, next = extra + 4; bytes.getChar(extra) == 1 && i < values.length; i++) {
                if (values[i] == IN_EXTRA_FIELD) {
                    values[i] = Objects.checkIndex(bytes.getLong(next), 1L << 48);
                    next += Long.BYTES;
                }
            }
        }
        int header = Math.toIntExact(values[2]);
        int start = header + 30 + bytes.getChar(header + 26) + bytes.getChar(header + 28);
        int length = Math.toIntExact(values[1]);
        Objects.checkFromIndexSize(start, length, bytes.limit());
        Entry entry = new Entry(bytes.getChar(at + 10) != 0, unsigned(at + 16), values[0], start, length);
        Entry other = entries.put(key(name), entry);
        if (other == null) {
            names.add(name);
        } else if (other.checksum != entry.checksum) {
            throw damaged("it has two entries named " + Xml.printable(name), null);
        }
        return end + bytes.getChar(at + 32);
    }

    /** Returns the same for all spellings of a name. */
    public static String key(String name) {
        return Links.decoded(name).replace('\\', '/').toLowerCase(Locale.ROOT);
    }

    /** Returns the names of the entries in their order. */
    public List<String> names() {
        return names;
    }

    public boolean has(String name) {
        return entries.containsKey(key(name));
    }

    private Entry entry(String name) {
        Entry entry = entries.get(key(name));
        if (entry == null) {
            throw damaged("it lacks the part " + Xml.printable(name), null);
        }
        return entry;
    }

    /** Returns the inflated size in bytes. Reading fails as soon as there are more. */
    public long size(String name) {
        return entry(name).size;
    }

    public byte[] read(String name) {
        try (Content content = open(name)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw damaged(Xml.printable(name) + " cannot be inflated", e);
        }
    }

    public Content open(String name) {
        return new Content(name);
    }

    /** The bytes of an entry, whose number and checksum are verified. */
    public final class Content extends InputStream {
        private final String name;
        private final Entry entry;
        private final Inflater inflater = new Inflater(true);
        private final CRC32 checksum = new CRC32();
        private final InputStream source;
        private long count;
        private long tagStart = Long.MAX_VALUE;

        private Content(String name) {
            this.name = name;
            entry = entry(name);
            InputStream stored = new ByteArrayInputStream(bytes.array(), entry.start, entry.length);
            source = entry.deflated ? new InflaterInputStream(stored, inflater, 8192) : stored;
        }

        /** Limits what is read until the next call, because an XML parser keeps a whole tag in memory. */
        void beginTag() {
            tagStart = count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = source.read(buffer, offset, length);
            checksum.update(buffer, offset, Math.max(0, read));
            count += Math.max(0, read);
            if (count > entry.size || read < 0 && checksum.getValue() != entry.checksum) {
                throw damaged(Xml.printable(name) + " has a wrong size or checksum", null);
            }
            Limit.TAG.check(count - tagStart);
            return read;
        }

        @Override
        public void close() {
            inflater.end();
        }
    }
}
