package dev.thalweg.schema;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.TypeCheck;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The initial objects of a document, as a type of the application:
 *
 * <pre>{@code
 * record Poll(TypedMap<String> names, SharedCounter votes) {
 *     static final DocumentType<Poll> TYPE = DocumentType.of(parts -> new Poll(
 *             parts.map("names", Codecs.STRING), parts.object("votes", SharedCounter.TYPE)));
 * }
 * }</pre>
 *
 * <p>Opening a document {@linkplain ContainerSchema adds the parts that it lacks}, so a later release can declare more.
 *
 * @param <T> what the application uses
 */
public final class DocumentType<T> {
    static {
        Declarations.install(new Declarations() {
            @Override
            public @Nullable List<Part> parts(DocumentType<?> type) {
                return type.declared;
            }

            @Override
            public <T> TypeCheck<T> check(DocumentType<T> type) {
                return new PartTypes<>(type.declared == null ? List.of() : type.declared,
                        container -> type.view.apply(new Parts(container, true)));
            }

            @Override
            public <T> DocumentType<T> forAnyDocument(DocumentType<T> type) {
                return new DocumentType<>(type.schema.forAnyDocument(), type.declared, type.comments, type.view,
                        type.undoAll);
            }

            @Override
            public void declareComments(Parts parts, String key) {
                parts.comments.add(key);
            }

            @Override
            public List<String> comments(DocumentType<?> type) {
                return type.comments;
            }

            @Override
            public Composition composition(TreeType<?> type) {
                return new Composition(type.valueClass, type.names, type.parts(), type instanceof UnionTreeType);
            }

            @Override
            public Class<?> values(TreeType<?> type) {
                return type.valueClass;
            }

            @Override
            public @Nullable String identifier(TreeType<?> type) {
                return type.identifier();
            }

            @Override
            public @Nullable TreeType<?> variant(TreeType<?> type, TreeNode node) {
                return type.variant(node);
            }

            @Override
            public String key(TreeType<?> type, String name) {
                return type.key(name);
            }

            @Override
            public @Nullable TreeType<?> child(TreeType<?> type, @Nullable String key) {
                return type.child(key);
            }
        });
    }

    private final ContainerSchema schema;
    private final @Nullable List<Declarations.Part> declared;
    private final List<String> comments;
    private final Function<Parts, T> view;
    private final boolean undoAll;

    private DocumentType(ContainerSchema schema, @Nullable List<Declarations.Part> declared, List<String> comments,
            Function<Parts, T> view, boolean undoAll) {
        this.schema = schema;
        this.declared = declared;
        this.comments = comments;
        this.view = view;
        this.undoAll = undoAll;
    }

    /**
     * Returns the type whose objects a function finds.
     *
     * @param parts called once now, on empty objects, to learn the schema, and once for each document that is opened. It must
     *              ask for the same parts each time and not edit them
     * @throws IllegalArgumentException if it asks for two parts with one key
     */
    public static <T> DocumentType<T> of(Function<Parts, T> parts) {
        Parts empty = new Parts(null, false);
        T _ = parts.apply(empty);
        ContainerSchema.Builder schema = ContainerSchema.builder();
        empty.declared.forEach(part -> schema.object(part.key(), part.type()));
        return new DocumentType<>(schema.build(), List.copyOf(empty.declared), List.copyOf(empty.comments), parts,
                false);
    }

    /** Returns the type of documents that the application uses as containers. */
    public static DocumentType<Container> of(ContainerSchema schema) {
        return new DocumentType<>(schema, null, List.of(), parts -> Objects.requireNonNull(parts.container), false);
    }

    /**
     * Returns a copy that belongs to a release of the application. Raise the number whenever the type or its rules
     * permit something new. See {@link ContainerSchema#release(int)}.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public DocumentType<T> release(int number) {
        return new DocumentType<>(schema.release(number), declared, comments, view, undoAll);
    }

    /**
     * Returns a copy with which the undo managers of {@linkplain UndoRedoStackManager#trackWithEditors editors} use the
     * steps of the document, so that they also undo other edits.
     */
    public DocumentType<T> undoAll() {
        return new DocumentType<>(schema, declared, comments, view, true);
    }

    /**
     * Starts to record this client's edits of a container. Documents that a client has opened do so themselves.
     *
     * @throws IllegalStateException if another manager records one of the data structures
     */
    public UndoRedoStackManager recordEdits(Container container) {
        UndoRedoStackManager manager = new UndoRedoStackManager(container);
        Subscription _ = container.observeObjects(object -> track(manager, object));
        return manager;
    }

    private void track(UndoRedoStackManager manager, SharedObject<?, ?> object) {
        Subscription _ = switch (object) {
            case SharedMap map -> manager.track(map);
            case SharedDirectory directory -> manager.track(directory);
            case SharedCell cell -> manager.track(cell);
            case SharedString string -> undoAll ? manager.trackWithEditors(string) : manager.track(string);
            case SharedMatrix matrix -> manager.track(matrix);
            case SharedTree tree -> manager.track(tree);
            case SharedCounter counter -> manager.track(counter);
            case SharedOrMap map -> manager.track(map);
            default -> () -> {
            };
        };
    }

    /** Returns the initial objects of a new document. */
    public ContainerSchema schema() {
        return schema;
    }

    /**
     * Returns the objects of a document.
     *
     * @throws IllegalArgumentException if the document lacks one, or has one of another type
     */
    public T in(Container container) {
        return view.apply(new Parts(container, false));
    }

    /** Finds the initial objects of a document by key. */
    public static final class Parts {
        private final List<Declarations.Part> declared = new ArrayList<>();
        private final List<String> comments = new ArrayList<>();
        private final @Nullable Container container;
        /* Whether a part that the container lacks, or has with another type, is replaced by an empty one. */
        private final boolean lenient;

        private Parts(@Nullable Container container, boolean lenient) {
            this.lenient = lenient;
            this.container = container;
        }

        /** Returns an initial object. */
        public <C extends SharedObject<?, ?>> C object(String key, ChannelType<C> type) {
            return find(key, type, null, null, null);
        }

        private <C extends SharedObject<?, ?>> C find(String key, ChannelType<C> type, @Nullable Codec<?> codec,
                @Nullable TreeType<?> root, @Nullable TreeContent initial) {
            if (container != null && (!lenient || PartTypes.has(container, key, type))) {
                return container.object(key, type);
            }
            declared.add(new Declarations.Part(key, type, codec, root, initial));
            return type.create(key, "declared");
        }

        /** Returns access to the data structures that are no initial objects, but are reached through handles. */
        public DocumentObjects objects() {
            return new DocumentObjects(container);
        }

        /** Returns a map whose values have one type. */
        public <V> TypedMap<V> map(String key, Codec<V> codec) {
            return TypedMap.over(find(key, SharedMap.TYPE, codec, null, null), codec);
        }

        /** Returns a directory whose own values have one type. */
        public <V> TypedMap<V> directory(String key, Codec<V> codec) {
            return TypedMap.over(find(key, SharedDirectory.TYPE, codec, null, null), codec);
        }

        /** Returns an OR-map whose registers have one type. */
        public <V> TypedMap<V> registers(String key, Codec<V> codec) {
            return TypedMap.over(find(key, SharedOrMap.REGISTER, codec, null, null), codec);
        }

        /** Returns a tree whose root has a type. */
        public <V> TypedTree<V> tree(String key, TreeType<V> type) {
            return TypedTree.over(find(key, SharedTree.TYPE, null, type, null), type);
        }

        /**
         * Returns a tree that has an initial value. All readers, including rules and pages with the generated schema, see
         * that value until the tree's first edit stores it. See {@link SharedTree#initializeOnWrite}.
         *
         * <p>Until the value is stored, exports and programs without it see no root: {@code root()} throws, and
         * {@code useTree} returns {@code undefined}. If two first writers had different values, the edits of the later
         * one are reported as unsent.
         *
         * @param initial must be the same in all processes, so it cannot contain the present time, for example
         */
        public <V> TypedTree<V> tree(String key, TreeType<V> type, V initial) {
            TreeContent content = type.content(initial);
            SharedTree tree = find(key, SharedTree.TYPE, null, type, content);
            tree.initializeOnWrite(type.schema(), content);
            return TypedTree.over(tree, type);
        }

        /** Returns a cell whose value has one type. */
        public <V> TypedCell<V> cell(String key, Codec<V> codec) {
            return TypedCell.over(find(key, SharedCell.TYPE, codec, null, null), codec);
        }
    }
}
