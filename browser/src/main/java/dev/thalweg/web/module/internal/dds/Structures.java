package dev.thalweg.web.module.internal.dds;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.AppModule;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.OmittedFrom;
import dev.thalweg.web.module.internal.js.Js;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * The data structures of a module. {@link AppModule} and {@code FullModule} register the large ones.
 */
public final class Structures {
    private static final Map<String, Descriptor<?>> BY_URL = new LinkedHashMap<>();

    static {
        register(SharedMap.TYPE, JsMap::new, UndoRedoStackManager::track);
        registerSmall();
    }

    @OmittedFrom(AppModule.class)
    private static void registerSmall() {
        register(SharedDirectory.TYPE, JsSharedDirectory::new, UndoRedoStackManager::track);
        register(SharedCell.TYPE, JsCell::new, UndoRedoStackManager::track);
        register(SharedCounter.TYPE, JsCounter::new, UndoRedoStackManager::track);
        register(ConsensusRegisterCollection.TYPE, JsRegisters::new, null);
        register(ConsensusQueue.TYPE, JsQueue::new, null);
        register(TaskManager.TYPE, JsTasks::new, null);
        register(PactMap.TYPE, JsPacts::new, null);
        register(SharedClaims.TYPE, JsClaims::new, null);
        register(SharedPnCounter.TYPE, JsPnCounter::new, null);
        register(SharedGCounter.TYPE, JsGCounter::new, null);
        register(SharedGSet.TYPE, JsGSet::new, null);
        register(SharedTwoPhaseSet.TYPE, JsTwoPhaseSet::new, null);
        register(SharedOrSet.TYPE, JsOrSet::new, null);
        register(SharedOrMap.TALLY, JsCounterMap::new, UndoRedoStackManager::track);
        register(SharedOrMap.REGISTER, JsRegisterMap::new, UndoRedoStackManager::track);
    }

    private Structures() {}

    /** What a module needs to know about a data structure. The functions accept the objects of {@code type}. */
    private record Descriptor<C extends SharedObject<?, ?>>(ChannelType<C> type,
            BiFunction<JsContainer, C, JsChannel<?>> wrapper,
            @Nullable BiFunction<UndoRedoStackManager, C, Subscription> undo) {}

    /**
     * Adds a data structure, or replaces the one with the same URL, for the documents that are opened from now on.
     *
     * @param wrapper creates its JavaScript object
     * @param undo    starts to record its edits; null if they cannot be undone
     */
    public static <C extends SharedObject<?, ?>> void register(ChannelType<C> type,
            BiFunction<JsContainer, C, JsChannel<?>> wrapper,
            @Nullable BiFunction<UndoRedoStackManager, C, Subscription> undo) {
        BY_URL.put(type.attributes().type(), new Descriptor<>(type, wrapper, undo));
    }

    /** Returns the registry of their types. */
    public static ChannelTypes types() {
        ChannelType<?>[] types = new ChannelType<?>[BY_URL.size()];
        int count = 0;
        for (Descriptor<?> descriptor : BY_URL.values()) {
            types[count++] = descriptor.type();
        }
        return ChannelTypes.of(types);
    }

    /** Returns the type that a JavaScript class such as {@code SharedMap} represents. */
    public static ChannelType<?> find(JSObject structure) {
        return descriptor(url(structure)).type();
    }

    private static Descriptor<?> descriptor(String url) {
        Descriptor<?> descriptor = BY_URL.get(url);
        if (descriptor == null) {
            throw new IllegalArgumentException(
                    "a structure must be one of this module's classes, for example SharedMap, was " + url
                            + "; import the client and the schema from the same module. thalweg/full has all structures");
        }
        return descriptor;
    }

    /* The URL of an object's type determines its class. */
    @SuppressWarnings("unchecked")
    private static Descriptor<SharedObject<?, ?>> descriptor(SharedObject<?, ?> object) {
        return (Descriptor<SharedObject<?, ?>>) descriptor(object.type().attributes().type());
    }

    /** A schema: all data structures, and by key those with typed values. */
    public record Schema(ContainerSchema structures, Map<String, JsTypedStructure> typed) {}

    /** The schema of programs that declare none. */
    public static final Schema ROOT = new Schema(ContainerSchema.builder().object("root", SharedMap.TYPE).build(),
            Map.of());

    /** Converts a schema such as {@code { initialObjects: { key: SharedMap } }}. */
    public static Schema schema(JSObject schema) {
        JSObject objects = Js.member(schema, "initialObjects");
        if (Js.missing(objects)) {
            throw new IllegalArgumentException("a schema must have initialObjects");
        }
        ContainerSchema.Builder builder = ContainerSchema.builder();
        Map<String, JsTypedStructure> typed = new HashMap<>();
        for (String key : Js.names(objects)) {
            if (Js.javaMember(objects, key) instanceof JsTypedStructure structure) {
                typed.put(key, structure);
                builder.object(key, structure.type());
            } else {
                builder.object(key, find(Js.member(objects, key)));
            }
        }
        JSObject release = Js.member(schema, "release");
        return new Schema(builder.build().release(Js.missing(release) ? 0 : Js.integer(release, "release")), typed);
    }

    /** Creates the JavaScript object of a data structure. */
    public static JsChannel<?> wrap(JsContainer container, SharedObject<?, ?> object) {
        return descriptor(object).wrapper().apply(container, object);
    }

    /** Starts to record the edits of a data structure, or returns null if they cannot be undone. */
    public static @Nullable Subscription track(UndoRedoStackManager manager, SharedObject<?, ?> object) {
        BiFunction<UndoRedoStackManager, SharedObject<?, ?>, Subscription> undo = descriptor(object).undo();
        return undo == null ? null : undo.apply(manager, object);
    }

    @JSBody(params = "structure", script = """
            return typeof structure === 'function' && typeof structure.type === 'function'
                ? String(structure.type()) : String(structure);""")
    private static native String url(JSObject structure);

    /* Returns the path of a valid handle without converting it to JSON, or null. */
    @JSBody(params = "value", script = """
            return value && value.type === '__fluid_handle__' && typeof value.url === 'string' && value.url.length > 1
                && value.url[0] === '/' ? value.url : null;""")
    private static native @Nullable String path(JSObject value);

    /** Converts an argument that must be a handle. */
    public static Handle handle(JSObject value) {
        String path = path(value);
        Handle handle = path != null ? new Handle(path) : Handle.read(Js.value(value, "handle"));
        if (handle == null) {
            throw new IllegalArgumentException("handle must be a handle, was " + Js.value(value, "handle").toJson());
        }
        return handle;
    }
}
