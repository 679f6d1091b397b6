package dev.thalweg.replication.eventsourcing;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.eventsourcing.internal.CheckedEntities;
import dev.thalweg.replication.eventsourcing.internal.RestartCheck;
import dev.thalweg.replication.internal.PeriodicTask;
import dev.thalweg.replication.internal.ShortWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs an entity that belongs to no kind: it joins, checks its replica id and compares its events by itself. */
final class SingleEntity<C, E, S> implements ReplicatedEntity.Host {
    private final ReplicatedEntity.Parameters with;
    private final CheckedEntities checked;
    private final WriteQueue<JsonObject> writes = new WriteQueue<>(this::write);
    private final ReplicatedEntity<C, E, S> entity;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private String replica;
    private RestartCheck restart;

    SingleEntity(EventSourced<C, E, S> behaviour, ReplicatedEntity.Parameters with, CheckedEntities checked) {
        this.with = with;
        this.checked = checked;
        entity = new ReplicatedEntity<>(behaviour, with, this);
        replica = with.messenger().self() + "#" + with.ids().uuid();
        restart = new RestartCheck(replica);
    }

    void open(Outcome<ReplicatedEntity<C, E, S>> outcome) {
        entity.journal.load(null, Outcome.then(outcome, loaded -> {
            RestartCheck earlier = checked.take(with.id(), entity.seen());
            subscriptions.add(with.messenger().listen(entity.exchange::received));
            if (entity.journal.version() == 0) {
                restart.chooseNewId();
                entity.exchange.join(Outcome.then(outcome, joined -> ready(outcome)));
                return;
            }
            replica = Objects.requireNonNullElse(entity.journal.storedReplica(), replica);
            restart = earlier == null ? restart : earlier;
            entity.exchange.check(restart);
            entity.hold(earlier == null);
            ShortWait.until(with.timers(), () -> entity.exchange.hasCaughtUp(restart), () -> entity.hold(false));
            ready(outcome);
        }));
    }

    private void ready(Outcome<ReplicatedEntity<C, E, S>> outcome) {
        subscriptions.add(
                PeriodicTask.start(with.timers(), with.ids(), with.options().gossipMillis(), entity.exchange::gossip));
        outcome.succeeded(entity);
    }

    @Override
    public void append(int first, List<JsonObject> records, Outcome<@Nullable Void> done) {
        writes.add(records, done);
    }

    private void write(List<JsonObject> records, Outcome<@Nullable Void> done) {
        with.journal().append(entity.journal.name(), Journal.ANY, records.stream().map(CompactJson::encode).toList(),
                Outcome.then(done, extent -> done.succeeded(null)));
    }

    @Override
    public String replica() {
        return replica;
    }

    /* Only the first event decides, so that a node that answers after the wait still saves a new id. */
    @Override
    public String replicaForEvents() {
        replica = restart.choose(replica, entity.exchange.others(), entity.seen());
        return replica;
    }

    @Override
    public void flush(Outcome<@Nullable Void> outcome) {
        ShortWait.until(with.timers(), entity.exchange::haveOthersAllEvents, () -> outcome.succeeded(null));
    }

    @Override
    public void closed(Failure reason, boolean clean) {
        subscriptions.forEach(Subscription::cancel);
        // The event of a running command may reach the journal after the next opening has read that.
        if (clean) {
            checked.keep(with.id(), restart, entity.journal.durable(), entity.seen());
        }
        writes.close(reason);
    }
}
