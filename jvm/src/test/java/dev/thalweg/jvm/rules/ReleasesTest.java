package dev.thalweg.jvm.rules;

import static dev.thalweg.testkit.async.Futures.get;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rules meet documents and pages of other releases of their application. */
class ReleasesTest {
    interface Loose {
        record Trip(String city, String start, String end) {}
    }

    interface Strict {
        record Trip(String city, LocalDate start, LocalDate end) {
            public Trip {
                if (end.isBefore(start)) {
                    throw new IllegalArgumentException("it ends before it starts");
                }
            }
        }
    }

    interface Wider {
        record Trip(String city, String start, String end, @Nullable String hotel) {}
    }

    interface Widest {
        record Trip(String city, String start, String end, @Nullable String hotel, @Nullable String car) {}
    }

    private static final DocumentType<TypedTree<Loose.Trip>> LOOSE = type(Loose.Trip.class);
    private static final DocumentType<TypedTree<Strict.Trip>> STRICT = type(Strict.Trip.class);
    private static final DocumentType<TypedTree<Wider.Trip>> WIDER = DocumentType.of(parts -> {
        parts.object("notes", SharedMap.TYPE);
        parts.object("tags", SharedOrSet.TYPE);
        return parts.tree("trip", TreeTypes.of("travel", Wider.Trip.class));
    });

    private final InMemoryService service = ThalwegClient.inMemory();
    private final List<RejectedEdit> rejections = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void aRuleDoesNotSeeTheUpgradesThatItsTypeDeclares() throws Exception {
        create("2031-03-01", "2031-03-04");
        List<String> seenByOthers = new CopyOnWriteArrayList<>();
        service.rule(EditRule.of(LOOSE, id -> true, edit -> edit.changes().forEach(c -> seenByOthers.add("" + c))));
        service.rule(EditRule.of(WIDER, id -> true, edit -> {
            if (!edit.changes().toString().equals("[SET trip[hotel]]")) {
                edit.reject(edit.changes().toString());
            }
        }));

        edit(WIDER, trip -> {
            trip.upgradeSchema();
            trip.root().set("hotel", "Astoria");
        });

        assertThat(rejections).isEmpty();
        assertThat(stored(WIDER).hotel()).isEqualTo("Astoria");
        assertThat(seenByOthers).contains("SCHEMA notes[]", "SCHEMA tags[]", "SCHEMA trip[]");
    }

    @Test
    void itStillSeesOtherSchemasAndTheContentOfParts() throws Exception {
        create("2031-03-01", "2031-03-04");
        service.rule(EditRule.of(WIDER, id -> true, edit -> edit.reject(edit.changes().toString())));

        edit(type(Widest.Trip.class), TypedTree::upgradeSchema);
        edit(withMap("notes"), notes -> notes.set("k", JsonValue.of(1)));

        assertThat(rejections).extracting(RejectedEdit::reason).containsExactly("[SCHEMA trip[]]", "[SET notes[k]]");
    }

    @Test
    void aRenamedFieldHasBothNamesAndAStoredKeyWins() throws Exception {
        interface Renamed {
            record Trip(@StoredKey("city") String place, @StoredKey("start") String end,
                    @StoredKey("end") String last) {}
        }
        create("March", "April");
        var renamed = type(Renamed.Trip.class);
        List<String> seen = new CopyOnWriteArrayList<>();
        service.rule(EditRule.of(renamed, id -> true, edit -> {
            for (String field : List.of("place", "city", "end", "last", "start")) {
                edit.changed(Renamed.Trip.class, field, String.class)
                        .forEach(change -> seen.add(field + " " + change.before() + " " + change.after()));
            }
            seen.add(requireNonNull(edit.changed(Renamed.Trip.class).get(0).after()).get("place", String.class));
        }));

        edit(renamed, trip -> {
            trip.root().set("place", requireNonNull(trip.root().get("place", String.class)).value() + " Nord");
            trip.root().set("end", "May");
        });

        assertThat(seen).containsExactly("place Linz Linz Nord", "city Linz Linz Nord", "end April May",
                "last April May", "Linz Nord");
        assertThat(stored(LOOSE)).isEqualTo(new Loose.Trip("Linz Nord", "March", "May"));
    }

    @Test
    void readingNamesTheDocumentTheFieldAndTheValue() throws Exception {
        create("March", "2031-03-04");
        assertThatThrownBy(() -> service.client("Ben").read("t", STRICT, trip -> trip.root().value()).join())
                .hasMessageContaining("trip.start of the document t is \"March\"");
    }

    @Test
    void aRuleThatFailsAtAnOldValueRejectsSoThatTheCorrectionArrives() throws Exception {
        create("March", "2031-03-04");
        service.rule(EditRule.of(STRICT, id -> true, ReleasesTest::readAll));
        SharedDocument<TypedTree<Loose.Trip>> page = open(LOOSE);

        page.edit(trip -> trip.root().set("city", "Graz"));
        page.edit(trip -> trip.root().set("start", "2031-03-02"));
        get(service.settled());

        assertThat(rejections).extracting(RejectedEdit::field, RejectedEdit::code)
                .containsExactly(tuple("trip.start", "unreadable-value"));
        assertThat(stored(STRICT).start()).isEqualTo("2031-03-02");
    }

    @Test
    void soDoesOneThatFailsAtAConstructor() throws Exception {
        create("2031-03-09", "2031-03-04");
        SharedDocument<SharedMap> notes = open(withMap("notes"));
        service.rule(EditRule.of(STRICT, id -> true, ReleasesTest::readAll));
        notes.edit(map -> map.set("k", JsonValue.of(1)));
        get(service.settled());
        assertThat(rejections).extracting(RejectedEdit::code).containsOnly("unreadable-value");
    }

    @Test
    void aRuleThatReadsSingleFieldsAcceptsEachOfSeveralCorrections() throws Exception {
        create("March", "April");
        List<String> seen = new CopyOnWriteArrayList<>();
        service.rule(EditRule.of(STRICT, id -> true, edit -> edit.changed(Strict.Trip.class, "start", LocalDate.class)
                .forEach(start -> seen.add(start.before() + " -> " + start.after()))));

        edit(LOOSE, trip -> trip.root().set("city", "Graz"));
        edit(LOOSE, trip -> trip.root().set("start", "2031-03-02"));
        edit(LOOSE, trip -> trip.root().set("end", "2031-04-01"));

        assertThat(rejections).isEmpty();
        assertThat(seen).containsExactly("null -> 2031-03-02");
    }

    @Test
    void anInvalidValueOfTheSameOrAnEarlierReleaseIsRejectedWithItsField() throws Exception {
        create("2031-03-01", "2031-03-04");
        service.rule(EditRule.of(STRICT.release(2), id -> true, edit -> {}));

        edit(LOOSE.release(1), trip -> trip.root().set("end", "soon"));
        edit(LOOSE.release(2), trip -> trip.root().set("start", "today"));

        assertThat(rejections).extracting(RejectedEdit::field, RejectedEdit::code)
                .containsExactly(tuple("trip.end", "invalid-value"), tuple("trip.start", "invalid-value"));
    }

    @Test
    void theRuleForCommentsRejectsForEveryRelease() throws Exception {
        create("2031-03-01", "2031-03-04");
        service.rule(EditRule.of(STRICT, id -> true, edit -> {})).rule(Comments.rule("comments", id -> true));

        edit(withMap("comments").release(3), comments -> comments.set("no/comment", JsonValue.of(1)));

        assertThat(rejections).hasSize(1);
    }

    @Test
    void anEarlierProgramKeepsEditingAfterAnOptionalFieldWasAdded() throws Exception {
        create("2031-03-01", "2031-03-04");
        edit(WIDER, trip -> {
            trip.upgradeSchema();
            trip.root().set("hotel", "Astoria");
        });

        edit(LOOSE, trip -> {
            trip.upgradeSchema();
            trip.root().set("city", "Graz");
        });

        assertThat(stored(WIDER)).isEqualTo(new Wider.Trip("Graz", "2031-03-01", "2031-03-04", "Astoria"));
    }

    @Test
    void pagesGetTheReleaseWithTheirSchema() {
        assertThat(TypeScriptSchema.of(LOOSE.release(7)).text()).contains("schema = { release: 7, ");
        assertThat(TypeScriptSchema.of(LOOSE).text()).doesNotContain("release");
        assertThatThrownBy(() -> LOOSE.release(-1)).hasMessage("the release must be at least 0, was -1");
    }

    private static DocumentType<SharedMap> withMap(String key) {
        return DocumentType.of(parts -> {
            parts.tree("trip", TreeTypes.of("travel", Loose.Trip.class));
            return parts.object(key, SharedMap.TYPE);
        });
    }

    private static void readAll(Edit<TypedTree<Strict.Trip>> edit) {
        if (edit.after().root().value().city().isEmpty()) {
            edit.reject("A trip has a city");
        }
    }

    private static <T> DocumentType<TypedTree<T>> type(Class<T> root) {
        return DocumentType.of(parts -> parts.tree("trip", TreeTypes.of("travel", root)));
    }

    private void create(String start, String end) throws Exception {
        get(service.client("Ada").open("t", LOOSE, trip -> trip.initialize(new Loose.Trip("Linz", start, end))))
                .close();
    }

    private <T> SharedDocument<T> open(DocumentType<T> type) throws Exception {
        SharedDocument<T> document = get(service.client("Ada").openExisting("t", type));
        document.onRejectedEdit(rejections::add);
        return document;
    }

    private <T> T stored(DocumentType<TypedTree<T>> type) throws Exception {
        return get(service.client("Ben").read("t", type, trip -> trip.root().value()));
    }

    private <T> void edit(DocumentType<T> type, Consumer<T> edits) throws Exception {
        open(type).edit(edits::accept);
        get(service.settled());
    }
}
