package dev.thalweg.web.rig;

import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import dev.thalweg.web.sheet.Race;
import dev.thalweg.web.sheet.Side;
import java.util.List;

/** Plays a late edit in three steps: B deletes a subdirectory offline, A writes to it, and B reconnects. */
final class LateRemoval {
    /** The time in which the visitor reads a step. */
    private static final double STEP_MILLIS = 3_500;

    private final DemoModel model;
    private final Panel<?> panel = Panels.named(List.of("directory")).get(0);
    private final Replica writer;
    private final Replica remover;
    private boolean running;
    private int step;
    private String book = "";

    LateRemoval(DemoModel model) {
        this.model = model;
        writer = model.replicas().get(0);
        remover = model.replicas().get(1);
    }

    /** Whether the demo has the panel for it. */
    boolean isOffered() {
        return model.panels().contains(panel) && model.present(panel);
    }

    boolean canStart() {
        return !running && model.canRace();
    }

    /** Returns the step that is shown, from 1 to 3, or 0. The last one stays until the visitor leaves the panel. */
    int step() {
        if (model.panel() == panel) {
            return step;
        }
        step = running ? step : 0;
        return 0;
    }

    /** Returns the name of the subdirectory. */
    String book() {
        return book;
    }

    void start() {
        running = true;
        step = 0;
        model.pick(panel);
        model.restoreLink(writer);
        model.restoreLink(remover);
        model.showMessage("The late removal begins when A and B are connected.");
        model.when(() -> writer.isSaved() && remover.isSaved(), this::delete);
    }

    private void delete() {
        BoundPanel<?> removing = remover.boundPanel(panel);
        Race race = removing == null ? null : removing.plan(0);
        if (removing == null || race == null) {
            stop("Nothing is left to delete: press Reset.");
            return;
        }
        book = race.key();
        remover.dismissReturned(panel);
        remover.link().cut();
        removing.race(race, Side.SECOND);
        step = 1;
        model.showMessage("");
        next(() -> write(race));
    }

    private void write(Race race) {
        BoundPanel<?> writing = writer.boundPanel(panel);
        if (writing != null) {
            writing.race(race, Side.FIRST);
        }
        step = 2;
        next(() -> {
            step = 3;
            running = false;
            model.restoreLink(remover);
        });
    }

    /* The visitor can use all controls meanwhile, and the next step must still be true. */
    private void next(Runnable task) {
        model.changed();
        model.after(STEP_MILLIS, () -> model.when(writer::isSaved, () -> {
            if (remover.link().isCut()) {
                task.run();
            } else {
                stop("The late removal has stopped, because the link of B is restored.");
            }
        }));
    }

    private void stop(String why) {
        running = false;
        step = 0;
        model.showMessage(why);
    }
}
