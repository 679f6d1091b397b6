package dev.thalweg.bench;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The packages of all modules have no cycles. A package named {@code internal} and its subpackages count as a part of the
 * package above, except in {@code service} and {@code web}, whose internal parts have no API above them. The main class of a
 * program is above all packages, unless another package uses it.
 */
class PackageCyclesTest {
    private static final String ROOT = "dev.thalweg.";

    /** The dependencies between packages, each with an example. */
    private static final Map<Arrow, String> ARROWS = arrows();

    private record Arrow(String from, String to) implements Edge<String> {
        @Override
        public String getOrigin() {
            return from;
        }

        @Override
        public String getTarget() {
            return to;
        }
    }

    @Test
    void packagesHaveNoCycles() {
        assertThat(cycles().stream().map(cycle -> cycle.stream()
                .map(arrow -> "\n" + arrow.from + " -> " + arrow.to + ": " + ARROWS.get(arrow))
                .collect(Collectors.joining()))).isEmpty();
    }

    @Test
    void thePartsOfTheServerHaveNoCycles() {
        slices().matching(ROOT + "server.internal.(*)..").should().beFreeOfCycles()
                .check(ModuleDependenciesTest.CLASSES);
    }

    /** The order is that of the list in the package-info of dev.thalweg.richtext.word. */
    @Test
    void thePackagesOfWordFilesUseOnlyEarlierOnes() {
        assertLayers("richtext.word.internal", ".ooxml", ".read", ".write", ".store", ".review", ".patch", ".redline",
                ".check");
    }

    /** The order is that of the list in the package-info of dev.thalweg.container.internal. */
    @Test
    void theLayersOfContainersUseOnlyEarlierOnes() {
        assertLayers("container.internal", ".format", ".connection", ".edits", ".work", ".summary", ".inbound", "",
                ".replica", ".versions", ".device");
    }

    private static void assertLayers(String name, String... layers) {
        String parent = ROOT + name;
        List<String> order = Stream.of(layers).map(layer -> parent + layer).toList();
        List<JavaClass> types = ModuleDependenciesTest.CLASSES.stream()
                .filter(type -> type.getName().startsWith(parent + ".")).toList();
        assertThat(types.stream().map(JavaClass::getPackageName)).hasSameElementsAs(order);
        ToIntFunction<JavaClass> rank = type -> order.indexOf(type.getBaseComponentType().getPackageName());
        assertThat(types.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> rank.applyAsInt(use.getTargetClass()) > rank.applyAsInt(use.getOriginClass()))
                .map(Dependency::getDescription)).isEmpty();
    }

    private static List<List<Arrow>> cycles() {
        Set<String> packages = new HashSet<>();
        ARROWS.keySet().forEach(arrow -> packages.addAll(List.of(arrow.from, arrow.to)));
        return CycleDetector.detectCycles(packages, ARROWS.keySet()).stream().map(cycle -> cycle.getEdges()).toList();
    }

    private static Map<Arrow, String> arrows() {
        Map<Arrow, String> arrows = new HashMap<>();
        for (JavaClass type : ModuleDependenciesTest.CLASSES) {
            if (!isProgram(type)) {
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    JavaClass target = dependency.getTargetClass().getBaseComponentType();
                    if (target.getName().startsWith(ROOT) && !packageOf(target).equals(packageOf(type))) {
                        arrows.putIfAbsent(new Arrow(packageOf(type), packageOf(target)), dependency.getDescription());
                    }
                }
            }
        }
        return arrows;
    }

    private static boolean isProgram(JavaClass type) {
        return type.getEnclosingClass().map(PackageCyclesTest::isProgram)
                .orElseGet(() -> type.tryGetMethod("main", String[].class).isPresent()
                        && type.getDirectDependenciesToSelf().stream()
                                .allMatch(use -> packageOf(use.getOriginClass()).equals(packageOf(type))));
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName().replace(ROOT, "").replaceFirst("^(service|web)\\.internal\\.", "$1.")
                .replaceFirst("\\.internal(\\..*)?$", "");
    }
}
