package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DocumentedProgram;
import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the manual's program and further data classes with Kotlin's compiler, and runs them. */
@Tag("interop")
class KotlinIT {
    private static final String DETAILS = """
            package details

            import dev.thalweg.json.JsonValue
            import dev.thalweg.jvm.RecordCodecs
            import dev.thalweg.jvm.TypeScriptSchema
            import dev.thalweg.jvm.tree.*
            import dev.thalweg.schema.DocumentType

            sealed class Shape
            @TypeName("Round") data class Circle(@StoredKey("r") var radius: Int?) : Shape()
            data class Group(var shapes: List<Shape>, val label: String = "none") : Shape(), Comparable<String> by label {
                val size = shapes.size + 5_000_000_000L
                companion object { const val LIMIT = 2.5 }
            }
            @JvmRecord data class Pin(@Identifier val id: String, @StoredKey("at") val place: Int)
            private data class Sheet(val top: Shape?, val pins: Map<String, Pin>, private val page: Int)
            @JvmInline value class Meters(val value: Int)
            data class Road(val name: String, val length: Meters)

            fun main() {
                val codec = RecordCodecs.of(Sheet::class.java)
                val sheet = Sheet(Group(listOf(Circle(null), Circle(2))), mapOf("a" to Pin("p", 1)), 3)
                println(codec.encode(sheet).toJson())
                println(codec.decode(codec.encode(sheet), "sheet") == sheet)
                println(codec.decode(JsonValue.parse("{\\"pins\\":{},\\"page\\":1}"), "sheet"))
                println(runCatching { codec.decode(JsonValue.parse("{\\"page\\":1}"), "sheet") }.exceptionOrNull()?.message)
                println(runCatching { RecordCodecs.of(Road::class.java) }.exceptionOrNull()?.message)
                val type = DocumentType.of { it.tree("sheet", TreeTypes.of("k", Sheet::class.java)) }
                println(TypeScriptSchema.of(type).text())
            }
            """;

    @TempDir
    Path folder;

    @Test
    void dataClassesAreTreeAndValueTypes() throws IOException {
        Path compiler = Path.of(InstalledProgram.findOptional("kotlinc"));
        DocumentedProgram guide = DocumentedProgram.in("kotlin").getFirst();
        Files.writeString(folder.resolve("Guide.kt"), guide.text());
        Files.writeString(folder.resolve("Details.kt"), DETAILS);
        // The programs get neither Kotlin's library for reflection nor the other libraries of the tests.
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.matches(".*(jspecify|slf4j-api|[/\\\\]target[/\\\\]).*"))
                .collect(Collectors.joining(File.pathSeparator));
        ProcessCommand.of(compiler.toString(), "-J-XX:TieredStopAtLevel=1", "-include-runtime", "-no-reflect",
                "-jvm-target", "25", "-cp", libraries, "-d", "programs.jar", "Guide.kt", "Details.kt")
                .environment(Map.of("JAVA_HOME", System.getProperty("java.home"))).folder(folder)
                .limit(Duration.ofMinutes(10)).run();
        String path = "programs.jar" + File.pathSeparator + libraries;

        assertThat(java(path, "GuideKt").lines().filter(line -> !line.startsWith("SLF4J"))).isNotEmpty()
                .containsExactlyElementsOf(guide.printed());
        assertThat(java(path, "details.DetailsKt")).startsWith("""
                {"top":{"type":"Group","shapes":[{"type":"Round"},{"type":"Round","r":2}],"label":"none"},\
                "pins":{"a":{"id":"p","at":1}},"page":3}
                true
                Sheet(top=null, pins={}, page=1)
                sheet.pins is missing
                property 2 of details.Road cannot be stored, because it is internal or has the type of a value class
                """).contains("class Circle extends sf.object(\"Round\"",
                "radius: sf.optional(sf.number, { key: \"r\" })",
                "id: sf.identifier", "top: sf.optional(");
    }

    private String java(String classPath, String main) throws IOException {
        return ProcessCommand.java(List.of("-cp", classPath, main)).folder(folder).limit(Duration.ofMinutes(5)).run();
    }
}
