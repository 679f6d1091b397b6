package dev.thalweg.jvm.internal.typescript;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TypeScriptSchema;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The imports, names and declarations of a generated TypeScript module. */
public final class TypeScriptSource {
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_$][A-Za-z0-9_$]*");
    /* What a module can import, which is not known yet when it names a type. */
    private static final Pattern IMPORTABLE = Pattern.compile("Shared(Map|Directory|Cell|Counter|Claims|PnCounter"
            + "|GCounter|GSet|TwoPhaseSet|OrSet|CounterMap|RegisterMap|String|Matrix|Tree)|Consensus(Queue"
            + "|RegisterCollection)|TaskManager|PactMap|Codec|TypeOf|LeafSchema|SchemaFactory|TreeViewConfiguration");
    /* The names are those of the type Format of thalweg/forms. */
    private static final Map<Class<?>, String> FORMATS = Map.ofEntries(Map.entry(BigDecimal.class, "decimal"),
            Map.entry(LocalDate.class, "date"), Map.entry(LocalTime.class, "time"),
            Map.entry(LocalDateTime.class, "datetime"), Map.entry(YearMonth.class, "month"),
            Map.entry(Instant.class, "instant"), Map.entry(OffsetDateTime.class, "instant"),
            Map.entry(ZonedDateTime.class, "instant"));
    private static final Set<Class<?>> INTEGERS = Set.of(Byte.class, Short.class, Integer.class, Long.class,
            BigInteger.class, Year.class);

    private final boolean formats;
    private final boolean typed;
    private final boolean exports;
    private final Set<String> imports = new TreeSet<>();
    private final Set<String> names = new HashSet<>();
    private final Map<Class<?>, String> unions = new HashMap<>();
    private final List<String> declarations = new ArrayList<>();

    /**
     * @param formats see {@link TypeScriptSchema#withFormats}
     * @param typed   false for JavaScript
     * @param exports false for the body of a {@link #function}
     */
    public TypeScriptSource(boolean formats, boolean typed, boolean exports) {
        this.exports = exports;
        this.formats = formats;
        this.typed = typed;
    }

    /** Returns code that only TypeScript has, or nothing for JavaScript. */
    String ifTyped(String code) {
        return typed ? code : "";
    }

    /** Returns the beginning of a declaration that a module exports. */
    public String exported(String keyword) {
        return (exports ? "export " : "") + keyword + " ";
    }

    /** Imports a value, and returns its name. */
    public String imported(String name) {
        imports.add(name);
        return name;
    }

    /** Imports a type unless the module is JavaScript, and returns its name. */
    String importedType(String name) {
        if (typed) {
            imports.add("type " + name);
        }
        return name;
    }

    /** Returns an unused name for a type. It begins with a capital letter, so it is no keyword. */
    String typeName(String wanted) {
        String letters = wanted.replaceAll("[^\\p{L}\\p{Nd}_]", "");
        String base = letters.isEmpty() || !Character.isLetter(letters.charAt(0)) ? "Type" + letters
                : Character.toUpperCase(letters.charAt(0)) + letters.substring(1);
        String name = base;
        for (int number = 2; IMPORTABLE.matcher(name).matches() || !names.add(name); number++) {
            name = base + number;
        }
        return name;
    }

    /** Declares the union for an enum or a sealed interface unless it exists, and returns its name. */
    String union(Class<?> type, List<String> members) {
        return unions.computeIfAbsent(type, absent -> {
            String name = typeName(type.getSimpleName());
            String union = members.isEmpty() ? "never" : String.join(" | ", members);
            String values = "[" + String.join(", ", members) + "]" + ifTyped(" as const");
            String code = ifTyped("export type " + name + " = " + union + ";\n")
                    + (formats && type.isEnum() ? exported("const") + name + " = " + values + ";" : "");
            if (!code.isEmpty()) {
                declare(code.strip());
            }
            return name;
        });
    }

    /**
     * Returns the expression for the member {@code formats} of a record, or null if it has none.
     *
     * @param fields the classes of values by property. The unions of their enums are declared already
     */
    @Nullable
    String formats(Map<String, Class<?>> fields) {
        List<String> members = new ArrayList<>();
        fields.forEach((property, type) -> {
            String format = format(type);
            String value = format != null ? quoted(format) : type.isEnum() ? unions.get(type) : null;
            if (value != null) {
                members.add(property(property) + ": " + value);
            }
        });
        return formats && !members.isEmpty() ? block(members) + ifTyped(" as const") : null;
    }

    /** Returns the format of a class that is no enum, or null if it has none. */
    static @Nullable String format(Class<?> type) {
        return INTEGERS.contains(MethodType.methodType(type).wrap().returnType()) ? "integer" : FORMATS.get(type);
    }

    /** Returns the literals of an enum's constants, as they are stored. */
    static List<String> literals(Class<?> type, Function<Object, JsonValue> stored) {
        return List.<Object>of((Object[]) type.getEnumConstants()).stream().map(stored).map(JsonValue::toJson).toList();
    }

    public void declare(String declaration) {
        declarations.add(declaration);
    }

    static String quoted(String text) {
        return JsonValue.of(text).toJson();
    }

    /** Returns a name as the key of an object literal. */
    public static String property(String name) {
        // Unless it is computed, this key sets the prototype.
        return name.equals("__proto__") ? "[\"__proto__\"]" : IDENTIFIER.matcher(name).matches() ? name : quoted(name);
    }

    /** Returns an object literal with one member on each line, so that changes are easy to review. */
    public static String block(List<String> members) {
        return members.isEmpty() ? "{}"
                : members.stream().map(member -> "    " + member + ",\n").collect(Collectors.joining("", "{\n", "}"));
    }

    /** Returns a function whose argument has the imports. */
    public String function(String result) {
        return "({ " + String.join(", ", imports) + " }) => {\n" + String.join("\n", declarations) + "\nreturn "
                + result
                + ";\n}";
    }

    public String text(String module) {
        return "// Generated from a DocumentType by dev.thalweg.jvm.TypeScriptSchema. Do not edit.\nimport "
                + block(List.copyOf(imports)) + " from " + quoted(module) + ";\n\n" + String.join("\n\n", declarations)
                + "\n";
    }
}
