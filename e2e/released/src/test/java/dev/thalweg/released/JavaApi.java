package dev.thalweg.released;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * The public API of a class path, as the compiler reads it. Each type is described by lines: what kind it is, what it can
 * be assigned to, and its members.
 *
 * <p>A method starts with {@code open} where a program can override it and with {@code abstract} where it must; in types
 * that a program cannot extend with neither. Names in {@code java.lang} are short.
 *
 * <p>Packages named {@code internal}, their subpackages, and members whose signatures name their types are not API.
 */
final class JavaApi {
    /* What the kind of a type says already. */
    private static final Set<String> IMPLIED = Set.of("java.lang.Object", "java.lang.Enum", "java.lang.Record");
    private static final Pattern INTERNAL = Pattern.compile("\\.internal\\.");

    private final Elements elements;
    private final Types types;

    /** @param classPath directories and jar files */
    JavaApi(Collection<Path> classPath) {
        String path = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        // Reading class files needs no source; some type must be named for the compiler to start.
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, ignored -> {},
                List.of("-proc:none", "--class-path", path), List.of("java.lang.Object"), null);
        elements = task.getElements();
        types = task.getTypes();
    }

    /** The names of all accessible types in a directory or jar file whose package matches. */
    Set<String> typesIn(Path classes, String packages) {
        Set<String> names = new TreeSet<>();
        if (Files.isDirectory(classes)) {
            packagesIn(classes).forEach(name -> addTypes(name, packages, names));
            return names;
        }
        try (FileSystem jar = FileSystems.newFileSystem(classes)) {
            packagesIn(jar.getPath("/")).forEach(name -> addTypes(name, packages, names));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }

    private static Set<String> packagesIn(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".class") && !file.getParent().equals(root))
                    .map(file -> root.relativize(file.getParent()).toString().replace('/', '.').replace('\\', '.'))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void addTypes(String name, String packages, Set<String> names) {
        if (name.matches(packages)) {
            addTypes(elements.getPackageElement(name).getEnclosedElements(), names);
        }
    }

    private static void addTypes(List<? extends Element> enclosed, Set<String> names) {
        for (TypeElement type : ElementFilter.typesIn(enclosed)) {
            if (isAccessible(type)) {
                names.add(type.getQualifiedName().toString());
                addTypes(type.getEnclosedElements(), names);
            }
        }
    }

    /** The lines that describe a type; what it inherits from accessible types is described there. */
    Set<String> describe(String name) {
        return describe(Objects.requireNonNull(elements.getTypeElement(name)), false);
    }

    /** All lines that hold of a type, null when there is no accessible type of that name. */
    @Nullable
    Set<String> offers(String name) {
        TypeElement type = elements.getTypeElement(name);
        if (type == null || !isAccessible(type)) {
            return null;
        }
        Set<String> lines = new LinkedHashSet<>();
        for (String line : describe(type, true)) {
            lines.add(line);
            if (line.matches("open (inner )?(class|interface)\\b.*")) {
                lines.add(line.substring(5));
            } else if (line.startsWith("open ")) {
                lines.add(line.substring(5));
                lines.add("abstract " + line.substring(5));
            }
        }
        return lines;
    }

    private Set<String> describe(TypeElement type, boolean inherited) {
        Set<String> lines = new LinkedHashSet<>();
        lines.add(header(type));
        supertypes(type.asType()).values().forEach(supertype -> lines.add("is " + text(supertype)));
        List<? extends TypeMirror> permitted = type.getPermittedSubclasses();
        // A program can only tell all cases apart when it can name them.
        if (permitted.stream().allMatch(permit -> isAccessible(types.asElement(permit)))) {
            permitted.forEach(permit -> lines.add("permits " + text(types.erasure(permit))));
        }
        Set<String> members = new TreeSet<>();
        for (Element member : elements.getAllMembers(type)) {
            TypeElement owner = (TypeElement) member.getEnclosingElement();
            if (isUsable(type, member) && (inherited || owner.equals(type) || !isAccessible(owner))) {
                members.add(line(type, member));
            }
        }
        members.removeIf(INTERNAL.asPredicate());
        lines.addAll(members);
        return lines;
    }

    /**
     * A method that subclasses must have.
     *
     * @param seen its line in each type that has it, by the type's name
     */
    record Demand(String owner, String method, Map<String, String> seen) {}

    /** The abstract methods that a program has to implement when it extends a type. */
    List<Demand> demands(String name) {
        TypeElement type = Objects.requireNonNull(elements.getTypeElement(name));
        if (!isExtensible(type)) {
            return List.of();
        }
        List<Demand> demands = new ArrayList<>();
        for (ExecutableElement method : ElementFilter.methodsIn(elements.getAllMembers(type))) {
            if (method.getModifiers().contains(Modifier.ABSTRACT)) {
                TypeElement owner = (TypeElement) method.getEnclosingElement();
                Map<String, String> seen = new TreeMap<>(Map.of(name, line(type, method)));
                supertypes(type.asType()).forEach((supertype, mirror) -> {
                    if (types.isSubtype(types.erasure(mirror), types.erasure(owner.asType()))) {
                        seen.put(supertype, line((TypeElement) types.asElement(mirror), method));
                    }
                });
                demands.add(new Demand(text(types.erasure(owner.asType())), line(owner, method), seen));
            }
        }
        return demands;
    }

    private String header(TypeElement type) {
        StringBuilder header = new StringBuilder();
        if (isExtensible(type)) {
            header.append("open ");
        }
        header.append(type.getModifiers().contains(Modifier.STATIC) || !type.getNestingKind().isNested() ? ""
                : "inner ").append(type.getKind().toString().toLowerCase(Locale.ROOT));
        List<String> parameters = new ArrayList<>();
        for (TypeParameterElement parameter : type.getTypeParameters()) {
            parameters.add(parameter(parameter));
        }
        header.append(parameters.isEmpty() ? "" : " <" + String.join(", ", parameters) + ">");
        if (type.getKind() == ElementKind.RECORD) {
            List<String> components = new ArrayList<>();
            for (RecordComponentElement component : type.getRecordComponents()) {
                components.add(text(component.asType()) + " " + component.getSimpleName());
            }
            header.append(" (").append(String.join(", ", components)).append(')');
        }
        return header.toString();
    }

    /* Every accessible type that this one can be assigned to, by name. */
    private Map<String, TypeMirror> supertypes(TypeMirror type) {
        Map<String, TypeMirror> found = new TreeMap<>();
        for (TypeMirror direct : types.directSupertypes(type)) {
            String name = ((TypeElement) types.asElement(direct)).getQualifiedName().toString();
            if (!IMPLIED.contains(name)) {
                if (isAccessible(types.asElement(direct))) {
                    found.put(name, direct);
                }
                found.putAll(supertypes(direct));
            }
        }
        return found;
    }

    private static boolean isUsable(TypeElement type, Element member) {
        Set<Modifier> modifiers = member.getModifiers();
        return !(member instanceof TypeElement) && (modifiers.contains(Modifier.PUBLIC)
                || modifiers.contains(Modifier.PROTECTED) && isExtensible(type));
    }

    /** How a member is described in a type that has it. */
    private String line(TypeElement type, Element member) {
        TypeMirror seen = types.asMemberOf((DeclaredType) type.asType(), member);
        Set<Modifier> modifiers = member.getModifiers();
        StringBuilder line = new StringBuilder();
        if (member.getKind() == ElementKind.METHOD && isExtensible(type) && !modifiers.contains(Modifier.STATIC)
                && !modifiers.contains(Modifier.FINAL)) {
            line.append(modifiers.contains(Modifier.ABSTRACT) ? "abstract " : "open ");
        }
        boolean subclassesOnly = modifiers.contains(Modifier.PROTECTED)
                || member.getKind() == ElementKind.CONSTRUCTOR && type.getModifiers().contains(Modifier.ABSTRACT);
        line.append(subclassesOnly ? "protected " : "").append(modifiers.contains(Modifier.STATIC) ? "static " : "");
        if (member.getKind() == ElementKind.ENUM_CONSTANT) {
            return "case " + member.getSimpleName();
        }
        if (member instanceof VariableElement field) {
            boolean constant = field.getConstantValue() != null;
            line.append(constant ? "constant " : modifiers.contains(Modifier.FINAL) ? "final " : "");
            return line.append(text(seen)).append(' ').append(member.getSimpleName()).toString();
        }
        ExecutableElement method = (ExecutableElement) member;
        List<String> parameters = new ArrayList<>();
        for (TypeParameterElement parameter : method.getTypeParameters()) {
            parameters.add(parameter(parameter));
        }
        line.append(parameters.isEmpty() ? "" : "<" + String.join(", ", parameters) + "> ");
        line.append(signature(method, (ExecutableType) seen));
        String compiled = signature(method, (ExecutableType) types.erasure(method.asType()));
        if (!compiled.equals(signature(method, (ExecutableType) types.erasure(seen)))) {
            // Inherited with type arguments: what compiled programs refer to is another method.
            line.append(" compiled as ").append(compiled);
        }
        return line.toString();
    }

    private String signature(ExecutableElement method, ExecutableType seen) {
        List<String> parameters = new ArrayList<>(seen.getParameterTypes().stream().map(this::text).toList());
        if (method.isVarArgs()) {
            parameters.set(parameters.size() - 1, parameters.getLast().replaceAll("\\[]$", "..."));
        }
        String name = method.getKind() == ElementKind.CONSTRUCTOR ? "new"
                : text(seen.getReturnType()) + " " + method.getSimpleName();
        String thrown = seen.getThrownTypes().stream().filter(this::isChecked).map(this::text).sorted()
                .collect(Collectors.joining(", "));
        return name + "(" + String.join(", ", parameters) + ")" + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private boolean isChecked(TypeMirror thrown) {
        return Stream.of("java.lang.RuntimeException", "java.lang.Error")
                .noneMatch(unchecked -> types.isSubtype(thrown, elements.getTypeElement(unchecked).asType()));
    }

    private String parameter(TypeParameterElement parameter) {
        String bounds = parameter.getBounds().stream().map(this::text).filter(bound -> !bound.equals("Object"))
                .collect(Collectors.joining(" & "));
        return parameter.getSimpleName() + (bounds.isEmpty() ? "" : " extends " + bounds);
    }

    /* Without annotations, which depend on the compiler that reads them. */
    private String text(TypeMirror type) {
        return type.accept(new TypeText(), null);
    }

    /** Whether a program can have subclasses of its own. */
    private static boolean isExtensible(TypeElement type) {
        Set<Modifier> modifiers = type.getModifiers();
        if (modifiers.contains(Modifier.FINAL) || modifiers.contains(Modifier.SEALED)) {
            return false;
        }
        return type.getKind().isInterface() || type.getKind() == ElementKind.CLASS
                && ElementFilter.constructorsIn(type.getEnclosedElements()).stream().anyMatch(JavaApi::isVisible);
    }

    private static boolean isAccessible(Element type) {
        return isVisible(type) && !INTERNAL.matcher(type.toString()).find()
                && (!(type.getEnclosingElement() instanceof TypeElement outer) || isAccessible(outer));
    }

    private static boolean isVisible(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC) || element.getModifiers().contains(Modifier.PROTECTED);
    }
}
