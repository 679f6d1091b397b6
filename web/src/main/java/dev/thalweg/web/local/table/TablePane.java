package dev.thalweg.web.local.table;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.local.Service;
import dev.thalweg.web.platform.internal.BrowserChannel;
import dev.thalweg.web.platform.internal.SyncLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows a replica of the table and connects it to others. */
final class TablePane implements SyncSession.Listener<List<RowChange>>, Grid.Edits {
    private static final int LOG = 6;

    private final String name;
    private final String channelName;
    private final Runnable onChange;
    private final El el;
    private final El status = El.of("p", "note").attr("role", "status");
    private final El digest = El.of("output", "digest");
    private final El offlineBox = El.of("input", "").attr("type", "checkbox").attr("data-control", "offline");
    private final El undo = El.button("Undo", () -> undo(false)).attr("data-control", "undo").enabled(false);
    private final El redo = El.button("Redo", () -> undo(true)).attr("data-control", "redo").enabled(false);
    private final El conflicts = El.of("div", "verdicts").attr("role", "log");
    private final List<El> lines = new ArrayList<>();
    private final List<String[]> pending = new ArrayList<>();
    private final Grid grid;
    private @Nullable TableReplica replica;
    private @Nullable TableStorage storage;
    private @Nullable BrowserChannel channel;
    private @Nullable SyncLink<List<RowChange>> service;
    private boolean offline;
    private String lastMessage = "";
    private String reach = "";
    private int merges;

    /**
     * @param name the visible name
     * @param channelName the channel to other replicas in this browser
     */
    TablePane(String name, String channelName, Runnable onChange) {
        this.name = name;
        this.channelName = channelName;
        this.onChange = onChange;
        grid = new Grid("Stations, replica " + name, TableReplica.COLUMNS, this);
        conflicts.attr("aria-label", "Resolved conflicts of replica " + name).attr("tabindex", "0");
        offlineBox.on("change", () -> offline(offlineBox.checked()));
        El switchLabel = El.of("label", "switch", offlineBox, El.of("span", "").text("offline"));
        El top = El.of("header", "", El.of("h3", "").text("Replica " + name), El.of("span", "steps", undo, redo),
                switchLabel);
        El frame = El.of("div", "frame", grid.el());
        el = El.of("section", "copy", top, frame, forms(), status, El.of("p", "note", El.of("span", "").text("digest "),
                digest), conflicts).attr("aria-label", "Replica " + name);
    }

    El el() {
        return el;
    }

    String digest() {
        return replica == null ? "" : replica.digest();
    }

    /** Returns the replica, or null until it is loaded. */
    @Nullable
    TableReplica replica() {
        return replica;
    }

    private El forms() {
        El row = field("row", "new station");
        El column = field("column", "new column");
        return El.of("div", "forms",
                form(row, "Add row", () -> {
                    if (replica != null) {
                        applyLocal(replica.insert(row.value().strip(), JsonObject.builder().build()));
                    }
                }), form(column, "Add column", () -> {
                    grid.addColumn(column.value().strip());
                    lastMessage = "Other replicas see the column once a row has a value in it.";
                    show();
                }));
    }

    private El field(String what, String label) {
        return El.of("input", "").attr("type", "text").attr("size", 10).attr("maxlength", 24).attr("data-new", what)
                .attr("placeholder", label).attr("aria-label", label + ", replica " + name);
    }

    private static El form(El input, String label, Runnable action) {
        Runnable add = () -> {
            if (!input.value().isBlank()) {
                action.run();
                input.value("");
                input.focus();
            }
        };
        input.onKey(key -> {
            if (key.equals("Enter")) {
                add.run();
            }
            return key.equals("Enter");
        });
        return El.of("span", "add", input, El.button(label, add));
    }

    /** Starts with the stored state. */
    void begin(@Nullable TableStorage stored, TableDocument tables, Map<String, Integer> acknowledged,
            boolean wasOffline) {
        TableReplica made = new TableReplica(tables, acknowledged);
        replica = made;
        storage = stored;
        if (stored != null) {
            stored.onStored(() -> showStored(stored));
        }
        List<RowChange> all = new ArrayList<>();
        made.rows().forEach((row, values) -> all.add(new RowChange.InsertRow(TableReplica.TABLE, row, values)));
        grid.apply(all, false);
        all.forEach(change -> mark(change, made));
        offlineBox.checked(wasOffline);
        el.attr("data-copy", name.endsWith("A") ? "a" : "b");
        offline(wasOffline);
    }

    /**
     * Connects to the service.
     *
     * @param document the name of the table on the server
     */
    void connectTo(String document) {
        TableReplica here = replica;
        if (here == null || service != null) {
            return;
        }
        SyncLink<List<RowChange>> made = Service.link(document, here.tables(),
                new EphemeralStore(here.tables().agent()), failure -> {
                    reach = "no service";
                    show();
                }, this);
        TableStorage local = storage;
        if (local != null) {
            made.session().pushUpTo(local::stored);
            local.whenMore(() -> made.session().send());
        }
        service = made;
        reach = "connecting";
        made.use(!offline);
        show();
    }

    /** Switches between offline and online. */
    void offline(boolean on) {
        offline = on;
        offlineBox.checked(on);
        BrowserChannel open = channel;
        if (open != null) {
            open.close();
            channel = null;
        }
        if (!on && replica != null) {
            channel = new BrowserChannel(channelName, this::receive);
            send(replica.hello());
        }
        if (service != null) {
            service.use(!on);
        }
        show();
    }

    @Override
    public void write(String row, String column, String value) {
        if (replica != null) {
            applyLocal(replica.update(row, column, JsonValue.of(value)));
        }
    }

    @Override
    public void delete(String row) {
        if (replica != null) {
            applyLocal(replica.delete(row));
        }
    }

    /** Inserts a row. */
    void insert(String row, JsonObject values) {
        if (replica != null) {
            applyLocal(replica.insert(row, values));
        }
    }

    private void undo(boolean again) {
        if (replica != null) {
            applyLocal(replica.undo(again));
        }
    }

    private void applyLocal(TableReplica.Step step) {
        lastMessage = "";
        take(step, false);
    }

    private void receive(String text) {
        TableReplica here = replica;
        if (here == null) {
            return;
        }
        TableReplica.Step step;
        try {
            step = here.receive(text);
        } catch (ProtocolException e) {
            lastMessage = "A message was rejected: " + e.getMessage();
            show();
            return;
        }
        take(step, true);
    }

    private void take(TableReplica.Step step, boolean others) {
        TableReplica here = replica;
        if (here == null) {
            return;
        }
        grid.apply(step.changes(), others);
        step.changes().forEach(change -> mark(change, here));
        if (others && !step.changes().isEmpty()) {
            merges++;
            lastMessage = ChangeTexts.merged(step.changes());
        }
        for (Conflict conflict : step.conflicts()) {
            El line = El.of("p", "").attr("data-rule", conflict.rule().id()).text(conflict.text());
            lines.add(0, line);
        }
        if (!step.conflicts().isEmpty()) {
            while (lines.size() > LOG) {
                lines.remove(lines.size() - 1);
            }
            conflicts.only(lines);
        }
        String message = step.message();
        if (message != null) {
            send(message);
        }
        if (service != null && message != null) {
            // The sender may not be able to reach the service.
            service.session().send();
        }
        show();
    }

    /* Events must be stored before they are sent. */
    private void send(String message) {
        Runnable sending = () -> {
            BrowserChannel open = channel;
            if (open != null) {
                open.send(message);
            }
        };
        if (storage == null) {
            sending.run();
        } else {
            storage.whenStored(sending);
        }
    }

    /* Marks cells whose values no other replica has. */
    private void mark(RowChange change, TableReplica here) {
        switch (change) {
            case RowChange.InsertRow insert -> {
                mark(insert.row(), "", here);
                for (int i = 0; i < insert.values().size(); i++) {
                    mark(insert.row(), insert.values().name(i), here);
                }
            }
            case RowChange.SetCell set -> mark(set.row(), set.column(), here);
            case RowChange.DeleteRow delete -> {
                // There is nothing to mark.
            }
        }
    }

    private void mark(String row, String column, TableReplica here) {
        El shown = grid.find(row, column);
        if (shown != null) {
            boolean waits = here.isPending(row, column);
            shown.attr("data-pending", waits ? "true" : "false");
            if (waits) {
                pending.add(new String[] {row, column});
            }
        }
    }

    private void show() {
        TableReplica here = replica;
        if (here == null) {
            return;
        }
        List<String[]> waited = new ArrayList<>(pending);
        pending.clear();
        waited.forEach(cell -> mark(cell[0], cell[1], here));
        int count = here.pending();
        String holds = here.digest();
        el.attr("data-state", offline ? "offline" : "online").attr("data-pending", count).attr("data-digest", holds)
                .attr("data-merges", merges);
        digest.text(holds.substring(0, 12));
        undo.enabled(here.canUndo());
        redo.enabled(here.canRedo());
        status.text((offline ? "Offline. " : "Online. ")
                + (count == 0 ? "Everything is shared. " : ChangeTexts.counted(count, "edit") + " not shared yet. ")
                + (reach.isEmpty() || offline ? "" : "Service: " + reach + ". ") + lastMessage);
        if (storage != null) {
            storage.save(here.acknowledged(), offline);
            showStored(storage);
        }
        onChange.run();
    }

    private void showStored(TableStorage local) {
        el.attr("data-kept", local.isStored() ? "true" : "false");
    }

    /** Whether the replica is offline. */
    boolean isOffline() {
        return offline;
    }

    @Override
    public void changed(List<RowChange> changes) {
        if (replica != null) {
            take(replica.merged(changes), true);
        }
    }

    @Override
    public void present(List<EphemeralChange> changes) {
        // The table has no presence.
    }

    @Override
    public void synced() {
        reach = "connected";
        if (replica != null) {
            replica.shared();
        }
        show();
    }

    @Override
    public void failed(Failure failure) {
        reach = failure.message();
        show();
    }
}
