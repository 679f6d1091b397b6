package dev.thalweg.container.internal.device;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.MarkedEdit;
import dev.thalweg.container.RejectingFront;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Tab;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a tab without a store keeps across a reload. */
class TabWorkTest {
    private static final int CASES = Integer.getInteger("thalweg.tab.cases", 8);
    private static final int FIRST = Integer.getInteger("thalweg.tab.seed", 0);

    private final Rig rig = newRig();
    private final RejectingFront front = new RejectingFront(rig);
    private final Rig.Peer other = initialized(rig);
    private final Tab tab = new Tab(rig, MarkedEdit.SCHEMA).open();

    private static Rig newRig() {
        Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
        rig.options = ContainerOptions.DEFAULT.withBackoff(50, 2_000).withNoop(500, 5);
        return rig;
    }

    private static Rig.Peer initialized(Rig rig) {
        Rig.Peer peer = rig.create();
        MarkedEdit.initialize(peer.container);
        rig.service.advance(1_000);
        return peer;
    }

    private static SharedString text(Container container) {
        return get(container, SharedString.TYPE);
    }

    @Test
    void offlineTypingIsMergedWithWhatOthersWroteMeanwhile() {
        text(other.container).insertText(0, "The dike holds.");
        rig.service.advance(100);
        tab.link.cut();
        text(tab.container()).insertText(4, "north ");
        text(other.container).insertText(0, "Report: ");
        rig.service.advance(100);

        assertThat(text(tab.reload().container()).getText()).isEqualTo("Report: The north dike holds.");
        rig.service.advance(1_000);
        assertThat(text(other.container).getText()).isEqualTo("Report: The north dike holds.");
        assertThat(tab.describe()).isEmpty();
    }

    @Test
    void anEditWhoseAcknowledgementWasLostIsNotRepeated() {
        rig.service.advance(100);
        tab.link.pauseDown(true);
        get(tab.container(), SharedCounter.TYPE).increment(1);
        rig.service.advance(100);
        tab.link.cut();
        get(tab.container(), SharedCounter.TYPE).increment(10);

        tab.reload();
        rig.service.advance(1_000);
        assertThat(get(other.container, SharedCounter.TYPE).value()).isEqualTo(11);
    }

    @Test
    void theRecordHasNoOtherContentOfTheDocument() {
        get(other.container, SharedMap.TYPE).set("salary", JsonValue.of("confidential"));
        rig.service.advance(100);
        tab.link.cut();
        text(tab.container()).insertText(0, "mine");

        assertThat(tab.describe().toString()).contains("mine").doesNotContain("confidential");
    }

    @Test
    void rejectedWorkReturnsWithItsDocumentUntilItIsDismissed() {
        text(other.container).insertText(0, "Sluice: ");
        rig.service.advance(100);
        text(tab.container()).insertText(8, "forbidden");
        rig.service.advance(1_000);

        for (int i = 0; i < 2; i++) {
            assertThat(tab.reload().returned).singleElement().satisfies(work -> {
                assertThat(work.reason()).isEqualTo(RejectingFront.REASON);
                assertThat(text(work.document()).getText()).isEqualTo("Sluice: forbidden");
            });
        }
        assertThat(front.rejections).isOne();
        tab.returned.get(0).dismiss();
        assertThat(tab.describe()).isEmpty();
    }

    @Test
    void editsWhosePlaceWasDeletedBetweenThePagesAreReturned() {
        SharedString note = other.container.create(SharedString.TYPE);
        get(other.container, SharedMap.TYPE).set("note", other.container.handle(note).toJson());
        rig.service.advance(100);
        tab.link.cut();
        tab.container().channel(other.container.path(note), SharedString.TYPE).insertText(0, "leak");
        tab.leave();
        get(other.container, SharedMap.TYPE).delete("note");
        rig.service.advance(100);

        tab.open();
        rig.service.advance(1_000);
        assertThat(tab.returned).singleElement().satisfies(work -> {
            assertThat(work.reason()).isEqualTo(Reasons.placeDeleted().sentence());
            assertThat(work.edits().toString()).contains("leak");
        });
    }

    @Test
    void editsForAnotherHistoryAreShownAndNotSent() {
        LoopbackBackup backup = rig.backup();
        text(other.container).insertText(0, "lost");
        rig.service.advance(100);
        tab.link.cut();
        text(tab.container()).insertText(2, "words");
        tab.leave();
        other.container.dispose();
        rig.restore(backup);
        Rig.Peer later = rig.join();
        for (int i = 0; i < 10; i++) {
            text(later.container).insertText(0, "x");
            rig.service.advance(10);
        }

        tab.open();
        rig.service.advance(1_000);
        assertThat(text(later.container).getText()).isEqualTo("x".repeat(10));
        assertThat(tab.returned).singleElement().satisfies(work -> {
            assertThat(work.reason()).isEqualTo(TabWork.NOT_RESTORED);
            assertThat(work.edits().toString()).contains("words");
        });
    }

    @Test
    void aDamagedRecordDoesNotBlockTheOpening() {
        tab.link.cut();
        text(tab.container()).insertText(0, "words");
        tab.leave();
        tab.records = List.of(tab.records.get(0).with("batches", JsonValue.of(7)));

        assertThat(tab.open().container().dirty()).isFalse();
    }

    @Test
    void aProgramThatIsNeverSavedKeepsABoundedRecord() {
        SharedCounter counter = get(tab.container(), SharedCounter.TYPE);
        rig.service.advance(100);
        for (int i = 0; i < 2_500; i++) {
            counter.increment(1);
            tab.container().flush();
            while (tab.container().pendingCount() > 5) {
                assertThat(rig.service.stepAny()).isTrue();
            }
        }

        assertThat(tab.container().dirty()).isTrue();
        assertThat(tab.describe().toString().length()).isLessThan(5_000);
    }

    @Test
    void everyEditIsStoredOnceOrShown() {
        for (int seed = FIRST; seed < FIRST + CASES; seed++) {
            try {
                new Run(seed).go();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** Edits, outages and reloads. With an odd seed, tabs are also duplicated, and no lock keeps them apart. */
    private static final class Run {
        private final Rig rig = newRig().checked();
        private final Rig.Peer other = initialized(rig);
        private final Rig.Peer summarizer = rig.join(Rig.SUMMARIZER);
        private final List<Tab> tabs = new ArrayList<>(List.of(new Tab(rig, MarkedEdit.SCHEMA).open()));
        private final Map<String, MarkedEdit> edits = new LinkedHashMap<>();
        private final List<MarkedEdit> kinds = new ArrayList<>(MarkedEdit.ALL);
        private final LoopbackIds chance;
        private final boolean duplicates;

        Run(int seed) {
            chance = new LoopbackIds(seed);
            duplicates = seed % 2 == 1;
            for (int i = 0; i < 8; i++) {
                kinds.add(MarkedEdit.of(SharedString.TYPE, false,
                        (string, mark) -> string.insertText(chance.below(string.getLength() + 1), mark)));
                kinds.add(MarkedEdit.of(SharedTree.TYPE, false, (tree, mark) -> {
                    TreeNode root = tree.root();
                    root.insert(chance.below(root.size() + 1), List.of(TreeContent.of(mark)));
                }));
            }
        }

        void go() {
            for (int i = 0; i < 200; i++) {
                act(tabs.get(chance.below(tabs.size())));
            }
            StringBuilder shown = new StringBuilder();
            for (Tab tab : tabs) {
                tab.reload();
                rig.service.advance(40_000);
                assertThat(tab.container().dirty()).isFalse();
                tab.returned.forEach(work -> shown.append(work.edits()));
            }
            Container result = rig.join().container;
            tabs.forEach(tab -> tab.container().initialObjects().forEach((key, object) -> assertThat(object.snapshot())
                    .as(key).isEqualTo(result.initialObjects().get(key).snapshot())));
            edits.forEach((mark, kind) -> {
                boolean mayBeShown = (duplicates || kind.hasResult()) && shown.indexOf(mark) >= 0;
                assertThat(kind.count().applyAsInt(result, mark)).as(kind.name() + " " + mark)
                        .isBetween(mayBeShown ? 0 : 1, 1);
            });
        }

        private void act(Tab tab) {
            if (tab.container().disposed()) {
                tab.reload();
            }
            switch (chance.below(24)) {
                case 0, 1 -> edit(other.container);
                case 2, 3, 4, 5 -> IntStream.range(0, chance.below(12)).forEach(i -> rig.service.stepAny());
                case 6, 7 -> rig.service.advance(chance.below(600));
                case 8, 9 -> tab.reload();
                case 10 -> tab.link.cut();
                case 11, 12 -> {
                    tab.link.restore();
                    tab.link.resume();
                }
                case 13 -> tab.link.pauseDown(true);
                case 14 -> summarizer.container.summarize(Outcome.ignored());
                case 15 -> {
                    if (duplicates && tabs.size() < 3) {
                        Tab copy = new Tab(rig, MarkedEdit.SCHEMA);
                        copy.records = tab.describe();
                        tabs.add(copy.open());
                    }
                }
                default -> edit(tab.container());
            }
        }

        private void edit(Container container) {
            MarkedEdit kind = kinds.get(chance.below(kinds.size()));
            String mark = String.valueOf((char) (0x4E00 + edits.size()));
            edits.put(mark, kind);
            kind.make().accept(container, mark);
        }
    }
}
