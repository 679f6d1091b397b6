package dev.thalweg.service.simulation;

import dev.thalweg.service.simulation.WriteFaults.Fault;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Steps whose events independent steps would hardly ever bring together. Each returns whether it did anything. */
final class Incidents {
    private static final List<Predicate<Edits>> REMOVALS = List.of(Edits::removeRow, Edits::removeMatrixColumn,
            Edits::deleteWord, Edits::deleteBlock, Edits::removeCard, Edits::removeColumn);
    private static final List<Predicate<Edits>> WRITES = List.of(Edits::setKey, Edits::setKey, Edits::setKey,
            Edits::setCell, Edits::setField, Edits::moveCard);
    /* Both tabs of the first user have a store. */
    private static final int FIRST = 0;
    private static final int SECOND = 3;

    private Incidents() {}

    /** Removes something by mistake, and undoes that. */
    static boolean slip(World world, Tab tab, Random random) {
        if (!Edits.make(world, tab, random, REMOVALS.get(random.nextInt(REMOVALS.size())))) {
            return false;
        }
        world.scheduler.advance(random.nextInt(50));
        return Edits.make(world, tab, random, Edits::undo);
    }

    /** Lets two users edit the same place, and the first one undo that. Each step may overtake the one before it. */
    static boolean undoInRace(World world, int slot, Random random) {
        Tab first = world.tab(slot);
        Tab second = world.tab((slot + 1 + random.nextInt(2)) % World.TABS);
        Predicate<Edits> write = WRITES.get(random.nextInt(WRITES.size()));
        int order = random.nextInt(3);
        world.scheduler.advance(200);
        Edits.make(world, order == 0 ? second : first, random, write);
        world.scheduler.advance(order == 0 ? 1 : 200);
        world.aimed = true;
        Edits.make(world, order == 0 ? first : second, random, write);
        world.scheduler.advance(order == 1 ? 1 : 200);
        return Edits.make(world, first, random, Edits::undo);
    }

    /** Lets a lock and an edit reach the service in the same millisecond. */
    static boolean lockInRound(World world, int slot, Random random) {
        Tab tab = world.tab(slot);
        if (Edits.make(world, tab, random, Edits::anything)) {
            world.scheduler.advance(tab.link.latency - 1);
            world.scheduler.skip(1);
            int[] tasks = {random.nextInt(4)};
            world.scheduler.until(() -> tasks[0]-- == 0, 0);
        }
        return world.backend.lock(random);
    }

    /** Opens a copy of a store. In an aimed step, the store has a pending edit that its tab sends, too. */
    static boolean copyStore(World world, int slot, Random random) {
        Tab tab = world.aimed ? world.tab(slot) : null;
        if (tab == null || !tab.isOpen() || !tab.hasStore()) {
            return world.copyStore(slot);
        }
        world.setOffline(slot, true);
        Edits.make(world, tab, random, Edits::anything);
        tab.program.turn(() -> tab.save(() -> {}));
        world.scheduler.advance(20);
        return world.copyStore(slot) & world.setOffline(slot, false);
    }

    /** Lets a day pass. In half of the aimed steps, an offline tab has undone the removal of a card before that. */
    static boolean waitADay(World world, int slot, Random random) {
        if (world.aimed && random.nextBoolean() && Edits.make(world, world.tab(slot), random, Edits::removeCard)) {
            world.scheduler.advance(200);
            world.setOffline(slot, true);
            Edits.make(world, world.tab(slot), random, Edits::undo);
        }
        return world.expire(25 * Node.RETENTION, random);
    }

    /** Lets a write of an offline tab fail. The tab tries to save once or twice, and then crashes. */
    static boolean failAndCrash(World world, int slot, Random random) {
        Tab tab = world.tab(slot);
        if (!tab.isOpen() || !tab.hasStore()) {
            return false;
        }
        tab.link.setOffline(true);
        tab.faults.plan(random.nextBoolean() ? Fault.FAILS : Fault.LOSES_ANSWER, 0);
        Edits.make(world, tab, random, Edits::anything);
        for (int i = random.nextInt(2); i < 2; i++) {
            tab.program.turn(() -> tab.save(() -> {}));
            world.scheduler.advance(2 + random.nextInt(8));
        }
        tab.kill();
        return true;
    }

    /** Closes two offline tabs with edits, and lets the tab that takes these over crash at one of its first writes. */
    static boolean crashAtTakeover(World world, int slot, Random random) {
        for (Tab tab : List.of(world.tab(FIRST), world.tab(SECOND))) {
            tab.link.setOffline(true);
            if (Edits.make(world, tab, random, Edits::anything)) {
                tab.program.turn(() -> tab.save(tab::kill));
                world.scheduler.until(tab.program::ended, 100);
            }
            tab.kill();
        }
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        int successes = random.nextInt(5);
        Tab next = world.tab(FIRST, tab -> tab.faults.plan(fault, successes));
        world.scheduler.advance(random.nextInt(20));
        next.kill();
        return true;
    }
}
