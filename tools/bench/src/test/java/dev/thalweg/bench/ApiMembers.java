package dev.thalweg.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Describes the public members of the types in {@code api.txt}, as javac sees them in the classes of a built checkout.
 * It uses only the JDK, so that {@code java} can run this file.
 *
 * <p>Each type has its line of {@code api.txt}, followed by indented lines for its declaration, its supertypes and its
 * members. A line ends with the modifiers that restrict applications, each after {@link #RESTRICTION}.
 */
final class ApiMembers {
    static final String RESTRICTION = " | ";

    private static final Pattern NOT_API = Pattern.compile("\\b[Nn]ot[\\s*]+API\\b");
    /* A type of the API that changes its package leaves api.txt, so it needs a step anyway. */
    private static final Pattern PACKAGE = Pattern.compile("^(java\\.(lang|util)|dev\\.thalweg)(\\.[a-z]\\w*)*\\.");
    private static final Set<String> OF_OBJECT = Set.of("equals(Object): boolean", "hashCode(): int",
            "toString(): String");

    private final Elements elements;
    private final Types types;
    private final Set<String> exempt;
    private final Map<String, TypeElement> listed = new LinkedHashMap<>();
    private final Set<Element> api;

    private ApiMembers(JavacTask task, List<String> lines, Set<String> exempt) {
        this.elements = task.getElements();
        this.types = task.getTypes();
        this.exempt = exempt;
        for (String line : lines) {
            TypeElement type = elements.getTypeElement(line.replace(' ', '.'));
            if (type == null) {
                throw new IllegalStateException("api.txt lists " + line + ", but no module has built this type");
            }
            listed.put(line, type);
        }
        this.api = Set.copyOf(listed.values());
    }

    /** Prints the record of the checkout in the given folder. */
    public static void main(String[] arguments) throws IOException {
        describe(Path.of(arguments[0]), false).forEach(System.out::println);
    }

    /** @param complete whether to repeat what a type inherits from the JDK and from other types of the API */
    static List<String> describe(Path root, boolean complete) throws IOException {
        List<Path> modules;
        try (Stream<Path> files = Files.find(root, 3, (file, _) -> file.endsWith("pom.xml"))) {
            modules = files.map(file -> file.resolveSibling("")).toList();
        }
        String classPath = modules.stream().map(module -> module.resolve("target/classes").toString())
                .collect(joining(File.pathSeparator));
        List<String> lines = Files.readAllLines(root.resolve("api.txt")).stream()
                .filter(line -> line.startsWith("dev.thalweg.")).toList();
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
            List<Path> sources = sourcesWithExemptions(modules);
            Set<String> exempt = sources.isEmpty() ? Set.of()
                    : exempt((JavacTask) javac.getTask(null, files, null, null,
                            null, files.getJavaFileObjectsFromPaths(sources)));
            // Other libraries are missing from the class path, which javac reports. Their names are enough.
            var task = (JavacTask) javac.getTask(null, files, _ -> {},
                    List.of("-proc:none", "-parameters", "-cp", classPath), null, null);
            var members = new ApiMembers(task, lines, exempt);
            List<String> description = new ArrayList<>();
            members.listed.forEach((line, type) -> {
                description.add(line);
                if (type.getModifiers().contains(Modifier.PUBLIC)) {
                    members.lines(type, complete).forEach(member -> description.add("  " + member));
                }
            });
            return description;
        }
    }

    private static List<Path> sourcesWithExemptions(List<Path> modules) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path folder : modules.stream().map(module -> module.resolve("src/main/java")).filter(Files::exists)
                .toList()) {
            try (Stream<Path> files = Files.find(folder, Integer.MAX_VALUE,
                    (file, _) -> file.toString().endsWith(".java"))) {
                for (Path file : files.toList()) {
                    String source = Files.readString(file);
                    if (source.contains("API") && NOT_API.matcher(source).find()) {
                        found.add(file);
                    }
                }
            }
        }
        return found;
    }

    /** Returns the members whose Javadoc says "Not API". The names of parameters tell overloads apart. */
    private static Set<String> exempt(JavacTask task) throws IOException {
        Set<String> found = new HashSet<>();
        task.parse().forEach(unit -> unit.getTypeDecls().forEach(type -> addExempt(Trees.instance(task),
                new TreePath(new TreePath(unit), type), unit.getPackageName() + ".", found)));
        return found;
    }

    private static void addExempt(Trees trees, TreePath path, String owner, Set<String> found) {
        String comment = trees.getDocComment(path);
        boolean marked = comment != null && NOT_API.matcher(comment).find();
        switch (path.getLeaf()) {
            case ClassTree type -> type.getMembers().forEach(member -> addExempt(trees, new TreePath(path, member),
                    owner + type.getSimpleName() + ".", found));
            case MethodTree method when marked -> found.add(
                    owner + method.getName() + method.getParameters().stream().map(VariableTree::getName).toList());
            case VariableTree field when marked -> found.add(owner + field.getName());
            case Tree _ -> {}
        }
    }

    private List<String> lines(TypeElement type, boolean complete) {
        List<DeclaredType> hierarchy = hierarchy(type.asType()).toList();
        Set<String> supertypes = new TreeSet<>();
        for (DeclaredType supertype : hierarchy.subList(1, hierarchy.size())) {
            if (!isHidden(supertype.asElement())) {
                supertypes.add("extends " + text(supertype));
            }
        }
        supertypes.removeAll(Set.of("extends Object", "extends Record"));
        Set<String> members = new TreeSet<>();
        for (Element member : elements.getAllMembers(type)) {
            Element owner = member.getEnclosingElement();
            boolean own = owner.equals(type);
            boolean staticOfInterface = member.getKind() == ElementKind.METHOD && owner.getKind().isInterface()
                    && member.getModifiers().contains(Modifier.STATIC);
            if (member.getModifiers().contains(Modifier.PUBLIC) && !(member instanceof TypeElement)
                    && (own || (!staticOfInterface && (complete || isHidden(owner)))) && !isExempt(member, hierarchy)) {
                String signature = signature(member, type);
                if (!OF_OBJECT.contains(signature)) {
                    members.add(signature + restrictions(member));
                }
            }
        }
        return Stream.of(Set.of(declaration(type) + restrictions(type)), supertypes, members).flatMap(Set::stream)
                .toList();
    }

    private Stream<DeclaredType> hierarchy(TypeMirror type) {
        // What a type of another library extends is that library's promise.
        var declared = (DeclaredType) type;
        String name = declared.asElement().toString();
        return Stream.concat(Stream.of(declared), name.startsWith("dev.thalweg.") || name.startsWith("java.")
                ? types.directSupertypes(type).stream().flatMap(this::hierarchy) : Stream.empty());
    }

    private boolean isHidden(Element type) {
        return type.toString().startsWith("dev.thalweg.") && !api.contains(type);
    }

    /* A method without Javadoc has that of the method that it overrides. */
    private boolean isExempt(Element member, List<DeclaredType> hierarchy) {
        String name = member.getSimpleName() + (member instanceof ExecutableElement method
                ? method.getParameters().stream().map(VariableElement::getSimpleName).toList().toString() : "");
        return hierarchy.stream().anyMatch(type -> exempt.contains(type.asElement() + "." + name));
    }

    /* Patterns need all components of a record, in their order. */
    private String declaration(TypeElement type) {
        String components = type.getKind() != ElementKind.RECORD ? "" : type.getRecordComponents().stream()
                .map(component -> text(component.asType())).collect(joining(", ", "(", ")"));
        boolean inner = type.getNestingKind().isNested() && !type.getModifiers().contains(Modifier.STATIC);
        return "is " + (inner ? "inner " : "") + type.getKind().name().toLowerCase(Locale.ROOT)
                + variables(type.getTypeParameters().stream().map(Element::asType).toList()) + components;
    }

    private String signature(Element member, TypeElement type) {
        TypeMirror seen = types.asMemberOf((DeclaredType) type.asType(), member);
        String suffix = member.getKind() == ElementKind.ENUM_CONSTANT ? ", enum constant"
                : member.getModifiers().contains(Modifier.STATIC) ? ", static" : "";
        if (!(member instanceof ExecutableElement method)) {
            return member.getSimpleName() + ": " + text(seen) + suffix;
        }
        var call = (ExecutableType) seen;
        String parameters = texts(call.getParameterTypes(), ", ");
        String thrown = call.getThrownTypes().stream().filter(this::isChecked).map(each -> text(each))
                .sorted().collect(joining(", "));
        boolean constructor = method.getKind() == ElementKind.CONSTRUCTOR;
        return (constructor ? "new" : method.getSimpleName()) + variables(call.getTypeVariables())
                + "(" + (method.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + (constructor ? "" : ": " + text(call.getReturnType()))
                + (thrown.isEmpty() ? "" : " throws " + thrown) + suffix;
    }

    private boolean isChecked(TypeMirror thrown) {
        return !(thrown instanceof DeclaredType) || hierarchy(thrown).map(type -> type.asElement().toString())
                .noneMatch(Set.of("java.lang.RuntimeException", "java.lang.Error")::contains);
    }

    private static String restrictions(Element element) {
        // An element of an annotation is abstract even if it has a default, and an enum if its constants have bodies.
        if (element.getKind() == ElementKind.ENUM
                || (element instanceof ExecutableElement method && method.getDefaultValue() != null)) {
            return "";
        }
        return Stream.of(Modifier.ABSTRACT, Modifier.FINAL, Modifier.SEALED).filter(element.getModifiers()::contains)
                .map(modifier -> RESTRICTION + modifier).collect(joining());
    }

    private static String variables(List<? extends TypeMirror> variables) {
        return variables.isEmpty() ? "" : variables.stream()
                .map(each -> text(each) + " extends " + text(((TypeVariable) each).getUpperBound()))
                .map(text -> text.replaceFirst(" extends Object$", "")).collect(joining(", ", "<", ">"));
    }

    private static String texts(List<? extends TypeMirror> all, String separator) {
        return all.stream().map(each -> text(each)).collect(joining(separator));
    }

    /* Without annotations. Type variables can be renamed, so T1 is the first of the type, and M1 that of the method. */
    private static String text(TypeMirror type) {
        return switch (type.getKind()) {
            case ARRAY -> text(((ArrayType) type).getComponentType()) + "[]";
            case DECLARED, ERROR -> {
                var declared = (DeclaredType) type;
                String arguments = texts(declared.getTypeArguments(), ", ");
                yield PACKAGE.matcher(declared.asElement().toString()).replaceFirst("")
                        + (arguments.isEmpty() ? "" : "<" + arguments + ">");
            }
            case INTERSECTION -> texts(((IntersectionType) type).getBounds(), " & ");
            case WILDCARD -> {
                var wildcard = (WildcardType) type;
                yield wildcard.getExtendsBound() != null ? "? extends " + text(wildcard.getExtendsBound())
                        : wildcard.getSuperBound() != null ? "? super " + text(wildcard.getSuperBound()) : "?";
            }
            case TYPEVAR -> {
                var variable = (TypeParameterElement) ((TypeVariable) type).asElement();
                var owner = (Parameterizable) variable.getGenericElement();
                yield (owner instanceof TypeElement ? "T" : "M") + (owner.getTypeParameters().indexOf(variable) + 1);
            }
            default -> type.getKind().name().toLowerCase(Locale.ROOT);
        };
    }
}
