package dev.thalweg.web.rig;

import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import dev.thalweg.web.sheet.Race;
import dev.thalweg.web.sheet.Side;
import java.util.List;

/** Shows a late edit: client B is offline, and deletes a subdirectory to which client A writes. */
final class LateRemoval {
    /** The time for which the visitor sees both edits before they meet. */
    private static final double PAUSE_MILLIS = 2_000;

    private final DemoModel model;
    private final Panel<?> panel = Panels.named(List.of("directory")).get(0);
    private final Replica writer;
    private final Replica remover;
    private boolean running;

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

    void start() {
        running = true;
        model.pick(panel);
        reconnect(writer);
        reconnect(remover);
        model.when(() -> writer.isSaved() && remover.isSaved(), () -> {
            remover.link().cut();
            model.when(model::canRace, this::edit);
        });
    }

    private void edit() {
        BoundPanel<?> writing = writer.boundPanel(panel);
        BoundPanel<?> removing = remover.boundPanel(panel);
        Race race = removing == null ? null : removing.plan(0);
        if (writing == null || removing == null || race == null) {
            end();
            model.showMessage("Nothing left to delete: reset the sheet.");
            return;
        }
        removing.race(race, Side.FIRST);
        writing.race(race, Side.SECOND);
        model.showMessage("B is offline and deletes " + race.key() + ", while A writes to it.");
        model.when(writer::isSaved, () -> model.after(PAUSE_MILLIS, this::end));
    }

    private void end() {
        running = false;
        reconnect(remover);
        model.changed();
    }

    private void reconnect(Replica replica) {
        if (replica.link().isCut()) {
            model.toggleLink(replica);
        }
    }
}
