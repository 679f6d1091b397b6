package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.example.pages.Programs;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake in a page's code loses no edit that was complete, and saves no half of one. */
@Tag("slow")
class MistakesTest {
    @AutoClose
    private static Site site;

    @BeforeAll
    static void start() throws Exception {
        site = new Site();
    }

    static Stream<Arguments> exceptions() {
        return Stream.of("js", "wasm").flatMap(target -> Stream.of(
                Arguments.of(target, "null", "NullPointerException"),
                Arguments.of(target, "index", "ArrayIndexOutOfBoundsException"),
                Arguments.of(target, "cast", "ClassCastException"),
                Arguments.of(target, "division", "ArithmeticException"),
                Arguments.of(target, "size", "NegativeArraySizeException"),
                Arguments.of(target, "browser", "Exception")));
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void anExceptionRevertsItsEditAndLeavesTheClientUsable(String target, String kind, String exception) {
        try (BrowserContext device = site.device()) {
            String id = UUID.randomUUID().toString();
            Site.Tab tab = run(device, target, id, "edit", kind);
            assertThat(tab.line("caught")).contains(exception);
            assertThat(tab.lines()).contains("usable");
            assertThat(keys(id)).containsExactlyInAnyOrder("before", "after");
        }
    }

    static Stream<Arguments> overflows() {
        return Stream.of("js", "wasm").flatMap(target -> Stream.concat(
                Stream.of("edit", "event", "listener", "future").map(place -> Arguments.of(target, place, "recursion")),
                Stream.of(Arguments.of(target, "edit", "nested edits"))));
    }

    @ParameterizedTest
    @MethodSource("overflows")
    void aStackOverflowLeavesTheClientUsableOrTheWorkInItsStore(String target, String place, String kind) {
        try (BrowserContext device = site.device()) {
            String id = UUID.randomUUID().toString();
            Site.Tab tab = run(device, target, id, place, kind);
            if (tab.lines().contains("usable")) {
                assertThat(target).isEqualTo("js");
                assertThat(keys(id)).contains("after");
            } else {
                assertThat(tab.line("closed")).containsAnyOf("an error of WebAssembly", "has not ended in its turn");
                tab.page().close();
                assertThat(run(device, target, id, "", "none").lines()).contains("usable");
            }
            assertThat(keys(id)).contains("before").doesNotContain("half");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void withoutAStoreTheTabKeepsThatWork(String target) {
        try (BrowserContext device = site.device()) {
            String id = UUID.randomUUID().toString();
            Site.Tab tab = site.open(device, Programs.class, target, "mistake", site.service.address(), id, "edit",
                    "nested edits", "");
            tab.line("end");
            if (!tab.lines().contains("usable")) {
                assertThat(keys(id)).isEmpty();
                tab.lines().clear();
                site.open(tab, "thalweg-page.js", "Programs", target, "mistake", site.service.address(), id, "", "none",
                        "").line("usable");
            }
            assertThat(keys(id)).contains("before").doesNotContain("half");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void anUncaughtExceptionShowsItsClassAndMessage(String target) {
        try (BrowserContext device = site.device()) {
            Site.Tab tab = site.open(device, Programs.class, target, "uncaught");
            tab.page().waitForCondition(() -> tab.lines().size() >= 2);
            assertThat(tab.lines()).satisfiesExactly(
                    line -> assertThat(line).contains("Uncaught exception: java.lang.NullPointerException"),
                    line -> assertThat(line)
                            .contains("Uncaught exception: java.lang.IllegalStateException: no order is open"));
        }
    }

    private static Site.Tab run(BrowserContext device, String target, String id, String place, String kind) {
        Site.Tab tab = site.open(device, Programs.class, target, "mistake", site.service.address(), id, place, kind,
                "mistakes");
        tab.line("end");
        return tab;
    }

    private static List<String> keys(String id) {
        return site.service.client("backend").read(id, map -> List.copyOf(map.keys())).join();
    }
}
