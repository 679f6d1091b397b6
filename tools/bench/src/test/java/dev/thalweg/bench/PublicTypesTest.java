package dev.thalweg.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each public type of a library is in a package named {@code internal}, is named by the manual or a sample, or is reachable
 * from a named one through supertypes, signatures, exceptions or permitted subtypes.
 */
@Tag("smoke")
class PublicTypesTest {
    private static final Pattern LIBRARY = Pattern.compile("(core|jvm|server|service|integrations|browser)(/.*)?");
    private static final Pattern NOT_FOR_USERS = Pattern
            .compile("docs/(specifications|decisions|architecture).*|.*/(node_modules|target|\\.vitepress)/.*");
    /* Where a page has code, since a word of a sentence names no type. */
    private static final Pattern CODE = Pattern
            .compile("(?ms)^```(?:java|kotlin).*?^```|`[^`\\n]+`|<java-class[^>]*>|^ {4}[^\\n]*");
    private static final Pattern IMPORT = Pattern.compile("import [^\\n]*|\\{@link [^}]*");
    private static final Pattern NAME = Pattern.compile("\\b[A-Z]\\w*");

    private static final List<JavaClass> VISIBLE = ModuleDependenciesTest.CLASSES.stream()
            .filter(type -> LIBRARY.matcher(ModuleDependenciesTest.module(type).orElseThrow()).matches())
            .filter(type -> !isInternal(type) && isVisible(type)).toList();

    @Test
    void theManualLeadsToEachPublicType() throws IOException {
        Set<String> named = namesInTheManual();
        List<JavaClass> topLevel = VISIBLE.stream().filter(JavaClass::isTopLevelClass).toList();
        List<JavaClass> roots = topLevel.stream().filter(type -> named.contains(type.getSimpleName())).toList();
        Set<JavaClass> reached = reachableFrom(roots);
        System.out.printf("%d public types, of which the manual names %d%n", topLevel.size(), roots.size());

        assertThat(roots).extracting(JavaClass::getSimpleName).contains("ThalwegClient", "RowLink", "SharedGCounter");
        assertThat(topLevel.stream().filter(type -> !reached.contains(type) && !isProgram(type))
                .map(JavaClass::getName)).as("to be moved below a package named internal").isEmpty();
    }

    private static Set<JavaClass> reachableFrom(List<JavaClass> roots) {
        Set<JavaClass> reached = new HashSet<>(roots);
        Deque<JavaClass> next = new ArrayDeque<>(roots);
        while (!next.isEmpty()) {
            shownBy(next.pop()).filter(type -> type.getName().startsWith("dev.thalweg.") && !isInternal(type))
                    .filter(reached::add).forEach(next::add);
        }
        return reached;
    }

    private static Stream<JavaClass> shownBy(JavaClass type) {
        Stream<JavaClass> supertypes = Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
                .map(JavaType::getAllInvolvedRawTypes).flatMap(Set::stream);
        Stream<JavaClass> signatures = type.getMembers().stream().filter(PublicTypesTest::isVisible)
                .flatMap(member -> member.getAllInvolvedRawTypes().stream());
        Stream<JavaClass> exceptions = type.getCodeUnits().stream().filter(PublicTypesTest::isVisible)
                .flatMap(unit -> unit.getExceptionTypes().stream());
        Stream<JavaClass> nested = VISIBLE.stream().filter(each -> each.getName().startsWith(type.getName() + "$"));
        return Stream.of(supertypes, signatures, exceptions, nested, type.getEnclosingClass().stream(),
                type.getPermittedSubclasses().stream().flatMap(Set::stream)).flatMap(types -> types);
    }

    private static Set<String> namesInTheManual() throws IOException {
        Path root = ModuleDependenciesTest.ROOT;
        // The entry points of the ES modules are programs without a main method.
        StringBuilder code = new StringBuilder(Files.readString(root.resolve("browser/programs.txt")));
        for (String start : List.of("README.md", "docs", "samples")) {
            try (Stream<Path> files = Files.walk(root.resolve(start))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String path = root.relativize(file).toString();
                    if (path.matches(".*\\.(md|java)|docs/javadoc-overview.html")
                            && !NOT_FOR_USERS.matcher(path).matches()) {
                        (path.endsWith(".md") ? CODE : IMPORT).matcher(Files.readString(file)).results()
                                .forEach(found -> code.append(' ').append(found.group()));
                    }
                }
            }
        }
        return Set.copyOf(NAME.matcher(code).results().map(MatchResult::group).toList());
    }

    private static boolean isProgram(JavaClass type) {
        return type.tryGetMethod("main", String[].class).isPresent();
    }

    private static boolean isInternal(JavaClass type) {
        return (type.getPackageName() + ".").contains(".internal.");
    }

    private static boolean isVisible(HasModifiers element) {
        Set<JavaModifier> modifiers = element.getModifiers();
        return !modifiers.contains(JavaModifier.SYNTHETIC)
                && (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED));
    }
}
