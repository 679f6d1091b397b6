package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs in TypeScript that were written for a release compile with the declarations of this build. */
@Tag("interop")
@Tag("gate")
class DeclarationsTest {
    /** It has TypeScript, and the packages of the editors and of React. */
    private static final String PROJECT = "integrations/js";
    private static final Pattern ENTRY_POINT = Pattern
            .compile("[^/]+/(thalweg(-local|-full|-app)?|schema|fluid-tokens|[^/]+/index"
                    + "|angular/forms|comments/internal|word/tiptap"
                    + "|(comments|suggestions|images)/(prosemirror|tiptap|react|vue|angular))\\.d\\.ts");
    private static final Path ARCHIVES = Node.ROOT.resolve("e2e/released/api");
    private static final String SCHEMA = "schema.d.ts";
    /** The declarations that are not those of the ES modules, by the names of their copies. */
    private static final Map<String, String> OTHERS = Map.of(SCHEMA, "docs/schema/thalweg.d.ts", "fluid-tokens.d.ts",
            "service/fluid-tokens/index.d.ts");
    /** The types of the schema that programs send. */
    private static final String REQUESTS = ".*ClientMessage|.*Request|New.*|.*Change|.*Login|SummaryUpload|Registration"
            + "|UsedInvitation";
    /**
     * The releases whose results are only checked for reading, and whose options only for building. Later releases
     * contradict them in the other direction, and are checked in both.
     */
    private static final List<String> ONE_WAY = List.of("5aa6ca1", "d129ae21", "a47e5cbc", "58de32c2", "ff267fd4");

    /** The declarations of this build's npm package. */
    @TempDir
    static Path current;
    /** The unpacked declarations, in a folder for each release. */
    @TempDir
    static Path releases;
    /** One process answers all tests, because starting TypeScript takes longer than a comparison. */
    private static @Nullable Process comparison;

    @BeforeAll
    static void build() throws Exception {
        try (Stream<Path> files = Files.list(ARCHIVES)) {
            for (Path archive : files.filter(each -> each.toString().endsWith(".zip")).toList()) {
                Files.move(Release.copy(archive, releases),
                        releases.resolve(archive.getFileName().toString().replace(".zip", "")));
            }
        }
        Node.script(PROJECT + "/build", current.toString());
        try (Stream<Path> files = Files.list(Node.ROOT.resolve("browser/module"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".d.ts")).toList()) {
                Files.copy(file, current.resolve(file.getFileName()));
            }
        }
        comparison = Node.start("node", "e2e/released/declarations.mjs", PROJECT);
    }

    @AfterAll
    static void stop() {
        if (comparison != null) {
            comparison.destroy();
        }
    }

    static List<Path> released() throws IOException {
        try (Stream<Path> files = Files.walk(releases)) {
            return files.map(releases::relativize)
                    .filter(file -> ENTRY_POINT.matcher(file.toString().replace('\\', '/')).matches()).sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("released")
    void offerWhatWasReleased(Path file) throws Exception {
        String name = file.subpath(1, file.getNameCount()).toString().replace('\\', '/');
        if (!OTHERS.containsKey(name)) {
            String subpath = name.replaceFirst("^thalweg-?|/index", "").replace(".d.ts", "");
            JsonObject exports = ((JsonObject) JsonValue.parse(Files.readString(Node.ROOT.resolve("package.json"))))
                    .object("exports");
            assertThat(exports.object(subpath.isEmpty() ? "." : "./" + subpath).string("types")).endsWith("/" + name);
        }
        assertThat(breaking(file.toString(),
                OTHERS.containsKey(name) ? Node.ROOT.resolve(OTHERS.get(name)) : current.resolve(name)))
                .as("what breaks programs written for a release (CONTRIBUTING.md, \"Compatibility\")").isEmpty();
    }

    @Test
    void namesEveryChangeThatBreaksPrograms(@TempDir Path directory) throws Exception {
        String[][] changes = {
            {"readonly tokenProvider: TokenProvider;", "readonly tokenProvider: TokenProvider; region: string;"},
            {"readonly refresh: boolean;", ""},
            {"\"connected\" | \"closed\"", "\"connected\" | \"paused\" | \"closed\""},
            {"uploadBlob(", "uploadBlobs("},
            {"propose(key: string, value: JsonValue)", "propose(key: string, value: JsonValue, more: number)"},
            {"integer(min: number, max: number)", "integer(min: number)"},
            {"set(key: string, value: JsonValue, options?: WaitOptions): Promise<PactOutcome>",
                "set(key: string, value: string): Promise<PactOutcome>"},
            {"container: Container<ContainerSchema>, limit?: number", "container: Container<ContainerSchema>"},
            {"interface UndoOutcome", "interface UndoResult"},
            {"export const SharedTallyMap: typeof SharedCounterMap;", ""},
            // These break nothing.
            {"readonly summaries?: boolean;", "readonly summaries?: boolean; readonly more?: number;"},
            {"dirty: {};", "dirty: {}; added: {};"},
            {"getPending(key: string): JsonValue | undefined;",
                "getPending(key: string): JsonValue | undefined; more(): void;"}};
        assertThat(brokenBy(changes, "d129ae21/thalweg.d.ts", directory)).containsOnly(
                "ClientOptions", "TokenRequest.refresh", "ConnectionState", "Container.uploadBlob", "Container.propose",
                "Codec.integer", "PactMap.set", "new UndoRedoStackManager", "UndoOutcome", "SharedTallyMap");
    }

    @Test
    void distinguishesMessagesThatProgramsSendFromThoseThatTheyReceive(@TempDir Path directory) throws Exception {
        String[][] changes = {
            {"| [\"signal\", Signal]", "| [\"signal\", Signal] | [\"more\"]"},
            {"interface NewName {", "interface NewName { more: string;"},
            // These break nothing.
            {"| [\"connect_document\", ConnectRequest]", "| [\"connect_document\", ConnectRequest] | [\"more\"]"},
            {"interface Health {", "interface Health { more: string;"}};
        assertThat(brokenBy(changes, "d129ae21/" + SCHEMA, directory)).containsOnly("ServerMessage", "NewName");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thalweg-full.d.ts | thalweg-matrix.d.ts | removeCols(       | deleteCols(    | SharedMatrix.removeCols
            react/index.d.ts  | react/status.d.ts   | readonly dirty:   | readonly busy: | Status.dirty
            tiptap/index.d.ts | tiptap/index.d.ts   | const Collaboration | const Other  | Collaboration
            comments/index.d.ts  | comments/index.d.ts       | reopen(    | open(     | Comments.reopen
            comments/tiptap.d.ts | comments/prosemirror.d.ts | }?: TextRange | }: TextRange | threadsAt""")
    void namesChangesInEveryFileOfAnEntryPoint(String entryPoint, String file, String before, String after,
            String member, @TempDir Path directory) throws Exception {
        Path changed = Release.copy(releases.resolve("58de32c2"), directory);
        String declarations = Files.readString(changed.resolve(file));
        assertThat(declarations).contains(before);
        Files.writeString(changed.resolve(file), declarations.replace(before, after));
        assertThat(breaking("58de32c2/" + entryPoint, changed.resolve(entryPoint))).isNotEmpty()
                .allMatch(line -> line.startsWith(member + ": "));
    }

    @ParameterizedTest
    @CsvSource({"comments/index.d.ts, CommentsOptions.text", "suggestions/index.d.ts, Suggestion"})
    void namesOptionsThatCannotBeReadAndResultsThatCannotBeBuilt(String entryPoint, String member) throws Exception {
        assertThat(breaking("ff267fd4/" + entryPoint, releases.resolve("ae5d505f/" + entryPoint), true)).singleElement()
                .asString().startsWith(member + ": ");
    }

    /** The members that are reported after texts have been replaced in released declarations. */
    private static List<String> brokenBy(String[][] changes, String released, Path directory) throws Exception {
        String declarations = Files.readString(releases.resolve(released));
        for (String[] change : changes) {
            assertThat(declarations).contains(change[0]);
            declarations = declarations.replace(change[0], change[1]);
        }
        Path changed = Files.writeString(directory.resolve("thalweg.d.ts"), declarations);
        return breaking(released, changed).stream().map(line -> line.replaceFirst(": .*", "")).toList();
    }

    private static List<String> breaking(String released, Path current) throws IOException {
        return breaking(released, current,
                !released.endsWith(SCHEMA) && ONE_WAY.stream().noneMatch(released::startsWith));
    }

    /** @param bothWays whether programs both build and read every type */
    private static synchronized List<String> breaking(String released, Path current, boolean bothWays)
            throws IOException {
        Process node = Objects.requireNonNull(comparison);
        JsonArray request = JsonArray.of(JsonValue.of(releases.resolve(released).toString()),
                JsonValue.of(current.toString()), JsonValue.of(released.endsWith(SCHEMA) ? REQUESTS : ""),
                JsonValue.of(bothWays));
        node.outputWriter(StandardCharsets.UTF_8).append(request.toString()).append('\n').flush();
        List<String> lines = new ArrayList<>();
        while (true) {
            String line = node.inputReader(StandardCharsets.UTF_8).readLine();
            assertThat(line).as("the comparison ended after printing %s", lines).isNotNull().isNotEqualTo("0 checks");
            if (line.matches("\\d+ checks")) {
                return lines;
            }
            lines.add(line);
        }
    }
}
