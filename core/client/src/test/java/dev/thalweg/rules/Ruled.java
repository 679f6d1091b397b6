package dev.thalweg.rules;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A document in an in-memory service whose rule records all changes. */
final class Ruled<T> {
    static final String ID = "ruled";

    final LoopbackTimers timers = new LoopbackTimers(0);
    final LoopbackIds ids;
    final LoopbackService service;
    final List<String> reasons = new ArrayList<>();
    Consumer<Edit<T>> rule = edit -> {};
    private final List<String> changes = new ArrayList<>();
    private final DocumentType<T> type;

    Ruled(DocumentType<T> type, int seed) {
        this.type = type;
        ids = new LoopbackIds(seed);
        service = new LoopbackService(timers, ids);
        service.rule(EditRule.of(type, ID::equals, edit -> {
            edit.changes().forEach(change -> changes.add(change + ": " + text(change.before()) + " -> "
                    + text(change.after())));
            rule.accept(edit);
        }));
    }

    /** Creates the document, and throws an {@link IllegalStateException} with the reason if that is refused. */
    Container create(Consumer<T> content) {
        return create(type, content);
    }

    <U> Container create(DocumentType<U> as, Consumer<U> content) {
        Container container = Container.create(services(), as.schema());
        content.accept(as.in(container));
        this.<String>await(outcome -> container.attach(ID, outcome));
        return watched(container);
    }

    Container open() {
        return open(type);
    }

    Container open(DocumentType<?> as) {
        return watched(await(outcome -> Container.load(services(), ID, as.schema(), outcome)));
    }

    /** Makes edits as one batch, and returns the changes that the rule has seen of them. */
    List<String> edit(Container container, Consumer<T> edits) {
        changes.clear();
        container.runTransaction(() -> edits.accept(type.in(container)));
        return seen();
    }

    /** Delivers everything, and returns the changes since the last call. */
    List<String> seen() {
        service.settle();
        List<String> seen = List.copyOf(changes);
        changes.clear();
        return seen;
    }

    private Container watched(Container container) {
        container.subscribe(event -> {
            if (event instanceof ContainerEvent.Nacked nacked && Rejections.reason(nacked.nack()) != null) {
                reasons.add(Rejections.reason(nacked.nack()));
            }
        });
        return container;
    }

    private ContainerServices services() {
        return new ContainerServices(service.link(), timers, ids,
                ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0])), ContainerOptions.DEFAULT,
                ContainerServices.WRITER);
    }

    private <R> R await(Consumer<Outcome<R>> call) {
        List<R> results = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        call.accept(new Outcome<>() {
            @Override
            public void succeeded(R result) {
                results.add(result);
            }

            @Override
            public void failed(Failure failure) {
                failures.add(failure);
            }
        });
        service.settle();
        if (!failures.isEmpty()) {
            throw new IllegalStateException(failures.get(0).code() + " " + failures.get(0).message());
        }
        return results.get(0);
    }

    private static String text(@Nullable JsonValue value) {
        return value == null ? "-" : value.toJson().replace('"', '\'');
    }
}
