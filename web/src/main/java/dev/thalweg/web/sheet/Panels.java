package dev.thalweg.web.sheet;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The panels of the demo in the order of the picker. */
public final class Panels {
    /** The panels whose objects every demo document contains, whichever version created it. */
    private static final List<Panel<?>> COMMON = List.of(new MapPanel(), new CounterPanel(), new PnCounterPanel(),
            new OrMapPanel(), new ClaimsPanel());
    private static final List<Panel<?>> USUAL = List.of(COMMON.get(0), new TextPanel(), COMMON.get(1), COMMON.get(2),
            COMMON.get(3), COMMON.get(4), new DirectoryPanel(), new CellPanel(), new RegisterPanel(), new QueuePanel(),
            new TaskPanel(), new PactPanel(), new GCounterPanel(), new GSetPanel(), new TwoPhaseSetPanel(),
            new OrSetPanel());

    private static List<Panel<?>> all = USUAL;

    private Panels() {}

    /** Adds the panels of the DDSes that only the larger program contains. Must be called before a demo starts. */
    public static void addLarge() {
        if (!hasLarge()) {
            List<Panel<?>> more = new ArrayList<>(USUAL);
            more.add(new TreePanel());
            more.add(new MatrixPanel());
            all = List.copyOf(more);
        }
    }

    /** Returns whether {@link #addLarge} has been called. */
    public static boolean hasLarge() {
        return all.size() > USUAL.size();
    }

    /** Returns all panels. New documents contain the objects of all of them, even if only some are shown. */
    public static List<Panel<?>> all() {
        return all;
    }

    /** Returns the panels whose objects every demo document contains. */
    public static List<Panel<?>> common() {
        return COMMON;
    }

    /** Returns the panels with the given ids in the given order, or all panels if no id is known. */
    public static List<Panel<?>> named(List<String> names) {
        Set<Panel<?>> chosen = new LinkedHashSet<>();
        for (String name : names) {
            for (Panel<?> panel : all) {
                if (panel.id().equals(name)) {
                    chosen.add(panel);
                }
            }
        }
        return chosen.isEmpty() ? all : List.copyOf(chosen);
    }
}
