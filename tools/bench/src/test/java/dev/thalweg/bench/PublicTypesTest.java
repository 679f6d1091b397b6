package dev.thalweg.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The public types of the libraries, outside packages named {@code internal}, are those in {@code api.txt}, and their
 * public members name no internal type.
 */
@Tag("smoke")
class PublicTypesTest {
    private static final Pattern LIBRARY = Pattern.compile("(core|jvm|server|service|integrations|browser)(/.*)?");

    private static final List<JavaClass> TYPES = ModuleDependenciesTest.CLASSES.stream()
            .filter(type -> LIBRARY.matcher(ModuleDependenciesTest.module(type).orElseThrow()).matches())
            .filter(type -> !isInternal(type) && isVisible(type)).toList();

    private static final List<String> PUBLIC = TYPES.stream().map(PublicTypesTest::line).sorted().toList();

    @Test
    void eachPublicTypeIsListed() throws IOException {
        assertContains(listed(), PUBLIC, "api.txt lacks these public types. If applications need one, add its line. "
                + "Otherwise make it package-private, or move it below a package named internal.");
    }

    @Test
    void eachListedTypeIsPublic() throws IOException {
        assertContains(PUBLIC, listed(), "These types of api.txt are missing or not public. Restore each, or delete "
                + "its line. If the last release has it, also add an upgrade step to CHANGELOG.md.");
    }

    /* Supertypes, their type arguments and protected members are exempt. Record components have public accessors. */
    @Test
    void noPublicMemberNamesAnInternalType() {
        List<String> found = TYPES.stream().flatMap(type -> type.getMembers().stream())
                .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(member -> !member.getModifiers().contains(JavaModifier.SYNTHETIC))
                .flatMap(member -> namedTypes(member).filter(PublicTypesTest::isInternal)
                        .map(type -> member.getFullName() + " names " + type.getSimpleName()))
                .distinct().sorted().toList();
        assertThat(found).withFailMessage("These public members name internal types. CONTRIBUTING.md has the remedies, "
                + "under \"Compatibility\".%n%s", String.join("\n", found)).isEmpty();
    }

    private static Stream<JavaClass> namedTypes(JavaMember member) {
        List<JavaClass> thrown = member instanceof JavaCodeUnit code ? code.getExceptionTypes() : List.of();
        return Stream.concat(member.getAllInvolvedRawTypes().stream(), thrown.stream());
    }

    private static void assertContains(List<String> all, List<String> expected, String advice) {
        List<String> missing = expected.stream().filter(line -> !all.contains(line)).toList();
        assertThat(missing).withFailMessage("%s%n%s", advice, String.join("\n", missing)).isEmpty();
    }

    /* exports.test.mjs compares the lines of the npm package. */
    private static List<String> listed() throws IOException {
        return Files.readAllLines(ModuleDependenciesTest.ROOT.resolve("api.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("thalweg")).toList();
    }

    private static String line(JavaClass type) {
        String packageName = type.getPackageName();
        return packageName + " " + type.getName().substring(packageName.length() + 1).replace('$', '.');
    }

    private static boolean isInternal(JavaClass type) {
        return (type.getPackageName() + ".").contains(".internal.");
    }

    private static boolean isVisible(JavaClass type) {
        Set<JavaModifier> modifiers = type.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && type.getEnclosingClass().map(PublicTypesTest::isVisible).orElse(true);
    }
}
