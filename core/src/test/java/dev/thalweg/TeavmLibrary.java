package dev.thalweg;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** TeaVM's class library, in which {@code org.teavm.classlib.java.util.TList} stands for {@code java.util.List}. */
final class TeavmLibrary {
    private static final String PREFIX = "org.teavm.classlib.";

    /** The members of each class, with their names in the JDK. TeaVM lets classes inherit constructors, too. */
    private static final Map<String, Set<String>> MEMBERS = new ClassFileImporter()
            .importPackages(PREFIX + "java").stream()
            .collect(Collectors.toMap(type -> inJdk(type.getName()), TeavmLibrary::members, (one, _) -> one));

    private TeavmLibrary() {}

    /** Returns whether something is a member of the JDK that TeaVM lacks. */
    static boolean lacks(AccessTarget target) {
        String owner = target.getOwner().getName();
        return owner.startsWith("java.")
                && !MEMBERS.getOrDefault(owner, Set.of()).contains(member(target.getFullName(), owner));
    }

    private static Set<String> members(JavaClass type) {
        return Stream.concat(type.getAllConstructors().stream(),
                Stream.concat(type.getAllMethods().stream(), type.getAllFields().stream()))
                .map(each -> inJdk(member(each.getFullName(), each.getOwner().getName()))).collect(Collectors.toSet());
    }

    private static String member(String fullName, String owner) {
        return fullName.substring(owner.length() + 1);
    }

    private static String inJdk(String names) {
        return names.replaceAll("org\\.teavm\\.classlib\\.([a-z.]+)T", "$1");
    }
}
