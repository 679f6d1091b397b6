package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.Picture;
import dev.thalweg.richtext.word.internal.ooxml.Picture.Fingerprint;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import dev.thalweg.richtext.word.internal.patch.Patcher;
import dev.thalweg.richtext.word.internal.patch.Tracking;
import dev.thalweg.richtext.word.internal.patch.Unit;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.review.LaterEdits;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import dev.thalweg.richtext.word.internal.store.SharedIds;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import dev.thalweg.richtext.word.internal.write.PictureWriter;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.text.internal.SuggestionKeys;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a received file, the base, with its differences from a text as tracked changes. */
public final class Redline {
    /**
     * @param authors the names in which it has tracked changes; for those of reviewed files, their signatures
     * @param text    what has been compared with the base
     * @param written the redline, read back
     * @param owners  the members that record its changes in its entry
     */
    public record Result(List<Omission> omissions, Set<String> authors, FileContent base, FlatText text,
            FileContent written, JsonObject owners) {}

    /**
     * What is known about the received file.
     *
     * @param content  the file as {@link #read} returns it, marked with the owners of its changes
     * @param ourNames the {@link Result#authors} of earlier redlines, and the name of the author of this one
     * @param isTheirs tells whether the suggestion with an id has come from the other side
     */
    public record Base(Entry entry, FileContent content, Set<String> ourNames, Predicate<String> isTheirs) {}

    private Redline() {}

    /**
     * @param author      the one of the differences that are no pending suggestions, and of our own words in theirs
     * @param time        that of the author's changes, in milliseconds since 1970
     * @param attachments returns the bytes for a path; none if they are missing
     * @throws IllegalArgumentException if the base is damaged or exceeds a limit
     */
    public static Result write(byte[] bytes, Base received, Snapshot snapshot, OwnWords own, Author author, long time,
            Function<String, byte[]> attachments, ByteArrayOutputStream out) {
        FileContent read = received.content;
        Unit.Change direct = new Unit.Change(Tags.shownName(author.name()), time, Owner.UNKNOWN);
        Set<String> ours = received.ourNames;
        FlatText text = snapshot.origin.suggestions() ? snapshot.shown
                : withSuggestionsOf(read.text, snapshot.stored, received.isTheirs);
        own.rename(text, author, time);
        SharedIds.adopt(read, text);
        PatchedPackage file = new PatchedPackage(bytes, out);
        Omissions omissions = new Omissions();
        LayoutDifferences layout = LayoutDifferences.read(received.entry, read.text);
        FlatText compared = layout.removeFrom(read.text);
        // The element of each character is looked up, and finding a part by any spelling of its name is slow.
        Map<String, List<Node>> parts = new HashMap<>();
        Function<String, List<Node>> elements = part -> parts.computeIfAbsent(part, file::elements);
        RedlineText base = new RedlineText(compared, at -> node(read, elements, compared.source(at)),
                source -> checksum(read.pictures.get(source)), new Omissions());
        IntStream.range(0, compared.length()).filter(at -> compared.source(at) != FlatText.NONE
                && layout.renumbered.get(compared.source(at))).forEach(base::markRenumbered);
        Map<String, String> checksums = new HashMap<>();
        RedlineText present = new RedlineText(text, at -> null, source -> !PictureWriter.isIncluded(source) ? ""
                : checksums.computeIfAbsent(source,
                        key -> checksum(Picture.Fingerprint.of(PictureWriter.bytes(source, attachments)))),
                omissions);
        if (!base.body.isEmpty() && base.body.getLast().is(Unit.Kind.MARK)) {
            RedlineText.ended(present.body);
        }
        Tracking tracking = new Tracking(direct, ours, file.usedIds);
        RedlineContent content = new RedlineContent(read, base, present, file, tracking, attachments, omissions);
        Patcher patcher = new Patcher(tracking, content);
        patcher.write(file.root(file.main).child("body"), base.body, present.body,
                layout.extra.stream().boxed().flatMap(at -> Stream.ofNullable(node(read, elements, at)))
                        .toList());
        content.addBookmarks(patcher);
        List<CommentThread> threads = Stream.concat(snapshot.threads.stream(), snapshot.unplaced.stream()).toList();
        RedlineComments comments = new RedlineComments(read, file, tracking, omissions, threads);
        IntUnaryOperator positions = positions(snapshot, text);
        for (CommentThread thread : threads) {
            comments.add(thread, IntStream.range(thread.from(), thread.to()).map(positions).mapToObj(present::at)
                    .filter(Objects::nonNull).filter(patcher::has).toList(), patcher);
        }
        patcher.finish(file.stories());
        content.renumberNotes();
        comments.finish(!snapshot.origin.comments());
        if (!tracking.authors.isEmpty()
                && read.omissions.list().stream().anyMatch(each -> each.kind().equals("field")
                        && each.content().matches("(?is)TOC\\b.*"))) {
            omissions.add("field", "the table of contents is not updated");
        }
        Node settings = file.ensure("settings");
        if (!settings.has("trackRevisions") || !settings.child("trackRevisions").get("val").isEmpty()) {
            settings.put(Node.of("trackRevisions"));
        }
        writeProperties(snapshot.origin, file);
        file.finish();
        // A suggestion from a file does not make its name ours. A reviewer can belong to either side.
        ChangeKind.visit(text, (at, kind, tag) -> {
            boolean theirs = received.isTheirs.test(SuggestionKeys.id(tag));
            if ((theirs || LaterEdits.isOfFile(tag)) && !ours.contains(Tags.name(tag))) {
                tracking.authors.remove(Tags.name(tag));
                if (!theirs) {
                    tracking.authors.add(Tags.signature(tag));
                }
            }
        });
        FileContent written = read(out.toByteArray());
        JsonObject owners = new WrittenChanges(written, file, patcher.places(base.body), text, present)
                .write(base.body);
        return new Result(omissions.list(), tracking.authors, read, text, written, owners);
    }

    /**
     * Opens the parts that a redline of a file changes or copies. A review does not read all of them.
     *
     * @throws IllegalArgumentException if one is damaged or exceeds a limit
     */
    public static void requireWritable(byte[] bytes) {
        PatchedPackage file = new PatchedPackage(bytes, OutputStream.nullOutputStream());
        var _ = file.stories();
        List.of("settings", "styles", "numbering", "comments").forEach(file::ensure);
        file.finish();
    }

    /** Reads a file as a redline reads its base. */
    public static FileContent read(byte[] file) {
        return BodyReader.read(new FileContent(new PackageReader(file), styles -> FileContent.Purpose.IMPORT, true));
    }

    private static String checksum(Picture.@Nullable Fingerprint picture) {
        return picture == null ? "" : Long.toString(picture.checksum());
    }

    /* Returns the paragraph for the start or the end of a block, and otherwise the child of a run. */
    static @Nullable Node node(FileContent read, Function<String, List<Node>> elements, int at) {
        if (at == FlatText.NONE || read.places.element(at) < 0) {
            return null;
        }
        Node found = elements.apply(read.places.part(at, read.file.main)).get(read.places.element(at));
        for (Node node = found; !node.is("p") && node.index != 0; node = node.parent()) {
            found = node.parent().is("r") ? node : found;
        }
        return found;
    }

    /* Returns the text without pending suggestions, except those that are tracked changes of the file. */
    private static FlatText withSuggestionsOf(FlatText file, FlatText stored, Predicate<String> isTheirs) {
        Set<String> signatures = new HashSet<>();
        ChangeKind.visit(file, (at, kind, tag) -> signatures.add(Tags.time(tag) == 0 ? "" : Tags.signature(tag)));
        // The suggestion for a change without a date has the time of its arrival.
        Predicate<JsonObject> known = tag -> signatures.contains(Tags.signature(tag))
                || (signatures.contains("") && isTheirs.test(SuggestionKeys.id(tag)));
        FlatText text = stored.filter(at -> {
            JsonObject tag = Tags.insertion(stored.attributes(at));
            return tag == null || known.test(tag);
        });
        for (int at = 0; at < text.length(); at++) {
            JsonObject attributes = text.attributes(at);
            if (SuggestionKeys.hasReserved(attributes)) {
                JsonObject theirs = Attributes.filter(attributes, key -> SuggestionKeys.isReserved(key)
                        && known.test(Attributes.object(attributes, key)));
                text.setAttributes(at, Attributes.changed(
                        SuggestionKeys.baseAttributes(Attributes.filter(attributes, key -> !theirs.has(key))), theirs));
            }
        }
        return text;
    }

    /* Returns where each exported character is in a text that has at least these. */
    private static IntUnaryOperator positions(Snapshot snapshot, FlatText text) {
        int[] byStored = Diff.invert(IntStream.range(0, text.length()).map(text::source).toArray(),
                snapshot.stored.length());
        return at -> byStored[snapshot.shown.source(at)];
    }

    private static void writeProperties(Origin origin, PatchedPackage file) {
        Node ours = NodeParser.fragment(file.adapted(origin.toXml())).getFirst();
        Node all = file.ensure("", Xml.RELATIONSHIPS + "/custom-properties", "docProps/custom", Origin.TYPE,
                ours.toString());
        all.children().stream().filter(property -> property.get("name").startsWith("Thalweg"))
                .forEach(property -> property.replaceWith(List.of()));
        int id = all.children().stream().map(property -> property.get("pid")).filter(pid -> pid.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt).max().orElse(1);
        for (Node property : ours.children()) {
            Node added = all.sibling("property").set("fmtid", property.get("fmtid"))
                    .set("pid", Integer.toString(++id)).set("name", property.get("name"));
            property.children().forEach(added::add);
            all.add(all.get("vt").isEmpty() ? added.set("xmlns:vt", ours.get("vt")) : added);
        }
    }
}
