package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.richtext.word.internal.store.Exports;
import dev.thalweg.richtext.word.internal.store.StoredFiles;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the stored file from which an uploaded one was made: by its properties, or else by its words. */
/*
 * A file without properties is compared with each stored file and each remembered export. Each of the two must have
 * half of the other's Phrases. Of such files, the search takes the one that explains most of the upload. It reads one
 * file at a time, so it takes longer with each round. Properties that the imported file already had are ignored.
 */
public final class FileSearch {
    /* The share of their phrases that each of two files must have of the other. */
    private static final double MIN_SHARE = 0.5;

    private final Exports exports;
    private final StoredFiles files;
    private final Predicate<String> isTheirs;
    private final Predicate<String> revisable;
    private final byte[] bytes;
    private final PackageReader file;
    private String compared = "";
    private @Nullable FileContent laterRedline;

    /**
     * @param isTheirs tells whether the suggestion with an id has come from the other side
     * @param isAnswer whether the file has come from there
     */
    public FileSearch(Exports exports, StoredFiles files, Predicate<String> isTheirs, byte[] bytes, boolean isAnswer) {
        revisable = isAnswer ? isTheirs : suggestion -> false;
        this.exports = exports;
        this.files = files;
        this.isTheirs = isTheirs;
        this.bytes = bytes;
        file = new PackageReader(bytes);
    }

    /** Returns the hash of the entry that {@link #compare} has chosen, or the empty string. */
    public String compared() {
        return compared;
    }

    /** Returns the last redline if {@link #compare} has chosen an earlier file of ours only by its words. */
    public @Nullable FileContent laterRedline() {
        return laterRedline;
    }

    public ReturnedFile compare() {
        Origin origin = Origin.read(file);
        if (origin == null || files.members(StoredFiles.IMPORTED_HASHES).contains(Origin.hashOf(origin.hash()))) {
            FileContent returned = readUpload();
            Entry same = files.find(Origin.checksum(bytes));
            // A repeated upload has the same result as the first.
            return compare(same == null ? mostSimilar(returned)
                    : Objects.requireNonNullElse(files.find(same.string("compared")), same), returned, false);
        } else if (!origin.hash().startsWith(StoredFiles.REDLINE)) {
            return ReturnedFile.read(exports, bytes, null, isTheirs, revisable);
        }
        exports.requireDocument(origin);
        Entry named = files.find(origin.hash());
        if (named == null) {
            throw new IllegalArgumentException("the file was made from a redline that is no longer stored: the last "
                    + StoredFiles.MAX_SENT + " are kept, and an erasure deletes them");
        }
        return compare(named, readUpload(), true);
    }

    private FileContent readUpload() {
        return exports.settings().read(file, styles -> styles.isOfExport() ? Purpose.REVIEW : Purpose.IMPORT);
    }

    private ReturnedFile compare(Entry entry, FileContent returned, boolean verified) {
        compared = entry.hash();
        if (entry.is(StoredFiles.EXPORT)) {
            return ReturnedFile.of(SentFile.ofExport(exports, snapshot(entry), returned, isTheirs), returned, verified,
                    revisable);
        }
        FileContent sent = read(entry, returned);
        if (sent == null) {
            throw new ServiceException(
                    Failure.permanent(422, "the stored file from which this one was made is damaged or missing"));
        }
        ChangeOwners.read(entry, files.members(StoredFiles.OUR_NAMES), sent);
        return ReturnedFile.of(SentFile.ofStored(entry, snapshot(entry), sent, returned), returned, verified,
                revisable);
    }

    private Snapshot snapshot(Entry entry) {
        boolean received = entry.is(StoredFiles.RECEIVED);
        return exports.at(entry.point(), received || Attributes.TRUE.equals(entry.values().get("suggestions")),
                received || Attributes.TRUE.equals(entry.values().get("comments")));
    }

    /* Returns null if the file is damaged, or the history no longer has the text of an export. */
    private @Nullable FileContent read(Entry entry, FileContent returned) {
        if (entry.is(StoredFiles.EXPORT)) {
            try {
                return exports.readBack(snapshot(entry), returned);
            } catch (ServiceException e) {
                return null;
            }
        }
        byte[] stored = entry.hash().equals(Origin.checksum(bytes)) ? bytes : files.bytes(entry);
        return stored.length == 0 ? null
                : exports.settings().read(new PackageReader(stored), styles -> returned.purpose);
    }

    /* The file that explains most of the upload. Of several, it is the one that has least besides, and then the latest. */
    private Entry mostSimilar(FileContent returned) {
        Phrases own = new Phrases(returned);
        Entry best = null;
        long least = Long.MAX_VALUE;
        double highest = 0;
        Phrases base = null;
        for (Entry entry : files.history().reversed()) {
            FileContent content = read(entry, returned);
            if (content != null) {
                Phrases other = new Phrases(content);
                double share = Math.min(own.shareIn(other), other.shareIn(own));
                base = entry.is(StoredFiles.RECEIVED) ? other : base;
                long unexplained = base != null && entry.is(StoredFiles.REDLINE) ? own.missingIn(other, base)
                        : own.missingIn(other);
                long distance = (unexplained << Integer.SIZE) + other.missingIn(own);
                highest = Math.max(highest, share);
                if (share >= MIN_SHARE && distance <= least) {
                    best = entry;
                    least = distance;
                    laterRedline = null;
                } else if (entry.is(StoredFiles.REDLINE) && best != null && !best.is(StoredFiles.RECEIVED)) {
                    laterRedline = content;
                }
            }
        }
        if (best == null) {
            throw new IllegalArgumentException("the file matches no file that was sent or received for this document:"
                    + " it shares at most " + (int) (100 * highest) + "% of its phrases with one, and needs "
                    + (int) (100 * MIN_SHARE) + "%");
        }
        return best;
    }
}
