package dev.thalweg.service.simulation;

import dev.thalweg.service.simulation.WriteFaults.Fault;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Steps whose events independent steps would hardly ever bring together. Each returns whether it did anything. */
final class Incidents {
    private static final List<Predicate<Edits>> REMOVALS = List.of(Edits::removeRow, Edits::removeMatrixColumn,
            Edits::deleteWord, Edits::deleteBlock, Edits::removeCard, Edits::removeColumn);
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
