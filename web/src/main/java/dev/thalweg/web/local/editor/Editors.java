package dev.thalweg.web.local.editor;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.local.Address;
import dev.thalweg.web.local.Sharing;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserJournal;
import dev.thalweg.web.platform.BrowserStorage;
import dev.thalweg.web.platform.BrowserTimers;
import dev.thalweg.web.platform.internal.BrowserLocks;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The text panel: two editors with a replica each. They share the text with all other tabs that show it. */
public final class Editors {
    private static final String DATABASE = "thalweg-local";
    /* The address parameters of a shared text and of one that only this browser has. */
    private static final String SHARED = "text";
    private static final String DRAFT = "draft";
    private static final String OWN = "thalweg-text";

    private final El place;
    private final String text;
    private final BrowserIds ids = new BrowserIds();
    private final BrowserTimers timers = new BrowserTimers();
    private final El status = El.of("p", "note").attr("role", "status");
    private final El reach = El.of("p", "note").attr("role", "status");
    private final Sharing sharing;
    private final EditorPane a;
    private final EditorPane b;
    private @Nullable ClosedReplicas closed;

    private Editors(El place, String text) {
        this.place = place;
        this.text = text;
        sharing = new Sharing(SHARED, () -> text, () -> {
            Address.remove(DRAFT);
            connectToService(a());
            connectToService(b());
        });
        a = new EditorPane("a", timers, agent -> isOf(b(), agent), this::compare, this::lookForClosed);
        b = new EditorPane("b", timers, agent -> isOf(a(), agent), this::compare, this::lookForClosed);
    }

    private EditorPane a() {
        return a;
    }

    private EditorPane b() {
        return b;
    }

    private static boolean isOf(EditorPane pane, String agent) {
        TextReplica replica = pane.replica();
        return replica != null && replica.agent().equals(agent);
    }

    /** Starts the panel in an element. */
    public static void mount(El place) {
        new Editors(place, nameInAddress()).start();
    }

    private static String nameInAddress() {
        String shared = Address.get(SHARED);
        String draft = Address.get(DRAFT);
        return Address.isName(shared) ? shared : Address.isName(draft) ? draft : own();
    }

    /* Returns the name of this browser's text, which is used unless the address names another one. */
    private static String own() {
        String stored = BrowserStorage.getLasting(OWN);
        if (stored != null && Address.isName(stored)) {
            return stored;
        }
        String made = freshName();
        BrowserStorage.putLasting(OWN, made);
        return made;
    }

    private static String freshName() {
        return "notes-" + new BrowserIds().uuid().substring(0, 8);
    }

    private void start() {
        El fresh = El.button("New text", () -> Address.visit(DRAFT, freshName(), SHARED)).attr("data-control", "new");
        El name = El.of("div", "name", El.of("span", "").text("Text "), El.of("b", "").text(text), fresh, sharing.el());
        place.only(List.of(El.of("div", "margin", name, reach), El.of("div", "copies", a.el(), b.el()), status))
                .attr("data-state", "loading");
        sharing.begin();
        Address.onChange(() -> {
            if (!nameInAddress().equals(text)) {
                Address.reload();
            }
        });
        EditorScripts.load("CodeMirror", place, this::open);
    }

    private void open() {
        if (!BrowserLocks.exist()) {
            open(null);
            return;
        }
        BrowserJournal.open(DATABASE, new Outcome<>() {
            @Override
            public void succeeded(BrowserJournal journal) {
                open(journal);
            }

            @Override
            public void failed(Failure failure) {
                open(null);
            }
        });
    }

    private void open(@Nullable Journal journal) {
        onPageHide(() -> {
            a.leave();
            b.leave();
        });
        open(journal, "a", a);
        open(journal, "b", b);
    }

    private void open(@Nullable Journal journal, String side, EditorPane pane) {
        String key = "thalweg-text " + text + " " + side;
        ReplicaLoader.open(journal, (name, patience, answer) -> {
            if (BrowserLocks.exist()) {
                BrowserLocks.claim(name, patience, answer::accept);
            } else {
                answer.accept(true);
            }
        }, ids, text, side, BrowserStorage.get(key), (document, stored, sharingState, storage, note) -> {
            BrowserStorage.put(key, ReplicaLoader.replicaOf(document.agent()));
            pane.begin(document, stored, sharingState, storage, note, "thalweg-text/" + text, this::peerSeen);
            if (sharing.isShared()) {
                connectToService(pane);
            }
            if (journal != null && a.replica() != null && b.replica() != null) {
                closed = new ClosedReplicas(journal, ReplicaLoader.prefix(text), timers, events -> {
                    mergeClosed(a, events);
                    mergeClosed(b, events);
                });
                lookForClosed();
            }
        });
    }

    private static void mergeClosed(EditorPane pane, List<byte[]> events) {
        TextReplica replica = pane.replica();
        if (replica != null) {
            replica.mergeClosed(events);
        }
    }

    private void peerSeen(String agent) {
        if (closed != null) {
            closed.peerSeen(agent);
        }
    }

    private void lookForClosed() {
        if (closed != null) {
            closed.look();
        }
    }

    private void connectToService(EditorPane pane) {
        Transports transports = pane.transports();
        if (transports != null) {
            transports.connectTo("text-" + text);
        }
    }

    /* Shows where the text is shared, according to a replica that is online. */
    private void showReach() {
        TextReplica first = a.replica();
        Transports transports = first == null || first.isOnline() ? a.transports() : b.transports();
        if (transports != null) {
            reach.text(transports.reach().text());
            place.attr("data-reach", transports.reach().id());
        }
    }

    /* Called when both replicas have been idle for a moment, so that the digests are current. */
    private void compare() {
        showReach();
        TextReplica one = a.replica();
        TextReplica other = b.replica();
        if (one == null || other == null) {
            return;
        }
        int onlyA = one.countMissingIn(other);
        int onlyB = other.countMissingIn(one);
        boolean alike = onlyA + onlyB == 0 && a.metrics().digest().equals(b.metrics().digest());
        place.attr("data-state", alike ? "alike" : "apart");
        status.text(alike ? "Both replicas are equal, digest " + a.metrics().digest() + "."
                : "The replicas differ: " + onlyA + " events only in A, " + onlyB + " only in B.");
    }

    @JSFunctor
    private interface Handler extends JSObject {
        void handle();
    }

    @JSBody(params = "handler", script = "addEventListener('pagehide', function() { handler(); });")
    private static native void onPageHide(Handler handler);
}
