package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.crdt.BoundedCounter;
import dev.thalweg.crdt.DWFlag;
import dev.thalweg.crdt.EWFlag;
import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.GCounterMap;
import dev.thalweg.crdt.GSet;
import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.LWWMap;
import dev.thalweg.crdt.LWWRegister;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.crdt.LatticeCodec;
import dev.thalweg.crdt.MVRegister;
import dev.thalweg.crdt.ORMap;
import dev.thalweg.crdt.ORMultiMap;
import dev.thalweg.crdt.ORSet;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.crdt.PNCounterMap;
import dev.thalweg.crdt.RWSet;
import dev.thalweg.crdt.TwoPhaseSet;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Event files, lattices, journals, stores and embedded services that releases wrote, read completely. */
@Tag("gate")
class StoredDataTest {
    private static EmbeddedPostgres server;

    @BeforeAll
    static void start() throws IOException {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @TestFactory
    List<DynamicTest> isReadCompletely(@TempDir Path directory) throws Exception {
        List<DynamicTest> tests = new ArrayList<>();
        for (Release release : Release.all()) {
            for (JsonObject entry : release.entries()) {
                if (entry.has("file") && release.isChosen()) {
                    tests.add(DynamicTest.dynamicTest(release + ": " + entry.string("about"),
                            () -> assertThat(CanonicalJson.of(read(release.folder(), entry, directory)))
                                    .isEqualTo(CanonicalJson.of(entry.require("is")))));
                }
            }
        }
        return tests;
    }

    private static JsonValue read(Path release, JsonObject entry, Path directory) throws Exception {
        Path file = release.resolve(entry.string("file"));
        return switch (entry.string("kind")) {
            case "lattice" -> lattice(entry.string("type"), Files.readAllBytes(file));
            case "event file" -> StoredEvents.read(Files.readAllBytes(file));
            case "event message" -> StoredEvents.read(Files.readAllBytes(release.resolve(entry.string("to"))),
                    Files.readAllBytes(file));
            case "embedded service" -> StoredEmbedded.read(Release.copy(file, directory), entry);
            case "garbage" -> StoredReview.garbage(Release.copy(file, directory), entry);
            case "permit" -> StoredPermit.read(Release.copy(file, directory), entry);
            case "rich text" -> richText(((JsonObject) JsonValue.parse(Files.readString(file))).array("stored"));
            case "node" -> StoredJournal.node(Release.copy(file, directory), entry);
            case "tenants" -> StoredTenants.read(release, entry, directory, server);
            case "tenant export" -> StoredTenants.imported(file);
            case "Word file" -> StoredWordFile.review(file, entry);
            case "answer" -> StoredNegotiation.receive(file, entry);
            case "sides" -> StoredNegotiation.sides(file, entry);
            case "offers" -> StoredOffers.ofWord(file, entry);
            case "revised answer" -> StoredOffers.ofRevisedAnswer(file, entry);
            case "counter-offers" -> StoredOffers.ofEditor(file);
            case "restart" -> StoredRestart.read(file, entry, directory);
            case "bucket" -> StoredBucket.read(release, entry, directory, server);
            case "standby" -> StoredStandby.read(file, entry, server);
            case "threads" -> StoredThreads.read(Release.copy(file, directory), entry);
            case "entity kind", "single entity", "store" -> StoredNodes.read(Release.copy(file, directory), entry);
            default -> {
                try (StoredJournal journal = StoredJournal.open(file, directory, server)) {
                    yield journal.read(entry);
                }
            }
        };
    }

    static List<TextEdit> insertions(JsonArray stored) throws ProtocolException {
        List<TextEdit> insertions = new ArrayList<>();
        for (JsonValue value : stored.values()) {
            JsonObject insertion = (JsonObject) value;
            insertions.add(new TextEdit.Insert(insertion.string("insert"),
                    insertion.has("attributes") ? insertion.object("attributes") : JsonObject.EMPTY));
        }
        return insertions;
    }

    private static JsonValue richText(JsonArray stored) throws ProtocolException {
        CollaborativeText text = new RichText(new TextHistory(new TextDocument("ada"))).collaborative();
        text.apply(insertions(stored));
        return RichTexts.read(text).toJson();
    }

    private static JsonValue lattice(String type, byte[] bytes) throws ProtocolException {
        return switch (type) {
            case "GCounter" -> lattice(GCounter::read, bytes);
            case "PNCounter" -> lattice(PNCounter::read, bytes);
            case "BoundedCounter" -> lattice(BoundedCounter::read, bytes);
            case "GSet" -> lattice(GSet::read, bytes);
            case "TwoPhaseSet" -> lattice(TwoPhaseSet::read, bytes);
            case "ORSet" -> lattice(ORSet.EMPTY, bytes);
            case "RWSet" -> lattice(RWSet.EMPTY, bytes);
            case "EWFlag" -> lattice(EWFlag.DISABLED, bytes);
            case "DWFlag" -> lattice(DWFlag.ENABLED, bytes);
            case "MVRegister" -> lattice(MVRegister.EMPTY, bytes);
            case "LWWRegister" -> lattice(LWWRegister::read, bytes);
            case "LWWMap" -> lattice(LWWMap.EMPTY, bytes);
            case "ORMap of MVRegister" -> lattice(ORMap.of(MVRegister.EMPTY), bytes);
            case "ORMultiMap" -> lattice(ORMultiMap.EMPTY, bytes);
            case "GCounterMap" -> lattice(GCounterMap.EMPTY, bytes);
            case "PNCounterMap" -> lattice(PNCounterMap.EMPTY, bytes);
            case "HidingMap of GCounter" -> lattice(HidingMap.of(GCounter::read), bytes);
            case "VersionVector" -> lattice(VersionVector::read, bytes);
            default -> throw new AssertionError("how to read a state of " + type);
        };
    }

    private static <S extends Lattice<S>> JsonValue lattice(Lattice.Reader<S> reader, byte[] bytes)
            throws ProtocolException {
        S state = new LatticeCodec<>(reader, JsonLimits.DEFAULT).fromBytes(bytes, "state");
        return JsonObject.of("value", state.value(), "digest", JsonValue.of(state.digest()));
    }
}
