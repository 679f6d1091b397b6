package dev.thalweg;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.io.Reader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Rules for the packages of core that the build cannot express: no cycles, and nothing that the browser targets lack or do
 * differently.
 */
class CoreRulesTest {
    private static final String ROOT = "dev.thalweg.";

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.thalweg");

    /** Packages and classes that TeaVM lacks, or that would tie the core to a platform or a clock. */
    private static final String[] BANNED_PACKAGES = {"java.util.concurrent..",
        "java.security..", "java.time..", "java.lang.reflect..", "java.lang.invoke", "java.net..", "java.nio.file..",
        "java.nio.channels..", "java.util.regex..", "java.util.logging..", "java.sql..", "javax.."};
    private static final Set<String> BANNED_CLASSES = Set.of("java.util.HexFormat", "java.util.StringJoiner",
            "java.util.Random", "java.util.SplittableRandom", "java.util.UUID", "java.util.Date", "java.util.Calendar",
            "java.util.Timer", "java.util.Scanner", "java.util.Formatter", "java.util.Locale", "java.util.TimeZone",
            "java.util.ServiceLoader", "java.lang.Thread", "java.lang.ThreadLocal", "java.lang.Runtime",
            "java.lang.Process", "java.lang.ProcessBuilder", "java.lang.System$Logger", "java.io.File",
            "java.io.FileInputStream", "java.io.FileOutputStream", "java.io.FileReader", "java.io.FileWriter",
            "java.io.RandomAccessFile");

    /** Methods that are banned although their class is not. */
    private static final Set<String> BANNED_METHODS = Set.of("java.lang.String.format", "java.lang.String.formatted",
            "java.lang.String.split", "java.lang.String.matches", "java.lang.String.replaceAll",
            "java.lang.String.replaceFirst", "java.lang.String.toLowerCase", "java.lang.String.toUpperCase",
            "java.lang.String.lines", "java.lang.Math.random", "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime", "java.lang.System.getLogger", "java.lang.System.exit",
            "java.lang.Double.toString", "java.lang.Float.toString", "java.lang.StringBuilder.reverse",
            "java.util.Collections.shuffle", "java.lang.Class.forName");

    /** The few top-level classes that may use one of those, each with its reason beside it. */
    private static final Map<String, Set<String>> EXCEPTIONS = Map.of(
            // Its writer ids must be random, and the method that programs call has no platform.
            ROOT + "replication.log.ReplicaLog", Set.of("java.lang.Math.random"),
            // Only the service restores versions.
            ROOT + "restore.internal.TextMatch", Set.of("java.lang.Character.isIdeographic"));

    @Test
    void packagesHaveNoCycles() {
        SlicesRuleDefinition.slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(CORE);
    }

    @Test
    void structuresDoNotSeeEachOther() {
        SlicesRuleDefinition.slices().matching(ROOT + "dds.(*)..").should().notDependOnEachOther()
                .ignoreDependency(alwaysTrue(),
                        resideInAnyPackage(ROOT + "dds.sequence.internal", ROOT + "dds.internal"))
                .allowEmptyShould(true)
                .check(CORE);
    }

    @Test
    void coreStaysOffThePlatform() {
        noClasses().should()
                .dependOnClassesThat(resideInAnyPackage(BANNED_PACKAGES)
                        .or(describe("are absent or different in a browser",
                                type -> BANNED_CLASSES.contains(type.getName()))))
                .check(CORE);
    }

    @Test
    void coreCallsNothingThatDiffersInABrowser() {
        noClasses().should()
                .accessTargetWhere(describe("it is absent, different or costly in a browser",
                        access -> (BANNED_METHODS.contains(name(access)) || writesADouble(access))
                                && !isExcepted(access)))
                .check(CORE);
    }

    /* TeaVM itself reports only what a program reaches. */
    @Test
    void coreUsesNothingThatTeavmLacks() {
        noClasses().should()
                .accessTargetWhere(describe("TeaVM lacks it",
                        access -> TeavmLibrary.lacks(access.getTarget()) && !isExcepted(access)))
                .check(CORE);
    }

    @Test
    void findsTheNewerMethodsThatTeavmLacks() {
        Stream<AccessTarget> used = new ClassFileImporter().importClass(NewerMethods.class).getAccessesFromSelf()
                .stream().map(JavaAccess::getTarget);
        assertThat(used.filter(TeavmLibrary::lacks).map(AccessTarget::getFullName)).containsOnly(
                "java.io.Reader.of(java.lang.CharSequence)", "java.lang.CharSequence.getChars(int, int, [C, int)",
                "java.lang.Math.powExact(int, int)", "java.lang.ScopedValue.newInstance()",
                "java.lang.StringBuilder.repeat(java.lang.CharSequence, int)",
                "java.util.stream.Gatherers.windowFixed(int)",
                "java.util.stream.Stream.gather(java.util.stream.Gatherer)");
    }

    private static final class NewerMethods {
        static List<Object> use(CharSequence text) {
            text.getChars(0, 1, new char[1], 0);
            return List.of(Reader.of(text), Math.powExact(2, Math.clamp(3, 0, 9)), ScopedValue.newInstance(),
                    new StringBuilder().repeat(text, 2), Stream.of(text).gather(Gatherers.windowFixed(2)).toList());
        }
    }

    @Test
    void coreDependsOnNoLibrary() {
        noClasses().should()
                .dependOnClassesThat(resideOutsideOfPackages("dev.thalweg..", "java..", "org.jspecify.annotations"))
                .check(CORE);
    }

    private static String name(JavaAccess<?> access) {
        return access.getTarget().getOwner().getName() + "." + access.getTarget().getName();
    }

    /** Whether a double or float becomes text, whose last digits differ between the targets. */
    private static boolean writesADouble(JavaAccess<?> access) {
        if (!(access.getTarget() instanceof AccessTarget.CodeUnitCallTarget target)) {
            return false;
        }
        boolean writes = name(access).equals("java.lang.String.valueOf")
                || name(access).equals("java.lang.StringBuilder.append");
        return writes && target.getRawParameterTypes().stream()
                .anyMatch(type -> type.getName().equals("double") || type.getName().equals("float"));
    }

    private static boolean isExcepted(JavaAccess<?> access) {
        String origin = access.getOriginOwner().getName();
        int nested = origin.indexOf('$');
        return EXCEPTIONS.getOrDefault(nested < 0 ? origin : origin.substring(0, nested), Set.of())
                .contains(name(access));
    }
}
