package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.addList;
import static dev.thalweg.container.RepeatedEditsTest.root;
import static dev.thalweg.container.RepeatedEditsTest.schema;
import static dev.thalweg.container.RepeatedEditsTest.text;
import static dev.thalweg.container.RepeatedEditsTest.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Outcome;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a listener calls between the edits of a turn, the service accepts or rejects them together. */
class ListenerCallsTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("text", SharedString.TYPE).object("tree", SharedTree.TYPE).build();

    private final Rig rig = new Rig(SCHEMA, SharedMap.TYPE, SharedString.TYPE, SharedTree.TYPE);
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, SCHEMA);
    private final Device.Program program = device.open(true);
    private final ContainerRuntime ada = program.opened.get().container();
    private boolean called;

    ListenerCallsTest() {
        tree(ada).initialize(schema(), new TreeContent.Elements("List", List.of()));
        ada.batchOrder().setTypingInterval(100);
        rig.service.advance(1_000);
    }

    private static SharedMap map(Container container) {
        return container.object("map", SharedMap.TYPE);
    }

    private static Named<BiConsumer<Container, Runnable>> listener(String name, BiConsumer<Container, Runnable> add) {
        return Named.of(name, add);
    }

    private static Named<Consumer<StoredContainer>> call(String name, Consumer<StoredContainer> call) {
        return Named.of(name, call);
    }

    static Stream<Arguments> listenersAndCalls() {
        var listeners = List.of(listener("container", (container, task) -> container.subscribe(event -> task.run())),
                listener("map", (container, task) -> map(container).subscribe(event -> task.run())),
                listener("text", (container, task) -> text(container).subscribe(event -> task.run())),
                listener("tree", (container, task) -> tree(container).subscribe(event -> task.run())),
                listener("node", (container, task) -> root(container).onChanged(event -> task.run())),
                listener("undo stack", (container, task) -> {
                    UndoRedoStackManager stack = new UndoRedoStackManager(container);
                    stack.track(map(container));
                    stack.subscribe(event -> task.run());
                }));
        var calls = List.of(call("whenStored", stored -> stored.whenStored(Outcome.ignored())),
                call("flush", stored -> stored.container().flush()),
                call("synced", stored -> stored.container().batchOrder().sendTyping()),
                call("disconnect", stored -> stored.container().disconnect()),
                call("dispose", stored -> stored.container().dispose()),
                call("summarize", stored -> stored.container().summarize(Outcome.ignored())),
                call("propose", stored -> stored.container().propose("key", JsonValue.of(1))),
                call("uploadBlob", stored -> {
                    stored.container().disconnect();
                    stored.container().uploadBlob(new byte[1], Outcome.ignored());
                }),
                call("empty transaction", stored -> stored.container().runTransaction(() -> {})),
                call("transaction", stored -> stored.container()
                        .runTransaction(() -> map(stored.container()).set("derived", JsonValue.of(1)))),
                call("undo", stored -> {
                    UndoRedoStackManager stack = new UndoRedoStackManager(stored.container());
                    stack.track(text(stored.container()));
                    text(stored.container()).insertText(0, "undone");
                    stack.undoOperation();
                }));
        return listeners.stream().flatMap(listener -> calls.stream()
                .flatMap(call -> Stream.of(Arguments.of(listener, call, "allowed"),
                        Arguments.of(listener, call, "forbidden"))));
    }

    private Runnable once(Runnable task) {
        return () -> {
            if (!called) {
                called = true;
                task.run();
            }
        };
    }

    @ParameterizedTest(name = "a listener of the {0} calls {1}, and the last edit is {2}")
    @MethodSource("listenersAndCalls")
    void aTurnIsSavedWholeOrNotAtAll(BiConsumer<Container, Runnable> listen, Consumer<StoredContainer> call,
            String last) {
        listen.accept(ada, once(() -> call.accept(program.opened.get())));

        map(ada).set("first", JsonValue.of(1));
        text(ada).insertText(0, "second");
        addList(root(ada), "third");
        map(ada).set(last, JsonValue.of(4));

        assertThat(called).isTrue();
        rig.service.advance(1_000);
        assertThat(program.events).noneMatch(ContainerEvent.ListenerFailed.class::isInstance);
        program.kill();
        assertThat(device.open(true).container().dirty()).isFalse();
        Container bob = rig.join().container;
        assertThat(List.of(map(bob).has("first"), text(bob).getLength() > 0, root(bob).size() > 0, map(bob).has(last)))
                .containsOnly(last.equals("allowed"));
        assertThat(front.rejections == 0).isEqualTo(last.equals("allowed"));
    }

    @Test
    void aListenerThatWaitsForTheStoreWaitsForTheWholeTurn() {
        ada.disconnect();
        program.store();
        map(ada).subscribe(event -> once(() -> program.opened.get()
                .whenStored(Outcome.then(Outcome.ignored(), stored -> program.kill()))).run());

        map(ada).set("first", JsonValue.of(1));
        map(ada).set("second", JsonValue.of(2));
        rig.service.advance(1_000);

        assertThat(program.killed).isTrue();
        assertThat(map(device.open(false).container()).keys()).containsExactly("first", "second");
    }

    @Test
    void aTransactionThatFailsInAListenerTakesBackOnlyItsOwnEdits() {
        ada.subscribe(event -> once(() -> ada.runTransaction((Runnable) () -> {
            map(ada).set("derived", JsonValue.of(1));
            throw new IllegalStateException("of the listener");
        })).run());

        map(ada).set("first", JsonValue.of(1));
        map(ada).set("second", JsonValue.of(2));
        rig.service.advance(1_000);

        assertThat(map(rig.join().container).keys()).containsExactly("first", "second");
    }
}
