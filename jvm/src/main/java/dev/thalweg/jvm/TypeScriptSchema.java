package dev.thalweg.jvm;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.PageSchemas;
import dev.thalweg.jvm.internal.SchemaFunction;
import dev.thalweg.jvm.internal.typescript.SchemaDescription;
import dev.thalweg.jvm.internal.typescript.TypeScriptCodecs;
import dev.thalweg.jvm.internal.typescript.TypeScriptSource;
import dev.thalweg.jvm.internal.typescript.TypeScriptTrees;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.schema.internal.Declarations;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the TypeScript module with the schema of a {@link DocumentType}, so that pages and the backend share one
 * declaration. The module exports {@code schema}, a class for each type of tree nodes, a union for each enum and sealed
 * interface, and {@code configurations} with the view configuration of each tree.
 *
 * <p>A build runs {@link #main}, and a test can call {@link #check}:
 *
 * <pre>{@code
 * TypeScriptSchema.of(Board.TYPE).check(Path.of("page/schema.ts"));
 * }</pre>
 *
 * <p>Named lists and maps of a tree have classes, too. A typed map, directory or cell with {@link RecordCodecs} gets a
 * {@code Codec} and a type for each record. {@code Codecs.STRING}, {@code NUMBER} and {@code BOOL} become the same
 * codecs. Other codecs become {@code Codec.json()}, and so do handles, nullable elements, and a record within itself.
 *
 * <p>All modules export the name {@code schema}, so a page that imports two must rename one.
 */
public final class TypeScriptSchema extends PageSchemas.Owner {
    private static final String USAGE = "the arguments must be CLASS.FIELD FILE [MODULE] [--formats], such as "
            + "org.example.Board.TYPE page/schema.ts";
    private static final List<String> APP_STRUCTURES = List.of("SharedMap", "SharedString", "SharedTree");

    private final List<Declarations.Part> parts;
    private final int release;
    private final String module;
    private final boolean formats;
    private final boolean typed;

    private TypeScriptSchema(List<Declarations.Part> parts, int release, String module, boolean formats,
            boolean typed) {
        this.release = release;
        this.parts = parts;
        this.module = module;
        this.formats = formats;
        this.typed = typed;
    }

    /**
     * Returns the generator for a type. Its module imports {@code thalweg/full}.
     *
     * @throws IllegalArgumentException if the type was made of a {@code ContainerSchema}
     */
    public static TypeScriptSchema of(DocumentType<?> type) {
        List<Declarations.Part> parts = Declarations.get().parts(type);
        if (parts == null) {
            throw new IllegalArgumentException("the type has only a ContainerSchema: declare its parts with "
                    + "DocumentType.of(parts -> ...)");
        }
        return new TypeScriptSchema(parts, type.schema().release(), "thalweg/full", false, true);
    }

    /** Returns a copy that imports another module: that of the page's client, such as {@code thalweg/app}. */
    public TypeScriptSchema importing(String module) {
        return new TypeScriptSchema(parts, release, module, formats, typed);
    }

    /**
     * Returns a copy whose module also tells at run time what strings and numbers stand for. It exports an array with the
     * values of each enum. Each class and codec of a record has the member {@code formats}, which marks its enums, dates,
     * decimals and integers, and which {@code thalweg/forms} uses. The stored schemas stay the same.
     *
     * <p>A component, or a list of such components, has one of these formats:
     *
     * <ul>
     * <li>the array of its values for an enum
     * <li>{@code decimal} for {@code BigDecimal}
     * <li>{@code integer} for {@code int}, {@code long}, {@code short}, {@code byte}, {@code BigInteger} and
     * {@code Year}
     * <li>{@code date} for {@code LocalDate}, {@code time} for {@code LocalTime}, {@code datetime} for
     * {@code LocalDateTime}, and {@code month} for {@code YearMonth}
     * <li>{@code instant} for {@code Instant}, {@code OffsetDateTime} and {@code ZonedDateTime}
     * </ul>
     */
    public TypeScriptSchema withFormats() {
        return new TypeScriptSchema(parts, release, module, true, typed);
    }

    /**
     * Returns a copy whose module is JavaScript, which browsers load without a compiler. A backend can respond with its
     * {@link #text}.
     */
    public TypeScriptSchema asJavaScript() {
        return new TypeScriptSchema(parts, release, module, formats, false);
    }

    /**
     * Returns the source of the module, which depends only on the type.
     *
     * @throws IllegalArgumentException if a part is a data structure that JavaScript or {@code thalweg/app}, if that is
     *                                  imported, does not have
     */
    public String text() {
        TypeScriptSource source = new TypeScriptSource(formats, typed, true);
        declare(source);
        return source.text(module);
    }

    @Override
    protected SchemaFunction asFunction() {
        TypeScriptSource source = new TypeScriptSource(formats, false, false);
        declare(source);
        boolean hasTrees = parts.stream().anyMatch(part -> part.root() != null);
        return new SchemaFunction(source.function(hasTrees ? "{ schema, configurations }" : "{ schema }"),
                !parts.stream().map(TypeScriptSchema::className).allMatch(APP_STRUCTURES::contains));
    }

    @Override
    protected JsonObject asJson() {
        return SchemaDescription.of(parts, release, TypeScriptSchema::className);
    }

    private void declare(TypeScriptSource source) {
        TypeScriptCodecs codecs = new TypeScriptCodecs(source);
        TypeScriptTrees trees = new TypeScriptTrees(source);
        List<String> objects = new ArrayList<>();
        List<String> configurations = new ArrayList<>();
        for (Declarations.Part part : parts) {
            String key = TypeScriptSource.property(part.key());
            String name = className(part);
            if (module.equals("thalweg/app") && !APP_STRUCTURES.contains(name)) {
                throw new IllegalArgumentException("the part \"" + part.key() + "\" is a " + name
                        + ", which thalweg/app does not have: import thalweg/full here and in the page");
            }
            String structure = source.imported(name);
            objects.add(key + ": "
                    + (part.codec() == null ? structure : codecs.of(part.codec()) + ".in(" + structure + ")"));
            if (part.root() != null) {
                configurations.add(key + ": new " + source.imported("TreeViewConfiguration") + "({ schema: "
                        + trees.root(part.root())
                        + (part.initial() == null ? "" : ", initial: " + trees.value(part.root(), part.initial()))
                        + " })");
            }
        }
        source.declare(source.exported("const") + "schema = { " + (release == 0 ? "" : "release: " + release + ", ")
                + "initialObjects: " + TypeScriptSource.block(objects) + " };");
        if (!configurations.isEmpty()) {
            source.declare(
                    source.exported("const") + "configurations = " + TypeScriptSource.block(configurations) + ";");
        }
    }

    private static String className(Declarations.Part part) {
        ChannelType<?> type = part.type();
        String name = type.attributes().type();
        if (DataTypes.all().stream().noneMatch(known -> known.attributes().type().equals(name))) {
            throw new IllegalArgumentException("the part \"" + part.key() + "\" is of type " + name
                    + ", which JavaScript does not have");
        }
        // Except for these, the classes have the same names in both languages.
        return type.equals(SharedOrMap.TALLY) ? "SharedCounterMap"
                : type.equals(SharedOrMap.REGISTER) ? "SharedRegisterMap"
                        : type.create(part.key(), "declared").getClass().getSimpleName();
    }

    /** Writes the module and creates its folder. A file that is current is not touched, so no watcher rebuilds it. */
    public void write(Path file) throws IOException {
        String text = text();
        if (!Files.exists(file) || !read(file).equals(text)) {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(file, text);
        }
    }

    /**
     * Checks that a file has the current module.
     *
     * @throws AssertionError if it is missing or differs; the message has the first line that does
     */
    public void check(Path file) throws IOException {
        if (!Files.exists(file)) {
            throw new AssertionError(file + " is missing: generate it with TypeScriptSchema");
        }
        List<String> found = read(file).lines().toList();
        List<String> expected = text().lines().toList();
        for (int i = 0; i < Math.max(found.size(), expected.size()); i++) {
            if (!line(found, i).equals(line(expected, i))) {
                throw new AssertionError(file + " is outdated: generate it again. Line " + (i + 1) + " is "
                        + line(found, i) + " instead of " + line(expected, i));
            }
        }
    }

    private static String line(List<String> lines, int index) {
        return index < lines.size() ? "'" + lines.get(index) + "'" : "the end";
    }

    /* Git can change the line breaks of a checkout. */
    private static String read(Path file) throws IOException {
        return Files.readString(file).replace("\r\n", "\n");
    }

    /**
     * Writes the module of a type that a static field holds. The field can be private.
     *
     * @param arguments the class and the field, such as {@code org.example.Board.TYPE}; the file; and optionally the
     *                  {@linkplain #importing module to import}, and {@code --formats} for {@link #withFormats}. A
     *                  file whose name ends with {@code .js} or {@code .mjs} gets {@linkplain #asJavaScript JavaScript}
     * @throws IllegalArgumentException if there is no such field
     */
    public static void main(String... arguments) throws IOException {
        List<String> values = new ArrayList<>(List.of(arguments));
        boolean formats = values.remove("--formats");
        if (values.size() < 2 || values.size() > 3 || values.get(0).indexOf('.') < 0
                || values.stream().anyMatch(value -> value.startsWith("--"))) {
            throw new IllegalArgumentException(USAGE + ", but were " + List.of(arguments));
        }
        TypeScriptSchema schema = of(constant(values.get(0)));
        schema = formats ? schema.withFormats() : schema;
        schema = values.get(1).endsWith(".js") || values.get(1).endsWith(".mjs") ? schema.asJavaScript() : schema;
        (values.size() == 3 ? schema.importing(values.get(2)) : schema).write(Path.of(values.get(1)));
    }

    private static DocumentType<?> constant(String name) {
        int dot = name.lastIndexOf('.');
        try {
            Field field = Class.forName(name.substring(0, dot), true, Thread.currentThread().getContextClassLoader())
                    .getDeclaredField(name.substring(dot + 1));
            if (Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()
                    && field.get(null) instanceof DocumentType<?> type) {
                return type;
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("there is no field " + name + "; a nested class is named Outer$Inner",
                    e);
        }
        throw new IllegalArgumentException(name + " must be a static field with a DocumentType");
    }
}
