package dev.thalweg.web.local.table;

import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.local.Address;
import dev.thalweg.web.local.Sharing;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserJournal;
import dev.thalweg.web.platform.BrowserStorage;
import dev.thalweg.web.platform.internal.BrowserLocks;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table panel: two replicas in this tab, synchronized with those in other tabs and on other machines. */
/*
 * Each tab has the lowest number that no other open tab of the browser holds, and retains it after a reload. The
 * replicas are stored under that number, so that the next tab finds the edits of one that was closed offline.
 *
 * A replica uses a new agent after each page load. It may have sent events before the browser stored them: under the
 * same agent, it could then create different events with the same ids.
 */
public final class TablePanel {
    private static final String DATABASE = "thalweg-tables";
    private static final String TAB = "thalweg-table-tab";
    private static final String NAME = "thalweg-table";
    private static final double PATIENCE = 1_500;
    private static final String[] LETTERS = {"A", "B"};

    private final El place;
    private final El note = El.of("p", "note").attr("role", "status");
    private String table = "";
    private final Sharing sharing = new Sharing("table", () -> table, this::connectToService);
    private final El part = El.button("Make conflicting edits offline", this::part).attr("data-control", "part");
    private final TablePane[] panes = new TablePane[LETTERS.length];
    private final String[] streams = new String[LETTERS.length];
    private @Nullable BrowserJournal journal;

    private TablePanel(El place) {
        this.place = place;
    }

    /** Starts the panel in an element. */
    public static void start(El place) {
        new TablePanel(place).start();
    }

    private void start() {
        String asked = Address.get("table");
        table = Address.isName(asked) ? asked : own();
        claim(BrowserStorage.get(TAB), PATIENCE);
    }

    /* Returns the name of this browser's table, which is used unless the address names another one. */
    private static String own() {
        String stored = BrowserStorage.getLasting(NAME);
        if (stored != null && Address.isName(stored)) {
            return stored;
        }
        String made = new BrowserIds().uuid().substring(0, 8);
        BrowserStorage.putLasting(NAME, made);
        return made;
    }

    private void claim(@Nullable String stored, double patience) {
        String tab = stored == null || !Address.isName(stored) ? "1" : stored;
        if (!BrowserLocks.exist()) {
            open(stored == null ? new BrowserIds().uuid().substring(0, 4) : tab);
            return;
        }
        BrowserLocks.claim("thalweg-table/" + table + "/" + tab, stored == null ? 0 : patience, held -> {
            if (held) {
                open(tab);
            } else {
                claimNext(stored == null ? 2 : 1);
            }
        });
    }

    private void claimNext(int number) {
        BrowserLocks.claim("thalweg-table/" + table + "/" + number, 0, held -> {
            if (held) {
                open(Integer.toString(number));
            } else {
                claimNext(number + 1);
            }
        });
    }

    private void open(String tab) {
        BrowserStorage.put(TAB, tab);
        El controls = El.of("div", "controls", part,
                El.button("Open a second tab", () -> Address.openTab()).attr("data-control", "tab"),
                El.button("Start over", this::restart).attr("data-control", "restart"), sharing.el());
        El copies = El.of("div", "copies");
        for (int i = 0; i < LETTERS.length; i++) {
            panes[i] = new TablePane(tab + LETTERS[i], "thalweg-table/" + table, this::show);
            streams[i] = "table/" + table + "/" + tab + LETTERS[i];
            copies.add(panes[i].el());
        }
        sharing.begin();
        place.attr("data-tab", tab).attr("data-table", table).only(List.of(controls, note, copies));
        BrowserJournal.open(DATABASE, new Outcome<>() {
            @Override
            public void succeeded(BrowserJournal opened) {
                journal = opened;
                begin(opened, tab);
            }

            @Override
            public void failed(Failure failure) {
                begin(null, tab);
                note.text("Edits are not stored: " + failure.message());
            }
        });
    }

    private void begin(@Nullable BrowserJournal opened, String tab) {
        for (int i = 0; i < panes.length; i++) {
            TablePane pane = panes[i];
            String agent = tab + LETTERS[i] + "-" + new BrowserIds().uuid().substring(0, 8);
            TableStorage.Opened begun = (storage, tables, acknowledged, offline) -> {
                pane.begin(storage, tables, acknowledged, offline);
                if (sharing.isShared()) {
                    pane.connectTo("table-" + table);
                }
            };
            if (opened == null) {
                begun.opened(null, new TableDocument(agent), Map.of(), false);
            } else {
                TableStorage.open(opened, streams[i], agent, note::text, begun);
            }
        }
    }

    private void connectToService() {
        for (TablePane pane : panes) {
            pane.connectTo("table-" + table);
        }
    }

    /* Takes both replicas offline and makes conflicting edits of each kind. */
    private void part() {
        TablePane a = panes[0];
        TablePane b = panes[1];
        if (a.replica() == null || b.replica() == null) {
            return;
        }
        boolean apart = a.isOffline() && b.isOffline();
        a.offline(!apart);
        b.offline(!apart);
        if (!apart) {
            disagree(a, b);
        }
    }

    private static void disagree(TablePane a, TablePane b) {
        String both = shared(a, b, "");
        if (!both.isEmpty()) {
            a.write(both, "keeper", "Dora");
            b.write(both, "keeper", "Emil");
        }
        String gone = shared(a, b, both);
        if (!gone.isEmpty()) {
            b.write(gone, "level", "77");
            a.delete(gone);
        }
        a.insert("pump-house", JsonObject.of("level", JsonValue.of("18")));
        b.insert("pump-house", JsonObject.of("gate", JsonValue.of("open")));
    }

    /* Returns the first row that both replicas have, except the given one. */
    private static String shared(TablePane a, TablePane b, String not) {
        TableReplica one = a.replica();
        TableReplica other = b.replica();
        if (one != null && other != null) {
            for (String row : one.rows().keySet()) {
                if (!row.equals(not) && !row.equals("pump-house") && other.rows().containsKey(row)) {
                    return row;
                }
            }
        }
        return "";
    }

    private void restart() {
        BrowserStorage.putLasting(NAME, "");
        Address.remove("table");
        BrowserJournal open = journal;
        if (open == null) {
            Address.reload();
        } else {
            TableStorage.forget(open, streams[0], () -> TableStorage.forget(open, streams[1], () -> Address.reload()));
        }
    }

    private void show() {
        String first = panes[0].digest();
        part.text(panes[0].isOffline() && panes[1].isOffline() ? "Reconnect" : "Make conflicting edits offline");
        boolean ready = !first.isEmpty() && !panes[1].digest().isEmpty();
        place.attr("data-state", !ready ? "loading" : first.equals(panes[1].digest()) ? "alike" : "apart");
    }
}
