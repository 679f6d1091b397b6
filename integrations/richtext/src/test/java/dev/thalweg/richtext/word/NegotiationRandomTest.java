package dev.thalweg.richtext.word;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.OtherPrograms.Readings;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays negotiations of four rounds, and lets pandoc count the words of each file. The properties
 * {@code negotiation.first} and {@code negotiation.seeds} choose the seeds, and {@code negotiation.files} is a pattern for
 * the names of real contracts. A smaller {@code negotiation.together} gives earlier results, but starts LibreOffice more
 * often. After a failure, the temporary folder has all files and a log of each negotiation.
 */
@Tag("slow")
class NegotiationRandomTest extends RedlineFixture {
    private static final int ROUNDS = 4;
    private static final int TOGETHER = Integer.getInteger("negotiation.together", 20);
    private static final Author EDITOR = new Author("eve", "Eve");
    /* Without the numbers of references, which follow their clauses. */
    private static final Pattern COUNTED = Pattern.compile("\\b(?![ivxl]+\\b)[a-z]{3,}\\d*\\b");
    private static final Pattern REFERENCE = Pattern.compile("REF +(\\w+)[^{|}]*\\|([^{}]*)}");
    private static final List<String> TERMS = List
            .of(("the supplier customer shall deliver goods within thirty days after"
                    + " written notice unless either party pays every invoice and keeps records of all orders")
                    .split(" ", -1));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;
    private final List<String> failures = new ArrayList<>();
    private final Map<ByteBuffer, Readings> originals = new HashMap<>();

    @Test
    void generatedContracts() throws Exception {
        play(seeds(4).mapToObj(seed -> new Game("generated", seed, generated(new Random(seed)))).toList());
    }

    @Test
    @Tag("deep")
    void realContracts() throws Exception {
        Path contracts = Path.of(System.getenv().getOrDefault("LARGE_CORPORA", "target/corpora"), "contracts");
        Assumptions.assumeTrue(Files.isDirectory(contracts), "there is no " + contracts);
        List<Game> games = new ArrayList<>();
        try (var files = Files.newDirectoryStream(contracts, System.getProperty("negotiation.files", "") + "*.docx")) {
            for (Path file : files) {
                byte[] bytes = Files.readAllBytes(file);
                seeds(1).forEach(
                        seed -> games.add(new Game(file.getFileName().toString().replace(".docx", ""), seed, bytes)));
            }
        }
        play(games);
    }

    private static IntStream seeds(int usual) {
        int first = Integer.getInteger("negotiation.first", 1);
        return IntStream.range(first, first + Integer.getInteger("negotiation.seeds", usual));
    }

    private static byte[] generated(Random random) {
        Supplier<String> sentence = () -> random.ints(8 + random.nextInt(20), 0, TERMS.size()).mapToObj(TERMS::get)
                .collect(Collectors.joining(" ", "So ", "."));
        StringBuilder body = new StringBuilder(
                line("Supply agreement") + table(TestFiles.cell("", "Fees") + TestFiles.cell("", sentence.get()),
                        TestFiles.cell("", "Term") + TestFiles.cell("", sentence.get())));
        for (int i = 0; i < 20; i++) {
            body.append(TestFiles.paragraph(TestFiles.numbered(i % 5 == 0 ? 0 : 1),
                    (i == 7 ? bookmarked(sentence.get()) : TestFiles.run(sentence.get()))
                            + (i % 8 == 3
                                    ? TestFiles.run(" See ") + field(" REF _Ref1 \\w \\h ", "2.2") + TestFiles.run(".")
                                    : "")));
        }
        // Other programs need the usual names and types of the parts.
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        PackageWriter out = new PackageWriter(file);
        out.add("word/document.xml", PackageWriter.WORD_TYPE + "document.main+xml", Xml.root("w:document",
                "<w:body>"
                        + body.toString()
                                .replace("</w:tblPr>",
                                        "</w:tblPr><w:tblGrid>" + "<w:gridCol w:w='4000'/>".repeat(2) + "</w:tblGrid>")
                                .replace("<w:t>", "<w:t xml:space='preserve'>")
                        + line("Signed") + SECTION + "</w:body>"));
        out.relate("", "officeDocument", "word/document.xml");
        out.add("word/numbering.xml", PackageWriter.WORD_TYPE + "numbering+xml",
                Objects.requireNonNull(TestFiles.parts(TestFiles.contract("")).get("numbering.xml"))
                        .replace(Xml.DECLARATION, ""));
        out.relate("word/document.xml", "numbering", "numbering.xml");
        out.finish();
        return file.toByteArray();
    }

    private interface Step {
        void run(Game game) throws Exception;
    }

    private void play(List<Game> all) throws Exception {
        InstalledProgram.find("pandoc");
        for (int from = 0; from < all.size(); from += TOGETHER) {
            playTogether(new ArrayList<>(all.subList(from, Math.min(all.size(), from + TOGETHER))));
        }
        assertThat(failures).as("%d of %d negotiations in %s", failures.size(), all.size(), folder).isEmpty();
    }

    /* All play the same round together, so that LibreOffice starts once for it. */
    private void playTogether(List<Game> games) throws Exception {
        advance(games, Game::begin);
        for (int round = 1; round <= ROUNDS; round++) {
            advance(games, Game::send);
            OtherPrograms.save(games.stream().filter(Game::usesLibreOffice).map(game -> game.path("answer")).toList());
            advance(games, Game::receive);
        }
        advance(games, Game::sign);
    }

    private void advance(List<Game> games, Step step) throws Exception {
        for (Game game : List.copyOf(games)) {
            id = game.name;
            try {
                step.run(game);
            } catch (AssertionError | RuntimeException e) {
                failures.add("\n" + game.name + ", round " + game.round + ": "
                        + Xml.cut(e.toString().replaceAll("\\s+", " "), 600));
                game.log.add("FAILED" + failures.getLast());
                games.remove(game);
            }
            Files.write(folder.resolve(game.name + ".log"), game.log);
        }
    }

    /* Returns how much more often the first text has each word than the second. */
    private static Map<String, Integer> surplus(String one, String other) {
        Map<String, Integer> counts = new TreeMap<>();
        // Nearly all words cancel out, so the slow patterns get only the rest.
        Map<String, Integer> pieces = new HashMap<>();
        Stream.of(one.split(" ", -1)).forEach(piece -> pieces.merge(piece, 1, Integer::sum));
        Stream.of(other.split(" ", -1)).forEach(piece -> pieces.merge(piece, -1, Integer::sum));
        pieces.values().removeIf(count -> count == 0);
        pieces.forEach((piece, count) -> COUNTED.matcher(separated(piece)).results()
                .forEach(word -> counts.merge(word.group(), count, Integer::sum)));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /* Two offers for one word can stand beside each other without a space, and pandoc never joins paragraphs. */
    private static String separated(String text) {
        return text.replaceAll("(ours|their)\\d+|(?<=[a-z])(?=[A-Z])", " $0 ");
    }

    private static Set<String> footers(Path file) throws IOException {
        return TestFiles.parts(Files.readAllBytes(file)).entrySet().stream()
                .filter(part -> part.getKey().startsWith("word/footer"))
                .map(part -> letters(TrackedFiles.all(TrackedFiles.parse(part.getValue()), "t").stream()
                        .map(each -> each.getTextContent()).collect(Collectors.joining())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /* Returns the bookmark and the shown text of each reference, with all changes accepted. */
    private static List<List<String>> references(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return REFERENCE.matcher((TrackedFiles.shown(bytes, "document") + TrackedFiles.shown(bytes, "notes"))
                .replaceAll("\\[[-~][^]]*]|\\[\\+(Firm \\d|\\w+) ?|]|\\p{Cf}", "")).results()
                .map(each -> List.of(each.group(1), each.group(2).replaceAll("\\h+", " ").strip()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String letters(String words) {
        return words.replaceAll("[^A-Za-z]", "");
    }

    private final class Game {
        final String name;
        final List<String> log = new ArrayList<>();
        int round;
        private final int seed;
        private final byte[] contract;
        private final Random random;
        private final OtherSide they;
        private Readings base = new Readings("", "");
        private String notesWithoutInsertions = "";
        /* The two differ where pandoc reads a file in another way, such as its table of contents. */
        private String firstFile = "";
        private String firstText = "";
        /* The words of their suggestions that we have accepted since the base. */
        private String agreedInsertions = "";
        private String agreedDeletions = "";
        private int count;

        Game(String file, int seed, byte[] contract) {
            name = file + "-" + seed;
            this.seed = seed;
            this.contract = contract;
            random = new Random(name.hashCode() * 1_000_003L);
            they = new OtherSide(random, log);
        }

        Path path(String kind) {
            return folder.resolve(name + "-" + round + "-" + kind + ".docx");
        }

        boolean usesLibreOffice() {
            return (seed % 6) == round;
        }

        void begin() throws Exception {
            ORIGINALS.create(client, id, contract).join();
            Files.write(path("answer"), contract);
            base = originals.containsKey(ByteBuffer.wrap(contract)) ? originals.get(ByteBuffer.wrap(contract))
                    : OtherPrograms.read(path("answer"));
            originals.put(ByteBuffer.wrap(contract), base);
            firstFile = base.accepted();
            firstText = text();
        }

        private String text() {
            FlatText text = FlatText.of(read(page -> Suggestions.accepted(page.text()).contents()));
            return text.substring(0, text.length());
        }

        /* Writes the text with its suggestions, for the search of a failure's cause. */
        private void saveText(String kind) throws IOException {
            StringBuilder shown = new StringBuilder();
            FlatText text = stored();
            for (int at = 0; at < text.length(); at = text.runEnd(at)) {
                String words = text.substring(at, text.runEnd(at)).replace(Schema.MARKER, "§").replace('\n', '¶');
                JsonObject deletion = Tags.deletion(text.attributes(at));
                JsonObject insertion = Tags.insertion(text.attributes(at));
                words = deletion == null ? words : "[-" + Tags.name(deletion) + ":" + words + "]";
                shown.append(insertion == null ? words : "[+" + Tags.name(insertion) + ":" + words + "]");
            }
            Files.writeString(folder.resolve(name + "-" + round + "-" + kind + ".txt"),
                    shown.toString().replaceAll("¶]*", "$0\n"));
        }

        private void checkText(String what, Readings file) {
            assertThat(surplus(file.accepted() + " " + firstText, text() + " " + firstFile))
                    .as("%s, minus our text", what).isEmpty();
        }

        void send() throws Exception {
            log.add("round " + ++round);
            decide();
            counterOrWithdraw();
            for (int i = 0; i < 5; i++) {
                editAtRandom(random.nextBoolean());
            }
            Files.write(path("answer"), they.answer(checkedRedline()));
        }

        private byte[] checkedRedline() throws Exception {
            saveText("sent");
            WordFiles.Export redline = ORIGINALS.redline(client, id, EDITOR).join();
            Readings file = OtherPrograms.read(Files.write(path("redline"), redline.bytes()));
            log.add("omissions " + describe(redline.omissions()));
            checkText("the accepted redline", file);
            assertThat(surplus(file.rejected(), base.rejected() + agreedInsertions).entrySet())
                    .as("added without tracking")
                    .filteredOn(word -> word.getValue() > 0).isEmpty();
            assertThat(surplus(base.rejected(), file.rejected() + agreedDeletions).entrySet())
                    .as("removed without tracking")
                    .filteredOn(word -> word.getValue() > 0).isEmpty();
            assertThat(describe(redline.omissions())).as("omissions of the redline")
                    .filteredOn(each -> !each.equals("field: the table of contents is not updated"))
                    // A suggestion from Java can replace a word that they have replaced, too. A user must learn of that.
                    .filteredOn(each -> !file.accepted().contains(each.replaceFirst(".* join into “(.+?) ?”", "$1")))
                    .isEmpty();
            return redline.bytes();
        }

        private void decide() {
            agreedInsertions = "";
            agreedDeletions = "";
            edit(page -> {
                for (Suggestion each : Suggestions.list(page.text())) {
                    int choice = each.author().equals(ADA) ? 2 : random.nextInt(3);
                    log.add("we " + List.of("accept", "decline", "leave").get(choice) + " " + each.author().name()
                            + " -" + each.deleted() + " +" + each.inserted() + each.formatted());
                    if (choice == 0) {
                        accept(page, each);
                    } else if (choice == 1) {
                        // Their deletion inside a declined insertion ends with it, since neither side wants these words.
                        ended(page, () -> Suggestions.decline(page.text(), List.of(each.id()))).stream()
                                .filter(other -> !other.id().equals(each.id()) && !other.author().equals(ADA))
                                .forEach(other -> agreedDeletions += " " + other.deleted());
                    }
                }
            });
        }

        private void counterOrWithdraw() {
            for (Suggestion each : read(page -> Suggestions.list(page.text()))) {
                String word = each.inserted().strip();
                FlatText text = stored();
                int at = text.substring(0, text.length()).indexOf(word + " ");
                int clause = text.substring(0, text.length()).indexOf(Schema.MARKER + word + "\n");
                if (word.startsWith("The buyer") && clause >= 0 && Tags.deletion(text.attributes(clause)) == null) {
                    log.add("we strike " + word);
                    change(clause, new TextEdit.Retain(word.length() + 2, Tags.withDeletion(JsonObject.EMPTY,
                            Tags.of("ours" + ++count, ADA, TestFiles.TIME.toEpochMilli()))));
                }
                if (!word.matches("(ours|their)\\d+") || at < 0 || Tags.deletion(text.attributes(at)) != null
                        || random.nextBoolean()) {
                    continue;
                }
                if (each.author().equals(ADA)) {
                    log.add("we withdraw " + word);
                    edit(page -> Suggestions.decline(page.text(), each.id()));
                } else {
                    String offer = "ours" + ++count;
                    log.add("we counter " + word + " with " + offer);
                    typeOver(at, word.length(), offer, Tags.of(offer, ADA, TestFiles.TIME.toEpochMilli()));
                }
            }
        }

        private static List<Suggestion> ended(Page page, Runnable decision) {
            List<Suggestion> pending = Suggestions.list(page.text());
            decision.run();
            List<String> left = Suggestions.list(page.text()).stream().map(Suggestion::id).toList();
            return pending.stream().filter(each -> !left.contains(each.id())).toList();
        }

        /* Accepting a counter-offer also deletes the words that the first offer has replaced. */
        private void accept(Page page, Suggestion suggestion) {
            String before = RichTexts.toPlainText(page.text().collaborative());
            // It also accepts those that it builds on, and can have inherited the words of a declined one.
            for (Suggestion each : ended(page, () -> Suggestions.accept(page.text(), List.of(suggestion.id())))) {
                agreedInsertions += " " + each.inserted();
                agreedDeletions += " " + each.deleted();
            }
            agreedDeletions += " " + suggestion.deleted()
                    + they.replaced.getOrDefault(suggestion.inserted().strip(), "");
            they.struckClauses.forEach((start, struck) -> agreedDeletions += suggestion.deleted().startsWith(start)
                    && suggestion.deleted().endsWith("\n") ? " " + struck : "");
            agree(surplus(RichTexts.toPlainText(page.text().collaborative()), before));
            // A deletion that LibreOffice has displaced cuts into words. Accepting it joins what the base has around it.
            String deleted = suggestion.deleted();
            Pattern.compile("\\b(\\w*)\\[-(?:Firm \\d|\\w+) ([^]]*?)" + Pattern.quote(deleted) + "([^]]*)](\\w*)")
                    .matcher(notesWithoutInsertions).results().forEach(cut -> {
                        String left = cut.group(1) + cut.group(2);
                        String right = cut.group(3) + cut.group(4);
                        agree(surplus(left + right + " " + deleted, left + deleted + right));
                    });
        }

        private void agree(Map<String, Integer> words) {
            words.forEach((word, more) -> {
                agreedInsertions += (" " + word).repeat(Math.max(0, more));
                agreedDeletions += (" " + word).repeat(Math.max(0, -more));
            });
        }

        private void editAtRandom(boolean suggests) {
            edit(page -> {
                CollaborativeText target = suggests ? Suggestions.by(ADA, page.text()) : page.text().collaborative();
                FlatText text = FlatText.of(target.contents());
                List<MatchResult> words = OtherSide.INNER_WORD.matcher(text.substring(0, text.length())).results()
                        .filter(each -> IntStream.rangeClosed(each.start(), each.end())
                                .noneMatch(at -> Tags.insertsOrDeletes(text.attributes(at))))
                        .toList();
                if (words.isEmpty()) {
                    return;
                }
                MatchResult word = words.get(random.nextInt(words.size()));
                int action = random.nextInt(6);
                String added = "ours" + ++count;
                JsonObject marks = Tags.without(text.attributes(word.start()));
                int start = text.lineStart(word.start());
                JsonObject marker = text.startsBlock(start) ? Tags.without(text.attributes(start)) : Block.PARAGRAPH;
                log.add("we " + (suggests ? "suggest " : "edit ") + action + " at " + word.group() + ": " + added);
                List<TextEdit> edits = new ArrayList<>(List.of(
                        new TextEdit.Retain(action == 2 ? text.lineEnd(start) + 1 : word.start(), JsonObject.EMPTY)));
                edits.addAll(switch (action) {
                    case 0 -> List.of(new TextEdit.Delete(word.group().length() + 1));
                    case 1 -> List.of(new TextEdit.Insert(added + " ", marks));
                    case 2 -> List.of(
                            new TextEdit.Insert(Schema.MARKER,
                                    marker.has(Clause.ID) ? marker.with(Clause.ID, JsonValue.of(added)) : marker),
                            new TextEdit.Insert("The seller must " + added + " without undue delay.", marks),
                            plain("\n"));
                    default -> List.of(new TextEdit.Delete(word.group().length()), new TextEdit.Insert(added, marks));
                });
                target.apply(edits);
            });
        }

        void receive() throws Exception {
            if (round == 3) {
                Path wrong = random.nextBoolean() ? path("redline") : folder.resolve(name + "-1-answer.docx");
                log.add("we upload " + wrong.getFileName() + ": " + answerWith(Files.readAllBytes(wrong)));
            }
            WordFiles.Response response = answerWith(Files.readAllBytes(path("answer")));
            log.add((usesLibreOffice() ? "from LibreOffice: " : "") + response);
            saveText("merged");
            base = OtherPrograms.read(path("answer"));
            notesWithoutInsertions = TrackedFiles.shown(Files.readAllBytes(path("answer")), "footnotes")
                    .replaceAll("\\[\\+[^]]*]+", "");
            List<String> reported = describe(response.review().omissions()).stream()
                    .filter(each -> !each.startsWith("decision")).toList();
            checkText("the accepted answer with " + reported.size() + " omissions", base);
            assertThat(reported).as("omissions of the answer")
                    .filteredOn(usesLibreOffice() ? changedByLibreOffice().negate() : any -> true).isEmpty();
        }

        /*
         * LibreOffice can drop words of a footer, and counts struck clauses when it updates references. A user must learn
         * of both, so a report is right if the saved file has gained what it quotes.
         */
        private Predicate<String> changedByLibreOffice() throws IOException {
            Set<String> footers = footers(path("answer"));
            footers.removeAll(footers(path("redline")));
            List<List<String>> references = references(path("answer"));
            references(path("redline")).forEach(references::remove);
            return report -> report.startsWith("footer: ")
                    ? footers.contains(letters(report.substring("footer: ".length())))
                    : references.stream()
                            .anyMatch(each -> report.contains(": a reference reads “" + each.getLast() + "”"));
        }

        void sign() throws Exception {
            log.add("round " + ++round);
            decide();
            var unused = checkedRedline();
            byte[] clean = ORIGINALS
                    .cleanCopy(client, id, EDITOR, ORIGINALS.preview(client, id, EDITOR).join().changes()).join()
                    .bytes();
            checkText("the clean copy", OtherPrograms.read(Files.write(path("clean"), clean)));
            TrackedFiles.check(clean, contract);
            assertThat(TestFiles.parts(clean).values().stream().filter(xml -> xml.contains("w:author=")).count())
                    .as("parts with changes").isZero();
            log.add("signed");
        }
    }
}
