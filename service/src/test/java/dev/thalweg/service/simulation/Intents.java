package dev.thalweg.service.simulation;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The changes of one page on which the service has yet to decide, and the checks of its decisions. */
final class Intents {
    /** Oldest first. They expire when the page has nothing left to send. */
    final List<Change> pending = new ArrayList<>();
    /** The words and values in the page's rejected operations. */
    final Set<String> rejected = new HashSet<>();
    /** The sequence numbers of the operations that the page has seen acknowledged. */
    final Set<Integer> acknowledged = new HashSet<>();

    private final World world;
    private final Oracle oracle;
    private final Tab tab;
    /* What rejections have taken back of the pending changes, or null if that is unknown. */
    private Set<String> withdrawn = new HashSet<>();
    /* The changes that have expired since the page last wrote to its store, which still has them as pending. */
    private final List<Change> expired = new ArrayList<>();
    private long expiredAt;

    Intents(World world, Tab tab) {
        this.world = world;
        this.tab = tab;
        oracle = world.oracle;
    }

    /** Begins the record of an edit. */
    Change begin(Container container, View before) {
        // A later edit from the store can repeat a rejected item, and is then rejected in its turn.
        rejected.removeIf(before::has);
        return new Change(tab, container, before,
                pending.isEmpty() ? container.sequenceNumber() : pending.getFirst().seen);
    }

    /** Returns the changes that the page may send: its own, and those that others have left in its store. */
    List<Change> sendable() {
        List<Change> all = new ArrayList<>(tab.device == null ? List.of() : tab.device.left);
        all.addAll(pending);
        return all;
    }

    /** Returns the changes that its store may have as pending. */
    List<Change> stored() {
        List<Change> all = new ArrayList<>(tab.device.writtenAt(tab.program) > expiredAt + 1 ? List.of() : expired);
        all.addAll(pending);
        return all;
    }

    /** Returns what the operations of others have touched after a sequence number, as far as the page has them. */
    Set<String> concurrent(int after) {
        return concurrent(after, tab.container.sequenceNumber());
    }

    private Set<String> concurrent(int after, int last) {
        return oracle.touched(after, last,
                (number, author) -> author.tab() != tab || tab.device != null && !acknowledged.contains(number));
    }

    /** Notes that unknown changes were taken back. */
    void doubt() {
        withdrawn = null;
        tab.steps.doubtAll();
    }

    /** Lets the changes expire if the service has decided on all. */
    void settleIfSaved() {
        if (tab.container.dirty() || tab.container.connectionState() != ConnectionState.CONNECTED || tab.isDraft) {
            return;
        }
        if (!pending.isEmpty()) {
            requireStored(tab.container.sequenceNumber());
            if (tab.device != null) {
                List<Change> unwritten = stored();
                expired.clear();
                expired.addAll(unwritten);
                expiredAt = world.scheduler.now();
            }
            pending.clear();
        }
        withdrawn = new HashSet<>();
        if (tab.device != null) {
            tab.device.forgetLeftIfSent(world.runningTabs());
        }
    }

    /** Checks that a point has what the user saw after the last change, except where others have edited since. */
    void requireStored(int point) {
        if (withdrawn == null || pending.isEmpty()) {
            return;
        }
        // The user has also seen the pending edits from the store, which are concurrent to earlier operations.
        int seen = (pending.getFirst().followsPending ? sendable() : pending).stream()
                .mapToInt(change -> change.seen).min().orElseThrow();
        Set<String> open = concurrent(seen);
        open.addAll(withdrawn);
        pending.forEach(change -> open.addAll(change.hidden));
        open.addAll(oracle.order.swapped);
        View wanted = pending.getLast().after;
        String difference = wanted.difference(oracle.at(point), open);
        if (difference != null) {
            oracle.items().stream().filter(item -> item.replacedAt > seen && item.name.matches("[bwrm].*"))
                    .forEach(item -> open.add(item.name));
            oracle.excuse(Excuse.REPLACED, wanted.difference(oracle.at(point), open) == null, Invariant.AS_INTENDED,
                    () -> "the result of the edits of " + tab + " differs" + difference);
        }
    }

    /** Notes that the joined edits of several tabs cannot show what their user has overwritten in another one. */
    void joined(View work) {
        List<Change> changes = sendable();
        for (Change change : changes) {
            for (View.Entry entry : change.after.without(change.before)) {
                Oracle.Item item = oracle.item(entry.name());
                if (item != null && !work.has(item.name) && changes.stream()
                        .anyMatch(other -> other.tab != change.tab && other.writes.contains(entry.place()))) {
                    item.missing = Excuse.LATER_WRITE;
                }
            }
        }
    }

    /** Checks that the service had a reason to reject this very edit, and takes it back. */
    void rejected(RejectedEdit edit) {
        int batch = ContainerRuntime.of(tab.container).batchOrder().rejected();
        Change known = pending.stream().filter(change -> change.hasBatch(tab.container, batch)).findFirst()
                .orElse(null);
        Link.Refusal refusal = tab.link.refusals.get(edit.reason());
        List<Change> candidates = known == null ? sendable() : List.of(known);
        edit.edits().stream().map(each -> each.operation().toJson()).filter(json -> !json.contains("\"quote\""))
                .forEach(json -> rejected.addAll(Oracle.namesIn(json)));
        if (tab.device != null && tab.device.copied) {
            // The other store may get it accepted. It is then concurrent to the later edits of this page.
            edit.edits().forEach(each -> oracle.detach(tab.user, each.operation().toJson()));
        }
        if (String.valueOf(edit.code()).startsWith("late-")) {
            requireMissedEdit(edit.reason());
            // All late batches are taken back at once.
            if (known != null && pending.size() == 1) {
                withdraw(known);
            } else {
                doubt();
            }
            return;
        }
        // Uploads and repairs are no changes.
        boolean justified = refusal != null && (known == null && refusal.restricts()
                || candidates.stream().anyMatch(change -> isForbidden(change, edit.reason(), refusal)));
        oracle.require(justified, Invariant.PERMITTED_IS_ACCEPTED,
                () -> "an edit of " + tab + " was rejected: " + edit.reason());
        if (known != null && ContainerRuntime.of(tab.container).batchOrder().latest() - batch < 16) {
            withdraw(known);
        } else if (!tab.isDraft) {
            // Of many pending batches, all that the token does not permit are taken back at once.
            doubt();
        }
    }

    /** Checks that another page has edited after the oldest change that this one may send. */
    void requireMissedEdit(String reason) {
        int seen = sendable().stream().mapToInt(change -> change.seen).min().orElse(tab.container.sequenceNumber());
        // A page that loads the document again sends its edits from a container that has the later operations.
        int last = ContainerRuntime.of(tab.container).connection.outdated ? Integer.MAX_VALUE
                : tab.container.sequenceNumber();
        oracle.require(!concurrent(seen, last).isEmpty(), Invariant.PERMITTED_IS_ACCEPTED,
                () -> "an edit of " + tab + " has missed nothing, but was returned: " + reason);
    }

    private boolean isForbidden(Change change, String reason, Link.Refusal refusal) {
        if (reason.startsWith(Board.REASON)) {
            return reason.endsWith("closed") ? refusal.closed()
                    : change.context.stream().anyMatch(Oracle::isForbidden)
                            || world.changes.stream().anyMatch(other -> hidesForbidden(other, change));
        } else if (reason.endsWith("removed for good")) {
            return change.context.stream().anyMatch(oracle.kept::mayBeCollected);
        } else if (reason.contains(".hours cannot be")) {
            // The service checks what was written to a removed card when that comes back.
            return world.changes.stream()
                    .anyMatch(other -> other.invalid && (!Collections.disjoint(other.touched, change.context)
                            || change.reverts && !Collections.disjoint(withLastPlaces(other), change.adds)));
        }
        Set<String> concurrent = oracle.touched(change.seen, world.head(), (number, author) -> author.tab() != tab);
        boolean overtaken = withdrawn == null || change.tab != tab || !Collections.disjoint(change.context, withdrawn)
                || !Collections.disjoint(change.context, concurrent);
        if (reason.startsWith("The suggestion was decided")) {
            if (change.coloured != null) {
                // It would replace the colour that another user has suggested meanwhile.
                return overtaken && world.changes.stream()
                        .anyMatch(other -> change.coloured.equals(other.coloured) && other.tab.user != tab.user);
            }
            // An undo cannot bring back the whole suggestion if another page has changed its words since the decision.
            return change.decides && (overtaken || !Collections.disjoint(change.touched,
                    oracle.touched(change.decidedAfter, change.seen, (number, author) -> author.tab() != tab)));
        }
        boolean suggests = refusal.role() == Role.REVIEWER && change.suggests && !overtaken;
        return change.parts.stream().anyMatch(
                part -> refusal.locked() && !part.equals(Board.COMMENTS) || !suggests && !refusal.role().mayEdit(part));
    }

    /* Another user may have moved its card before that was removed. */
    private Set<String> withLastPlaces(Change change) {
        Set<String> names = new HashSet<>(change.context);
        change.touched.stream().map(oracle::item).filter(item -> item != null && item.lastPoint >= 0)
                .forEach(item -> oracle.at(item.lastPoint).entries.stream()
                        .filter(entry -> entry.name().equals(item.name)).forEach(entry -> names.add(entry.place())));
        return names;
    }

    /*
     * A transaction can put a forbidden item into a card and remove that, a new card can arrive in a removed column, and a
     * value in a removed row. Rules have no path for such an item, so they check it when an edit would show it.
     */
    private boolean hidesForbidden(Change earlier, Change later) {
        boolean unplaced = earlier.parts.contains(Board.MATRIX) || earlier.context.stream().filter(View::isCard)
                .map(oracle::item).anyMatch(card -> card != null && !card.arrived);
        boolean shows = earlier.context.stream()
                .anyMatch(name -> later.adds.contains(name) || later.moves.contains(name));
        return shows && earlier.touched.stream()
                .filter(name -> Oracle.isForbidden(name) && !earlier.before.has(name))
                .anyMatch(name -> !earlier.after.has(name) || unplaced && !earlier.tab.intents.rejected.contains(name));
    }

    /* A later change may need a rejected one if it concerns the same items. All others must stay. */
    private void withdraw(Change rejected) {
        List<Change> changes = new ArrayList<>(List.of(rejected));
        Set<String> touched = new HashSet<>(rejected.touched);
        for (Change later : pending.subList(pending.indexOf(rejected) + 1, pending.size())) {
            if (!Collections.disjoint(later.context, touched)
                    || later.upgrades && changes.stream().anyMatch(change -> change.upgrades)) {
                changes.add(later);
                touched.addAll(later.touched);
            }
        }
        if (withdrawn != null) {
            withdrawn.addAll(touched);
        }
        tab.steps.withdrawn(changes, touched);
    }
}
