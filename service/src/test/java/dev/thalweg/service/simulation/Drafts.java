package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;

/**
 * The drafts of a run: one at a time for each tab. Each draft has a user of its own.
 * Each method returns whether it did anything.
 */
final class Drafts {
    private static final List<Predicate<Edits>> EDITS = List.of(Edits::addCard, Edits::removeCard, Edits::moveCard,
            Edits::removeColumn, Edits::setField, Edits::setField, Edits::type, Edits::type, Edits::deleteWord,
            Edits::deleteBlock, Edits::addRow, Edits::removeRow, Edits::setCell, Edits::setKey, Edits::comment,
            Edits::transaction, Edits::undo);

    private final World world;
    private final Oracle oracle;
    private final Open[] current = new Open[World.TABS];
    private final List<Open> all = new ArrayList<>();

    Drafts(World world) {
        this.world = world;
        oracle = world.oracle;
    }

    /** Edits the draft of a tab, which is opened first if there is none. */
    boolean edit(int slot, Random random) {
        return edit(slot, random, tab -> world.aimed && random.nextInt(4) == 0 ? Incidents.slip(world, tab, random)
                : Edits.make(world, tab, random, EDITS.get(random.nextInt(EDITS.size()))));
    }

    /** Does the same with a given edit. */
    boolean edit(int slot, Random random, Predicate<Tab> edit) {
        if (current[slot] == null || current[slot].ended()) {
            current[slot] = new Open(new User("draft" + all.size(), world.user(slot).role()), random);
            all.add(current[slot]);
        }
        Open draft = current[slot];
        world.scheduler.until(() -> draft.copy != null || draft.ended(), 1000);
        return draft.isEditable() && edit.test(draft.tab);
    }

    boolean merge(int slot, Random random) {
        Open draft = current[slot];
        if (draft == null || !draft.isEditable()) {
            return false;
        }
        draft.tab.user.become(world.user(slot).role());
        draft.tab.link.latency = 1 << random.nextInt(7);
        boolean ifUnchanged = random.nextInt(3) == 0;
        draft.tab.program.turn(() -> draft.merge(ifUnchanged));
        if (random.nextInt(3) == 0) {
            // Connecting, catching up and sending take a round trip each.
            draft.tab.program.schedule(random.nextInt(8 * draft.tab.link.latency), draft.tab.link::cut);
        }
        return true;
    }

    /** Merges a new draft if the document is unchanged, while an edit of the tab is on its way to the service. */
    boolean mergeInRace(int slot, Random random) {
        Tab editor = world.tab(slot);
        discard(slot);
        world.scheduler.advance(200);
        if (!edit(slot, random) || !current[slot].isEditable()) {
            return false;
        }
        Open draft = current[slot];
        editor.program.schedule(random.nextInt(4 * draft.tab.link.latency),
                () -> Edits.make(world, editor, random, Edits::anything));
        draft.tab.program.turn(() -> draft.merge(true));
        world.scheduler.advance(100);
        return true;
    }

    boolean discard(int slot) {
        Open draft = current[slot];
        if (draft == null || !draft.isEditable()) {
            return false;
        }
        draft.tab.kill();
        return true;
    }

    /** Discards the drafts that were not merged, and checks that they have left no trace. */
    void finish() {
        for (Open draft : all) {
            if (!draft.stored) {
                draft.requireNoBatch();
                draft.tab.kill();
            }
        }
    }

    private final class Open {
        final Tab tab;
        OpenDraft copy;
        /* Whether the service has, or may have, any of its edits. */
        boolean stored;

        private int point;
        /* The last message before which the user may have added missing parts. */
        private int openedAt;

        Open(User user, Random random) {
            tab = new Tab(world, user.name, user, world.release);
            tab.isDraft = true;
            int earlier = random.nextInt(3) == 0 ? world.backend.point(random) : -1;
            int wanted = earlier < 0 ? world.head() : earlier;
            DocumentVersions versions = new DocumentVersions(world.services(tab.link, tab.program),
                    Node.KEY.documentId());
            Outcome<OpenDraft> opened = world.call(tab + " opens", tab.program, this::opened, failure -> {
                requireExpected(failure, failure.retryable() || oracle.kept.mayLack(wanted));
                tab.kill();
            });
            tab.program.turn(() -> {
                if (earlier < 0) {
                    versions.draft(Board.type(tab.release).schema(), opened);
                } else {
                    versions.draft(earlier, Board.type(tab.release).schema(), opened);
                }
            });
        }

        private void opened(OpenDraft opened) {
            Container container = opened.container();
            copy = opened;
            point = container.sequenceNumber();
            openedAt = world.head();
            world.note(tab + " has #" + point);
            tab.show(container);
            container.onReturnedWork(work -> {
                tab.user.returned.addAll(new View(work.document()).names());
                work.edits().forEach(edit -> oracle.reasons.add(edit.reason()));
            });
        }

        boolean ended() {
            return tab.program.ended() || copy != null && copy.container().disposed();
        }

        boolean isEditable() {
            return copy != null && !ended() && !copy.merging();
        }

        void merge(boolean ifUnchanged) {
            boolean edited = tab.container.dirty();
            world.note(tab + (ifUnchanged ? " merges if unchanged" : " merges"));
            copy.merge(ifUnchanged, world.call(tab + " merges", tab.program,
                    number -> merged(number, edited, ifUnchanged), failure -> failed(failure, edited, ifUnchanged)));
        }

        private List<Integer> batches() {
            return oracle.operations.tailMap(openedAt + 1).entrySet().stream()
                    .filter(operation -> operation.getValue().author().tab() == tab).map(Map.Entry::getKey).toList();
        }

        private void merged(int number, boolean edited, boolean ifUnchanged) {
            stored = true;
            tab.unsaved.clear();
            oracle.read("a merged draft", Math.max(number, tab.container.sequenceNumber()), new View(tab.container));
            tab.intents.requireStored(Math.max(number, tab.container.sequenceNumber()));
            List<Integer> batches = batches();
            // The edits of a tree are made again if a change of its schema has overtaken them.
            // The draft's own change of the schema is made again as often as another edit overtakes it.
            int others = batches.isEmpty() || tab.intents.pending.stream().noneMatch(change -> change.upgrades) ? 0
                    : oracle.operations.subMap(batches.getFirst(), batches.getLast() + 1).size() - batches.size();
            int most = world.release > 1 || world.pageRelease > 1 ? 2 + others : 1;
            oracle.require(edited ? batches.size() <= most && batches.contains(number) : batches.isEmpty(),
                    Invariant.NOTHING_DOUBLES, () -> "a merge has returned " + number + " and stored " + batches);
            oracle.require(!ifUnchanged || !edited || oracle.lastOperationBefore(number) <= point,
                    Invariant.NOTHING_FORBIDDEN, () -> "a conditional merge has followed another edit");
        }

        private void failed(Failure failure, boolean edited, boolean ifUnchanged) {
            int code = failure.code();
            if (code == 0 && (tab.container.disposed() || failure.message().startsWith("only a part"))) {
                // The history was erased while the batch was on its way, or its repetition was rejected.
                requireExpected(failure, oracle.kept.mayLack(point - 1) || !batches().isEmpty());
                stored = true;
                tab.kill();
                return;
            }
            requireNoBatch();
            if (code == 409 && failure.message().startsWith("the draft cannot be merged: Another user")) {
                tab.intents.requireMissedEdit(failure.message());
                return;
            }
            requireExpected(failure, code == 403 && (tab.link.restricted || !tab.link.refusals.isEmpty())
                    || code == 410 && oracle.kept.mayLack(point - 1)
                    || code == 409 && (ifUnchanged && oracle.operations.higherKey(point) != null
                            || tab.container.disposed()));
            if (edited && !tab.container.disposed() && !tab.container.dirty() && code != 409) {
                // Writes to removed cells are left out when a draft is rebased, and return in a later turn.
                boolean wrote = !tab.unsaved.isEmpty();
                List<String> names = tab.unsaved.stream().filter(item -> item.droppedIn.isEmpty())
                        .map(item -> item.name).toList();
                tab.program.schedule(1, () -> oracle.require(wrote && tab.user.returned.containsAll(names),
                        Invariant.NOTHING_VANISHES, () -> "a draft has lost its edits in a failed merge"));
            }
        }

        private void requireExpected(Failure failure, boolean expected) {
            oracle.require(expected, Invariant.ENDS, () -> "a draft fails: " + failure);
        }

        void requireNoBatch() {
            oracle.require(copy == null || batches().isEmpty(), Invariant.NOTHING_FORBIDDEN,
                    () -> "a draft that was not merged has stored " + batches());
        }
    }
}
