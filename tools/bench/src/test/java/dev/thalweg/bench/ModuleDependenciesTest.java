package dev.thalweg.bench;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between modules in the compiled classes. */
@Tag("smoke")
class ModuleDependenciesTest {
    static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    private static final Set<String> CORE = Set.of("core/base", "core/crdt", "core/protocol", "core/dds", "core/client",
            "core/replication", "core/localfirst");

    /** The modules that each module may depend on. */
    private static final Map<String, Set<String>> ARROWS = Map.ofEntries(
            Map.entry("core/base", Set.of()),
            Map.entry("core/crdt", Set.of("core/base")),
            Map.entry("core/protocol", Set.of("core/base")),
            Map.entry("core/dds", Set.of("core/base", "core/crdt", "core/protocol")),
            Map.entry("core/client",
                    Set.of("core/base", "core/crdt", "core/protocol", "core/dds", "core/replication")),
            Map.entry("core/replication", Set.of("core/base", "core/crdt")),
            Map.entry("core/localfirst", Set.of("core/base", "core/protocol", "core/replication")),
            Map.entry("browser", CORE),
            Map.entry("browser/teavm", and("browser", "jvm")),
            Map.entry("web", and("browser")),
            Map.entry("jvm", CORE),
            Map.entry("jvm/journals", Set.of("core/replication", "jvm")),
            Map.entry("jvm/cluster", Set.of("core/base", "core/replication")),
            Map.entry("integrations/richtext", Set.of("core/base", "core/dds", "core/client", "jvm")),
            Map.entry("integrations/agents", and("jvm", "integrations/richtext")),
            Map.entry("integrations/jackson", Set.of("core/base")),
            Map.entry("server", and("jvm")),
            Map.entry("server-stub", and("server", "jvm", "integrations/richtext")),
            Map.entry("service/cluster", and("server", "jvm")),
            Map.entry("service/embedded", and("server", "jvm", "jvm/journals", "service/cluster")),
            Map.entry("service/s3", Set.of("core/base", "server")),
            Map.entry("service",
                    and("server", "jvm", "jvm/journals", "service/cluster", "service/embedded", "service/s3")),
            Map.entry("integrations/spring",
                    and("jvm", "server", "service/embedded", "service/s3", "integrations/jackson",
                            "integrations/agents", "integrations/richtext")),
            Map.entry("samples", and("jvm")),
            Map.entry("samples/game", and("jvm", "server")),
            Map.entry("samples/notes", and("browser")),
            Map.entry("tools/fakes", Set.of("core/base")),
            Map.entry("tools/testkit", and("tools/fakes")),
            Map.entry("tools/programs", and("browser", "tools/fakes", "tools/testkit")),
            Map.entry("tools/shrink", Set.of()),
            Map.entry("tools/bench",
                    and("tools/fakes", "tools/testkit", "jvm", "jvm/journals", "server", "server-stub",
                            "service/embedded", "service", "integrations/richtext")));

    static final JavaClasses CLASSES = new ClassFileImporter().importPaths(ARROWS.keySet().stream()
            .map(module -> ROOT.resolve(module).resolve("target/classes")).filter(Files::isDirectory)
            .collect(Collectors.toList()));

    @Test
    void allModulesAreCompiled() {
        Set<String> seen = CLASSES.stream().flatMap(type -> module(type).stream()).collect(Collectors.toSet());
        assertThat(seen).containsAll(ARROWS.keySet());
    }

    /** The audit log escapes its entries itself. The others cannot depend on SafeLog, and log nothing of users. */
    @Test
    void loggersEscapeTheTextOfUsers() {
        noClasses().that().haveNameNotMatching(".*\\.(SafeLog|AuditLog|RichTexts|FileJournal|QueuedJournal)").should()
                .callMethod(System.class, "getLogger", String.class).because("SafeLog.of returns a logger that does")
                .check(CLASSES);
    }

    /** The server wraps its store, so such a check elsewhere would fail even for a store that has the interface. */
    @Test
    void onlyServerStoreAsksWhichInterfacesAStoreHas() {
        Set<JavaClass> abilities = CLASSES.get("dev.thalweg.server.storage.DocumentStore").getAllSubclasses().stream()
                .flatMap(store -> store.getAllRawInterfaces().stream())
                .filter(type -> type.getName().startsWith("dev.thalweg.server.")).collect(Collectors.toSet());
        assertThat(CLASSES.stream().flatMap(type -> type.getInstanceofChecks().stream())
                .filter(check -> abilities.contains(check.getRawType()))
                .map(check -> check.getOwner().getOwner().getSimpleName()).distinct()).containsExactly("ServerStore");
    }

    @Test
    void modulesUseOnlyTheirDependencies() {
        classes().should(new ArchCondition<JavaClass>("depend along the arrows between the modules") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String origin = module(type).orElseThrow();
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    Optional<String> target = module(dependency.getTargetClass().getBaseComponentType());
                    if (target.isPresent() && !target.get().equals(origin)
                            && !ARROWS.get(origin).contains(target.get())) {
                        events.add(SimpleConditionEvent.violated(type,
                                origin + " may not depend on " + target.get() + ": " + dependency.getDescription()));
                    }
                }
            }
        }).check(CLASSES);
    }

    /* The module path permits neither. */
    @Test
    void noPackageIsSplitOrHiddenByItsLibrary() {
        Map<String, Set<String>> modules = CLASSES.stream().collect(Collectors.groupingBy(JavaClass::getPackageName,
                Collectors.mapping(type -> module(type).orElseThrow(), Collectors.toSet())));
        modules.values().removeIf(found -> found.size() == 1);
        assertThat(modules).as("packages in several modules").isEmpty();
        noClasses().that().resideOutsideOfPackage("dev.thalweg.bench..").should().dependOnClassesThat()
                .resideInAnyPackage("io.vertx..impl..", "io.netty.util.internal..", "sun..", "jdk.internal..")
                .check(CLASSES);
    }

    static Optional<String> module(JavaClass type) {
        return type.getSource().filter(source -> source.getUri().getScheme().equals("file"))
                .map(source -> Path.of(source.getUri())).filter(path -> path.startsWith(ROOT))
                .map(path -> ROOT.relativize(path).toString()).map(path -> path.substring(0, path.indexOf("/target/")));
    }

    private static Set<String> and(String... others) {
        return Stream.concat(CORE.stream(), Stream.of(others)).collect(Collectors.toUnmodifiableSet());
    }
}
