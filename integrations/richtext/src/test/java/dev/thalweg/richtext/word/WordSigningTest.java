package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.numbered;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.WordFiles.Change;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The list of open changes, and the clean copy. */
class WordSigningTest extends RedlineFixture {
    private static final byte[] LEASE = withNote(contract(clause("", run("The rent is due in winter.") + NOTE)
            + paragraph(numbered(2), run("Pets are welcome."))
            + line("Both sides sign this lease in two copies on the same day.")), "By transfer");

    private List<Change> changes() {
        return ORIGINALS.preview(client, id, ADA).join().changes();
    }

    private byte[] clean(List<Change> confirmed) {
        WordFiles.Export copy = ORIGINALS.cleanCopy(client, id, ADA, confirmed).join();
        assertThat(copy.omissions()).isEmpty();
        TrackedFiles.check(copy.bytes(), original);
        assertThat(TestFiles.parts(copy.bytes()).toString()).doesNotContain("w:author", "ThalwegHash", "comments",
                "commentR", "trackRevisions");
        return copy.bytes();
    }

    private void assertRefused(List<Change> confirmed) {
        assertThatThrownBy(() -> clean(confirmed)).cause().isInstanceOfSatisfying(OpenChangesException.class,
                refusal -> assertThat(refusal.changes()).isEqualTo(changes()));
    }

    @Test
    void theListNamesClauseWordsAndAuthorAndNothingIsStored() {
        open(TestFiles.replaced(LEASE, "Bo", "winter", "summer"));
        replace("transfer", "cheque");
        replace("Pets", "Cats");
        change(find("two"), new TextEdit.Retain(3, JsonObject.of("bold", JsonValue.of(true))));
        assertThat(changes()).containsExactly(new Change("text", "1.1", "Bo", "theirs", "winter", "summer"),
                new Change("text", "footnote 1", "Ada", "ours", "transfer", "cheque"),
                new Change("text", "1.1(a)", "Ada", "ours", "Pets", "Cats"),
                new Change("format", "Both sides sign this lease in two copies …", "Ada", "ours", "two", "two"));
        checkAccepted(clean(changes()));
        try (var files = FileDocuments.opener().open(client, id,
                DocumentType.of(parts -> parts.object("files", SharedMap.TYPE)), FileDocuments.Mode.READ).join()) {
            List<String> keys = files.read(map -> List.copyOf(map.keys()));
            assertThat(keys).singleElement().asString().contains("received");
        }
    }

    @Test
    void anAgreedTextNeedsNoConfirmationAndLosesItsComments() {
        open(TestFiles.replaced(LEASE, "Bo", "winter", "summer"));
        edit(page -> page.comments().add(page.text(), "Pets", ADA, "Also snakes?"));
        accept("Bo");
        assertThat(TestFiles.parts(clean(List.of())).toString()).contains("summer").doesNotContain("winter", "snakes");
    }

    @Test
    void aConfirmationCoversOnlyWhatTheUserHasSeen() {
        open(LEASE);
        replace("Pets", "Cats");
        assertRefused(List.of());
        List<Change> seen = changes();
        replace("winter", "spring");
        assertRefused(seen);
    }

    @Test
    void theirUndecidedChangeIsOpenAlsoWithoutTracking() {
        open(LEASE);
        ORIGINALS.receive(client, id, edited(redline(), "welcome", "banned"), SENDER).join();
        assertThat(changes()).containsExactly(new Change("untracked", "1.1(a)", "Sam", "theirs", "welcome", "banned"));
        assertRefused(List.of());
        accept("Sam");
        assertThat(changes()).isEmpty();
    }

    @Test
    void untrackedFormatsAreOpenIfTheyChangeTheMeaning() {
        open(edited(LEASE, "rent", TestFiles.inRun(field("HYPERLINK \"https://example.org/old\"", "rent"))));
        answerWith(
                edited(redline(), "org/old", "org/new", numbered(2) + "(</w:pPr><w:r>)", numbered(1) + "$1", "winter",
                        TestFiles.inRun(TestFiles.formatted("<w:strike/>", "winter")), "two",
                        TestFiles.inRun(TestFiles.formatted("<w:b/>", "two"))));
        assertThat(changes()).containsExactly(
                new Change("untracked", "1.1", "Sam", "theirs", "rent [https://example.org/old]",
                        "rent [https://example.org/new]"),
                new Change("untracked", "1.1", "Sam", "theirs", "winter", "winter [struck through]"),
                new Change("untracked", "1.2", "Sam", "theirs", "[level 3]", "[level 2]"));
        assertRefused(List.of());
        accept("Sam");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aTrackedFormatIsListedOnce() {
        open(LEASE);
        answerWith(edited(redline(), numbered(2) + "(</w:pPr><w:r>)",
                numbered(1) + tracked("pPrChange", "Bo", "<w:pPr>" + numbered(2) + "</w:pPr>") + "$1", "winter",
                TestFiles
                        .inRun(TestFiles.formatted("<w:strike/>" + tracked("rPrChange", "Bo", "<w:rPr/>"), "winter"))));
        assertThat(changes()).extracting(Change::kind).containsExactly("format", "format");
    }

    @Test
    void aTrackedWordDoesNotHideAnUntrackedOneWithItsLetters() {
        open(LEASE);
        answerWith(TestFiles.replaced(edited(redline(), "is due", "is not due"), "Bo", "winter", "notes"));
        assertThat(changes()).extracting(each -> each.after().strip()).containsExactly("notes", "not");
    }

    @Test
    void aSenderWhoSuggestsInThePageIsOfNoKnownSide() {
        open(LEASE);
        answerWith(redline());
        typeOver(find("winter"), 6, "May", Tags.of("ours", ADA, 1));
        JsonObject tag = JsonObject.of(SuggestionKeys.INSERTION, Tags.of("other", SENDER, 1));
        change(find("Both") - 1, new TextEdit.Insert(Schema.MARKER, Attributes.changed(Block.PARAGRAPH, tag)),
                new TextEdit.Insert("Keys are free.\n", tag));
        assertThat(changes()).extracting(Change::side).containsExactly("ours", "unknown");
        answerWith(TestFiles.withoutNames(redline()));
        assertThat(changes()).extracting(Change::side).containsExactly("ours", "unknown");
    }

    @Test
    void changesThatTheTextLacksAreOpenToo() {
        open(TestFiles.file(line(run("Lease") + "<w:r><w:pict><w:txbxContent>" + line(tracked("ins", "Bo", run("Void")))
                + "</w:txbxContent></w:pict></w:r>")
                + "<w:sectPr>" + tracked("sectPrChange", "Bo", SECTION) + "</w:sectPr>", "footer", THEIR_REPLACEMENT));
        assertThat(changes()).containsExactly(new Change("text", "text box", "Bo", "unknown", "", "Void"),
                new Change("format", "Lease", "Bo", "unknown", "", ""),
                new Change("text", "footer", "Bo", "unknown", "thirty days", "forty days"));
        assertRefused(List.of());
        assertThat(TrackedFiles.shown(clean(changes()), "footer")).isEqualTo("Pay in forty days at most.¶");
    }

    @Test
    void theSidesAreKnownWithoutNames() {
        open(LEASE);
        replace("Pets", "Cats");
        Map<String, String> parts = TestFiles.parts(TestFiles.replaced(redline(), "Bo", "winter", "summer"));
        parts.replaceAll((name, xml) -> xml.replaceAll("w:author=.\\w+. w:date=.[\\w:-]+.", "w:author='Author'"));
        ORIGINALS.receive(client, id, TestFiles.zip(parts), SENDER).join();
        List<Change> before = changes();
        ORIGINALS.redline(client, id, ADA).join();
        assertThat(changes()).isEqualTo(before).containsExactly(
                new Change("text", "1.1", "Author", "theirs", "winter", "summer"),
                new Change("text", "1.1(a)", "Author", "ours", "Pets", "Cats"));
    }

    @Test
    void aFooterThatTheyHaveChangedWithoutTrackingIsReportedUntilTheEnd() {
        open(TestFiles.file(line("Lease"), "footer", line("Free of charge")));
        ORIGINALS.receive(client, id, edited(redline(), "Free of", "Subject to a"), SENDER).join();
        assertThat(describe(ORIGINALS.cleanCopy(client, id, ADA, List.of()).join().omissions()))
                .isEqualTo(describe(ORIGINALS.preview(client, id, ADA).join().omissions()))
                .containsExactly("footer: changed since their first file: Subject to a charge");
    }

    @Test
    void deletedParagraphsNotesAndRowsAreGone() {
        open(edited(LEASE, "<w:body>", "$0"
                + table(cell("", "Rent"), "<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>" + cell("", "Deposit"))));
        change(find("The rent") - 1, new TextEdit.Delete(find("Pets") - find("The rent")));
        change(find("Both") - 2, new TextEdit.Delete(2), plain(" "));
        byte[] clean = clean(changes());
        assertThat(TrackedFiles.shown(clean, "main"))
                .isEqualTo("Rent¶Pets are welcome. Both sides sign this lease in two copies on the same day.¶");
        assertThat(TrackedFiles.shown(clean, "footnotes")).isEmpty();
    }
}
