package dev.thalweg.service.simulation;

import dev.thalweg.service.simulation.WriteFaults.Fault;
import java.util.Random;
import java.util.function.Predicate;

/** All that can happen in a step. Scripts have these names, so add constants but do not rename them. */
enum Action {
    // @formatter:off
    ADD_COLUMN(Feature.CARDS, 1, edit(Edits::addColumn)),
    REMOVE_COLUMN(Feature.CARDS, 1, edit(Edits::removeColumn)),
    ADD_CARD(Feature.CARDS, 4, edit(Edits::addCard)),
    REMOVE_CARD(Feature.CARDS, 2, edit(Edits::removeCard)),
    MOVE_CARD(Feature.CARDS, 2, edit(Edits::moveCard)),
    SET_FIELD(Feature.CARDS, 4, edit(Edits::setField)),
    TYPE(Feature.TEXTS, 7, edit(Edits::type)),
    DELETE_WORD(Feature.TEXTS, 3, edit(Edits::deleteWord)),
    ADD_BLOCK(Feature.TEXTS, 2, edit(Edits::addBlock)),
    DELETE_BLOCK(Feature.TEXTS, 1, edit(Edits::deleteBlock)),
    WORK_OFFLINE(Feature.OFFLINE, 1, Action::workOffline),
    ADD_ROW(Feature.MATRIX, 2, edit(Edits::addRow)),
    REMOVE_ROW(Feature.MATRIX, 2, edit(Edits::removeRow)),
    SET_CELL(Feature.MATRIX, 5, edit(Edits::setCell)),
    SET_KEY(Feature.MAPS, 5, edit(Edits::setKey)),
    DELETE_KEY(Feature.MAPS, 2, edit(Edits::deleteKey)),
    COMMENT_ON_FIELD(Feature.COMMENTS, 0, edit(Edits::commentOnField)),
    DELIVER_EVENTS(Feature.PROJECTIONS, 0, (world, slot, random) -> world.jobs.reviews.deliver(random)),
    COMMENT(Feature.COMMENTS, 5, edit(Edits::comment)),
    ATTACH(Feature.ATTACHMENTS, 3, edit(Edits::attach)),
    TRANSACTION(Feature.TRANSACTIONS, 5, edit(Edits::transaction)),
    ROLL_BACK(Feature.TRANSACTIONS, 1, edit(Edits::rollBack)),
    UNDO(Feature.UNDO, 8, edit(Edits::undo)),
    REDO(Feature.UNDO, 3, edit(Edits::redo)),
    GO_OFFLINE(Feature.OFFLINE, 1, (world, slot, random) -> world.tab(slot).isOpen() & world.setOffline(slot, true)),
    GO_ONLINE(Feature.OFFLINE, 3, (world, slot, random) -> world.setOffline(slot, false)),
    LATENCY(Feature.OFFLINE, 1, Action::latency),
    RELOAD(Feature.TABS, 3, (world, slot, random) -> world.reload(slot)),
    SAVE(Feature.CRASHES, 3, Action::save),
    CRASH(Feature.CRASHES, 1, Action::crash),
    CRASH_AT_WRITE(Feature.CRASHES, 2, (world, slot, random) -> plan(world.tab(slot).faults, true, random)),
    CHANGE_ROLE(Feature.ROLES, 2,
            (world, slot, random) -> world.changeRole(world.user(slot), Role.values()[1 + random.nextInt(3)])),
    MAKE_EDITOR(Feature.ROLES, 2, (world, slot, random) -> world.changeRole(world.user(slot), Role.EDITOR)),
    INSTALL_RULES(Feature.RULES, 0, (world, slot, random) -> world.installRules(random)),
    FORBIDDEN_EDIT(Feature.RULES, 4, edit(Edits::forbidden)),
    CLOSE_BOARD(Feature.RULES, 1, (world, slot, random) -> world.setClosed(true)),
    REOPEN_BOARD(Feature.RULES, 2, (world, slot, random) -> world.setClosed(false)),
    LOCK(Feature.LOCKS, 1, (world, slot, random) -> world.backend.lock(random)),
    UNLOCK(Feature.LOCKS, 4, (world, slot, random) -> world.backend.unlock()),
    DEPLOY(Feature.RELEASES, 2, (world, slot, random) -> world.deploy(random)),
    MIGRATE(Feature.MIGRATIONS, 1, (world, slot, random) -> world.jobs.migrate(slot, random)),
    RESTORE(Feature.RESTORES, 3, (world, slot, random) -> world.backend.restore(world.user(slot), random)),
    SAVE_VERSION(Feature.VERSIONS, 1, (world, slot, random) -> world.backend.saveVersion(random)),
    OPEN_AT(Feature.VERSIONS, 1, (world, slot, random) -> world.backend.openAt(random)),
    ERASE(Feature.ERASURE, 1, (world, slot, random) -> world.backend.erase(random)),
    WAIT_A_DAY(Feature.RETENTION, 1, Incidents::waitADay),
    CLEAN(Feature.RETENTION, 1, (world, slot, random) -> world.backend.clean()),
    EVICT(Feature.REPLICAS, 2, Action::evict),
    SUMMARIZE(Feature.REPLICAS, 2, Action::summarize),
    RESTART(Feature.RESTARTS, 1, (world, slot, random) -> world.restart()),
    CRASH_SERVICE_AT_WRITE(Feature.RESTARTS, 1, (world, slot, random) -> plan(world.database.faults, true, random)),
    FAIL_SERVICE_WRITE(Feature.FAILED_WRITES, 2, (world, slot, random) -> plan(world.database.faults, false, random)),
    FAIL_DEVICE_WRITE(Feature.FAILED_WRITES, 1, (world, slot, random) -> plan(world.tab(slot).faults, false, random)),
    PROJECT(Feature.PROJECTIONS, 2, (world, slot, random) -> world.jobs.project(slot, random)),
    EDIT_DRAFT(Feature.DRAFTS, 7, (world, slot, random) -> world.drafts.edit(slot, random)),
    MERGE_DRAFT(Feature.DRAFTS, 5, (world, slot, random) -> world.drafts.merge(slot, random)),
    DISCARD_DRAFT(Feature.DRAFTS, 1, (world, slot, random) -> world.drafts.discard(slot)),
    SUGGEST(Feature.SUGGESTIONS, 8, (world, slot, random) -> Suggesting.suggest(world, world.tab(slot), random)),
    DECIDE(Feature.SUGGESTIONS, 2, (world, slot, random) -> Suggesting.decide(world, world.tab(slot), random)),
    DECIDE_CONCURRENTLY(Feature.SUGGESTIONS, 2, Suggesting::decideConcurrently),
    MAKE_REVIEWER(Feature.SUGGESTIONS, 1, (world, slot, random) -> world.changeRole(world.user(slot), Role.REVIEWER)),
    REVIEW_DRAFT(Feature.DRAFTS, 2, (world, slot, random) -> world.drafts.edit(slot, random,
            tab -> random.nextBoolean() && Suggesting.decide(world, tab, random)
                    || Suggesting.suggest(world, tab, random))),
    TOGGLE_STATUS(Feature.CARDS, 1, edit(Edits::toggleStatus)),
    INVALID_EDIT(Feature.RULES, 1, edit(Edits::invalid)),
    ADD_MATRIX_COLUMN(Feature.MATRIX, 1, edit(Edits::addMatrixColumn)),
    REMOVE_MATRIX_COLUMN(Feature.MATRIX, 1, edit(Edits::removeMatrixColumn)),
    INCREMENT(Feature.COUNTERS, 4, edit(Edits::increment)),
    SLIP(Feature.UNDO, 2, (world, slot, random) -> Incidents.slip(world, world.tab(slot), random)),
    COPY_STORE(Feature.TABS, 1, Incidents::copyStore),
    LOCK_IN_ROUND(Feature.LOCKS, 1, Incidents::lockInRound),
    FAIL_AND_CRASH(Feature.FAILED_WRITES, 1, Incidents::failAndCrash),
    CRASH_AT_TAKEOVER(Feature.CRASHES, 1, Incidents::crashAtTakeover),
    WAIT_MINUTES(Feature.RETENTION, 1, (world, slot, random) -> world.expire(Node.RETENTION * 2 / 5, random)),
    UNDO_IN_RACE(Feature.UNDO, 1, Incidents::undoInRace),
    MERGE_IN_RACE(Feature.DRAFTS, 1, (world, slot, random) -> world.drafts.mergeInRace(slot, random));
    // @formatter:on

    @FunctionalInterface
    interface Effect {
        /**
         * Returns whether anything has happened. It must work in every state, because shrinking removes other steps.
         *
         * @param slot the number of a tab
         */
        boolean apply(World world, int slot, Random random);
    }

    final Feature feature;
    /** Its usual frequency, relative to the others. */
    final int weight;
    final Effect effect;

    Action(Feature feature, int weight, Effect effect) {
        this.feature = feature;
        this.weight = weight;
        this.effect = effect;
    }

    private static Effect edit(Predicate<Edits> edit) {
        return (world, slot, random) -> Edits.make(world, world.tab(slot), random, edit);
    }

    /* More than 16 pending edits are withdrawn in another way than a few. */
    private static boolean workOffline(World world, int slot, Random random) {
        Tab tab = world.tab(slot);
        world.setOffline(slot, true);
        boolean made = false;
        for (int i = random.nextInt(4) == 0 ? 18 : 3; i > 0; i--) {
            made |= Edits.make(world, tab, random, Edits::anything);
        }
        return made;
    }

    private static boolean latency(World world, int slot, Random random) {
        world.tab(slot).link.latency = 1 << random.nextInt(11);
        return true;
    }

    private static boolean save(World world, int slot, Random random) {
        Tab tab = world.tab(slot);
        if (tab.isOpen() && tab.hasStore()) {
            tab.program.turn(() -> tab.save(() -> {}));
        }
        return false;
    }

    private static boolean crash(World world, int slot, Random random) {
        world.tab(slot).kill();
        return true;
    }

    private static boolean plan(WriteFaults faults, boolean crashes, Random random) {
        Fault before = crashes ? Fault.CRASHES_BEFORE : Fault.FAILS;
        Fault after = crashes ? Fault.CRASHES_AFTER : Fault.LOSES_ANSWER;
        faults.plan(random.nextBoolean() ? before : after, random.nextInt(4));
        return true;
    }

    private static boolean evict(World world, int slot, Random random) {
        world.node.run(document -> {
            document.discardReplica();
            return true;
        });
        return true;
    }

    private static boolean summarize(World world, int slot, Random random) {
        world.node.run(document -> document.summarize());
        return true;
    }
}
