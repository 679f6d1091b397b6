package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.ReturnClaims;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.jvm.EditOutcome;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.internal.client.AbstractShared.PendingAnswer;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the calls of {@link SharedDocument#submit} in a service document to their outcomes, also into a new container. */
/*
 * An acknowledgement does not prove that an edit is saved. If its place was deleted, the container says so only when the
 * batches that were pending together with it are decided, because another user can undo the deletion. So a call waits in
 * `sent` for its own batch, and then in `acknowledged` for those. It stays there after an early answer, because the container
 * reports a rejected edit twice: at once, and as returned work.
 *
 * Callers get their answers in a task of its own, in which they can edit again.
 */
final class SubmittedEdits implements ReturnClaims {
    private static final int GONE = 410;

    private static final class Call {
        final PendingAnswer<EditOutcome> answer;
        /* The ids of its operations, or their paths if they create something. */
        final Set<String> keys = new HashSet<>();
        final Set<String> paths = new HashSet<>();
        final Map<String, UnsentEdit> returned = new LinkedHashMap<>();
        /* The number of the batch for which it waits. */
        int batch;
        /* Whether its caller learns that it is not saved. */
        boolean reported;
        @Nullable
        Failure failure;

        Call(PendingAnswer<EditOutcome> answer) {
            this.answer = answer;
        }
    }

    private final ArrayDeque<Call> sent = new ArrayDeque<>();
    private final ArrayDeque<Call> acknowledged = new ArrayDeque<>();
    private final Map<String, Call> byKey = new HashMap<>();
    /* By path, the calls with an acknowledged edit of a channel. */
    private final Map<String, Set<Call>> stored = new HashMap<>();
    private final ArrayDeque<Call> due = new ArrayDeque<>();
    private ContainerRuntime container;
    private boolean scheduled;

    SubmittedEdits(Container first) {
        container = ContainerRuntime.of(first);
    }

    /** Called with the first container, and with each that replaces it. */
    void follow(Container next) {
        container = ContainerRuntime.of(next);
        var returns = container.returns;
        returns.claims = this;
        // A container that a store has rebuilt can have returned work already.
        if (container.returned != null) {
            container.returned.states().stream().filter(state -> !state.unsent && !returns.isOpen(state))
                    .forEach(state -> claim(state.edits));
        }
        while (!acknowledged.isEmpty()) {
            sent.addFirst(acknowledged.removeLast());
        }
        sent.forEach(call -> call.batch = container.submissions.latest());
        Subscription _ = next.subscribe(this::on);
        schedule();
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.ChannelQuarantined channel) {
            String path = "/" + channel.dataStoreId() + "/" + channel.channelId();
            sent.stream().filter(call -> call.paths.contains(path)).forEach(call -> fail(call,
                    Failure.permanent(GONE,
                            "the edit cannot be sent: " + path + " is quarantined: " + channel.reason())));
        }
        schedule();
    }

    /** Makes edits as one transaction whose removals are checked in any case, and reports their outcome later. */
    void submit(Runnable edits, PendingAnswer<EditOutcome> answer) {
        Submissions submissions = container.submissions;
        Call call = new Call(answer);
        container.runTransaction(() -> {
            List<PendingOp> operations = container.late.checked(() -> submissions.submittedBy(edits));
            operations.stream().filter(operation -> !operation.automatic()).forEach(operation -> {
                call.keys.add(operation instanceof PendingOp.Edit edit ? edit.marks().id : operation.path());
                call.paths.add(operation.path());
            });
            // The end of the transaction can already process messages.
            call.batch = call.keys.isEmpty() ? 0 : submissions.latest();
            call.keys.forEach(key -> byKey.put(key, call));
            (call.keys.isEmpty() ? due : sent).add(call);
        });
        schedule();
    }

    @Override
    public List<UnsentEdit> claim(List<UnsentEdit> edits) {
        List<UnsentEdit> others = new ArrayList<>();
        for (UnsentEdit edit : edits) {
            Call call = byKey.get(key(edit));
            if (call != null && report(call)) {
                call.returned.putIfAbsent(key(edit), edit);
            } else {
                others.add(edit);
            }
        }
        return others;
    }

    /* The container does not report a transaction whose constraint is violated, because its author has asked for that. */
    @Override
    public void acknowledging(PendingOp.Edit edit) {
        Call call = byKey.get(edit.marks().id);
        if (call == null || edit.owner().quarantine() != null) {
            return;
        }
        stored.computeIfAbsent(edit.path(), _ -> new LinkedHashSet<>()).add(call);
        DeletingKernel kernel = ChannelDriver.deleting(edit.owner().object());
        if (kernel != null && kernel.isPrevented(edit.operation())) {
            claim(List.of(UnsentEdits.of(edit, ReturnReasons.PLACE_DELETED)));
        }
    }

    @Override
    public void unplaced(UnsentEdit edit) {
        Set<Call> calls = stored.remove(edit.path());
        for (Call call : calls == null ? Set.<Call>of() : calls) {
            if (report(call)) {
                call.returned.putIfAbsent(key(edit), edit);
            }
        }
    }

    @Override
    public void unsent(List<UnsentEdit> edits) {
        for (UnsentEdit edit : edits) {
            Call call = byKey.get(key(edit));
            // Only a late edit and one without a place have a code.
            if (edit.code() != null) {
                claim(List.of(edit));
            } else if (call != null) {
                fail(call, Failure.permanent(GONE, "the edit cannot be sent: " + edit.reason()));
            }
        }
    }

    /** Tells all callers whose edits are pending that these cannot be sent. */
    void failPending(Failure failure) {
        advance();
        sent.forEach(call -> fail(call, failure));
    }

    /** Returns whether the caller who has made an edit learns that it is not saved. */
    boolean isReported(UnsentEdit edit) {
        Call call = byKey.get(key(edit));
        return call != null && call.reported;
    }

    /** Answers all calls whose outcome is known. */
    void settle() {
        advance();
        for (Call call = due.poll(); call != null; call = due.poll()) {
            if (call.failure != null) {
                call.answer.failed(call.failure);
            } else {
                call.answer.succeeded(outcome(List.copyOf(call.returned.values())));
            }
        }
    }

    private void advance() {
        Submissions submissions = container.submissions;
        if (submissions.count() == 0) {
            // The event Saved, after which a document is closed, precedes that.
            container.returns.end();
        }
        while (!sent.isEmpty() && isDecided(sent.getFirst().batch)) {
            Call call = sent.removeFirst();
            call.batch = container.returns.mayReturnAcknowledged() ? submissions.latest() : call.batch;
            acknowledged.add(call);
        }
        while (!acknowledged.isEmpty() && isDecided(acknowledged.getFirst().batch)) {
            Call call = acknowledged.removeFirst();
            call.keys.forEach(byKey::remove);
            call.paths.forEach(path -> stored.computeIfPresent(path,
                    (_, calls) -> calls.remove(call) && calls.isEmpty() ? null : calls));
            due.add(call);
        }
    }

    private boolean isDecided(int batch) {
        Submissions submissions = container.submissions;
        PendingBatch oldest = container.pending.batches.peekFirst();
        // The count also has the operations that a new container is sending.
        return submissions.count() == 0 || submissions.count() == container.pending.count()
                && container.pending.cancelled.isEmpty() && oldest != null && oldest.number > batch;
    }

    private void fail(Call call, Failure failure) {
        if (!call.reported && report(call)) {
            call.failure = failure;
        }
    }

    /* Returns false if the caller has stopped waiting, so that the document must report the edit like any other. */
    private boolean report(Call call) {
        if (!call.reported && call.answer.awaited()) {
            call.reported = true;
            due.add(call);
            schedule();
        }
        return call.reported;
    }

    private void schedule() {
        if (!scheduled && !(sent.isEmpty() && acknowledged.isEmpty() && due.isEmpty())) {
            scheduled = true;
            container.services.timers().schedule(0, () -> {
                scheduled = false;
                settle();
            });
        }
    }

    private static EditOutcome outcome(List<UnsentEdit> returned) {
        if (returned.isEmpty()) {
            return new EditOutcome.Saved();
        }
        UnsentEdit cause = returned.stream().filter(edit -> !edit.reason().equals(ReturnReasons.DEPENDENT.reason()))
                .findFirst().orElse(returned.getFirst());
        return new EditOutcome.Returned(cause.reason(), cause.code(), returned);
    }

    private static String key(UnsentEdit edit) {
        return edit.id().isEmpty() ? edit.path() : edit.id();
    }
}
