package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Two tabs share a store. One stores words offline and is closed, and the service deletes messages that both lack. */
@Tag("slow")
class ClosedTabTest {
    private static final String WORDS = "<closed>";

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final LossyService retention;
    private final Container colleague;
    private final List<Tab> tabs = new ArrayList<>();
    private final List<UnsentEdit> received = new ArrayList<>();
    private boolean listens;

    private enum Step {
        CLOSE, REOPEN, RETAIN, CONNECT_OTHER, CONNECT_REOPENED, TYPE_IN_OTHER
    }

    private final class Tab {
        final Program program;
        @Nullable
        ReturnedWork<Container> unsendable;

        Tab(boolean online) {
            program = device.open(online);
            Subscription _ = program.container()
                    .watchReturnedWork(all -> unsendable = all.isEmpty() ? null : all.getLast());
            if (listens) {
                program.opened.get().onUnsentEdit((edit, done) -> {
                    received.add(edit);
                    done.succeeded(true);
                });
            }
            tabs.add(this);
        }

        void type(String words) {
            get(program.container(), SharedString.TYPE).insertText(0, words);
            program.store();
        }
    }

    ClosedTabTest() {
        device.open(true).kill();
        Rig.Peer peer = rig.join();
        colleague = peer.container;
        retention = new LossyService(peer);
        rig.front = retention::over;
    }

    /* All orders in which a tab is closed before it is opened again, and opened before it connects. */
    static Stream<Arguments> orders() {
        return permutations(List.of(Step.values()))
                .filter(steps -> steps.indexOf(Step.CLOSE) < steps.indexOf(Step.REOPEN)
                        && steps.indexOf(Step.REOPEN) < steps.indexOf(Step.CONNECT_REOPENED))
                .map(Arguments::of);
    }

    private static Stream<List<Step>> permutations(List<Step> steps) {
        return steps.isEmpty() ? Stream.of(List.of())
                : steps.stream().flatMap(first -> permutations(steps.stream().filter(each -> each != first).toList())
                        .map(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()));
    }

    /** A short pause lets the loading of both tabs overlap. Only an edit of the text keeps the words from being sent. */
    @ParameterizedTest
    @MethodSource("orders")
    void theWordsAreSentOrHandedOverOnce(List<Step> steps) {
        for (int variant = 0; variant < 8; variant++) {
            ClosedTabTest run = new ClosedTabTest();
            run.listens = (variant & 1) != 0;
            run.play(steps, (variant & 2) != 0, (variant & 4) != 0 ? 5 : 60_000);
            List<String> places = run.placesOfWords();
            assertThat(places).as("variant %d", variant).hasSize(1);
        }
    }

    @Test
    void withoutAListenerTheWordsStayInTheStoreUntilTheyAreDismissed() {
        play(List.of(Step.CLOSE, Step.RETAIN, Step.CONNECT_OTHER), true, 60_000);
        tabs.forEach(tab -> tab.program.kill());
        Tab next = new Tab(true);
        ReturnedWork<Container> work = next.unsendable;
        assertThat(work).isNotNull();
        assertThat(get(work.document(), SharedString.TYPE).getText()).isEqualTo(WORDS);

        work.dismiss();
        rig.service.advance(1_000);

        assertThat(next.unsendable).isNull();
        RecordedOutcome<Boolean> sent = new RecordedOutcome<>();
        next.program.store.requireSent(sent);
        rig.service.advance(1_000);
        assertThat(sent.get()).isTrue();
    }

    private void play(List<Step> steps, boolean editsText, double pauseMillis) {
        Tab closed = new Tab(true);
        Tab other = new Tab(true);
        closed.program.link.cut();
        // The slots then end at different messages.
        get(colleague, SharedMap.TYPE).set("early", JsonValue.of(1));
        rig.service.advance(1_000);
        other.program.link.cut();
        closed.type(WORDS);
        for (Step step : steps) {
            switch (step) {
                case CLOSE -> closed.program.kill();
                case REOPEN -> new Tab(false);
                case RETAIN -> retain(editsText);
                case CONNECT_OTHER -> connect(other);
                case CONNECT_REOPENED -> connect(tabs.getLast());
                case TYPE_IN_OTHER -> other.type("<other>");
            }
            rig.service.advance(pauseMillis);
        }
        rig.service.advance(300_000);
    }

    /* Without waiting for the back-off. */
    private static void connect(Tab tab) {
        tab.program.link.restore();
        tab.program.container().disconnect();
        tab.program.container().connect();
    }

    private void retain(boolean editsText) {
        for (int i = 0; i < 3; i++) {
            get(colleague, SharedMap.TYPE).set("key", JsonValue.of(i));
            if (editsText) {
                get(colleague, SharedString.TYPE).insertText(0, "x");
            }
            rig.service.settle();
        }
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        retention.deleted = summary.get().sequenceNumber();
    }

    private List<String> placesOfWords() {
        List<String> places = new ArrayList<>();
        String text = get(colleague, SharedString.TYPE).getText();
        for (int at = text.indexOf(WORDS); at >= 0; at = text.indexOf(WORDS, at + 1)) {
            places.add("document");
        }
        List<UnsentEdit> handedOver = new ArrayList<>(received);
        for (Tab tab : tabs) {
            if (!tab.program.killed && tab.unsendable != null) {
                handedOver.addAll(tab.unsendable.edits());
            }
        }
        handedOver.stream().filter(edit -> edit.operation().toJson().contains(WORDS))
                .forEach(edit -> places.add(edit.reason()));
        return places;
    }
}
