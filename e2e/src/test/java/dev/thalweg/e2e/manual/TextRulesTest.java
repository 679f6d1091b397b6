package dev.thalweg.e2e.manual;

import static dev.thalweg.e2e.support.Repository.ROOT;
import static dev.thalweg.e2e.support.Repository.filesEndingWith;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the text of sources and documentation that no compiler checks. */
class TextRulesTest {
    private static final int MAX_LINES = 800;

    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *``` *$");
    private static final Pattern INLINE_CODE = Pattern.compile("`[^`\n]+`");
    private static final Pattern LINK = Pattern.compile("\\[[^\\]]*\\]\\(([^)\\s]+)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+?) *$");
    private static final Pattern MISPLACED_TAG = Pattern.compile("^\\s*/?\\*+\\s*[^\\s*/].*\\s@(param|returns?|throws"
            + "|exception|see|since|deprecated|author|version|serial|apiNote|implSpec|implNote)\\b.*");
    private static final Pattern CLASS_NAME = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)[^`]*`");

    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md\\b");

    private static final Pattern FIGURE = Pattern.compile("\\d+(?:[.,]\\d+)*");

    /**
     * Hexadecimal digits and letters, except in a UUID, a decimal such as {@code 1e999999999}, or an address. Another
     * project may have no releases, so a page can name "Levee's commit 7c2e100".
     */
    private static final Pattern COMMIT = Pattern
            .compile("(?<![\\w/#-])(?<!'s commit\\s)(?!\\d+(?:e\\d+)?\\b|[a-f]+\\b)[0-9a-f]{7,40}(?![\\w-])");

    @Test
    void relativeLinksInMarkdownResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        List<Path> pages = filesEndingWith(".md");
        for (Path page : pages) {
            Matcher link = LINK.matcher(INLINE_CODE.matcher(withoutFencedCode(page)).replaceAll(""));
            while (link.find()) {
                String target = link.group(1);
                if (!target.matches("[a-z]+:.*") && !resolves(page, target)) {
                    broken.add(ROOT.relativize(page) + ": " + target);
                }
            }
        }
        assertThat(pages).isNotEmpty();
        assertThat(broken).as("links to files or headings that do not exist").isEmpty();
    }

    @Test
    void theFiguresOfTheReadmeAreThoseOfTheirBenchmarks() throws IOException {
        List<String> rows = Files.readAllLines(ROOT.resolve("README.md")).stream()
                .filter(line -> line.startsWith("|") && line.contains("(tools/bench/README.md#")).toList();
        List<String> sections = List.of(Files.readString(ROOT.resolve("tools/bench/README.md")).split("\n## "));
        assertThat(rows).isNotEmpty();
        for (String row : rows) {
            String section = sections.stream()
                    .filter(each -> row.contains("#" + anchor(each.substring(0, each.indexOf('\n'))) + ")"))
                    .findFirst().orElseThrow();
            assertThat(figures(section)).as(row).containsAll(figures(row));
        }
    }

    private static List<String> figures(String text) {
        return FIGURE.matcher(text).results().map(MatchResult::group).toList();
    }

    /** A reader cannot tell which of two commits is earlier. */
    @Test
    void theManualNamesNoCommits() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path page : filesEndingWith(".md")) {
            if (page.startsWith(ROOT.resolve("docs"))) {
                commits(withoutFencedCode(page)).forEach(commit -> named.add(ROOT.relativize(page) + ": " + commit));
            }
        }
        assertThat(named).as("commits; name a release by its number, or move the fact to CHANGELOG.md").isEmpty();
    }

    @Test
    void numbersAndWordsAreNoCommits() {
        assertThat(commits("Up to 36d8e4bc, `d390a26`: 2147483647, 1e999999999, defaced, fc1db2e8-0a00-11ee, "
                + "Levee's commit 7c2e100."))
                .containsExactly("36d8e4bc", "d390a26");
    }

    private static List<String> commits(String text) {
        return COMMIT.matcher(text).results().map(MatchResult::group).toList();
    }

    @Test
    void pagesNamedInSourcesExist() throws IOException {
        Set<String> missing = new TreeSet<>();
        for (Path file : filesEndingWith(".java", ".xml", ".ts", ".js", ".mjs", ".css", ".html")) {
            Matcher page = PAGE.matcher(Files.readString(file));
            while (page.find()) {
                if (!Files.exists(ROOT.resolve(page.group()))) {
                    missing.add(ROOT.relativize(file) + ": " + page.group());
                }
            }
        }
        assertThat(missing).as("pages that were renamed or removed").isEmpty();
    }

    @Test
    void classesNamedInDocumentationExist() throws IOException {
        Set<String> classes = filesEndingWith(".java").stream()
                .map(file -> file.getFileName().toString().replace(".java", "")).collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>();
        for (Path page : filesEndingWith(".md")) {
            // Other pages also name classes of the JDK and of libraries.
            boolean all = Stream.of("docs/architecture.md", "core/README.md", "server/README.md", "jvm/README.md",
                    "service/README.md", "integrations/README.md", "browser/README.md").map(ROOT::resolve)
                    .anyMatch(page::equals);
            Matcher name = CLASS_NAME.matcher(withoutFencedCode(page));
            while (name.find()) {
                boolean placeholder = name.group(1).matches("X[A-Z].*|.*X");
                if ((all && !placeholder || name.group(1).matches(".*(Test|IT)")) && !classes.contains(name.group(1))) {
                    missing.add(ROOT.relativize(page) + ": " + name.group(1));
                }
            }
        }
        assertThat(missing).as("classes that were renamed or removed").isEmpty();
    }

    @Test
    void javadocBlockTagsStartTheirLine() throws IOException {
        List<String> misplaced = new ArrayList<>();
        for (Path file : filesEndingWith(".java", ".d.ts")) {
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (MISPLACED_TAG.matcher(lines.get(i)).matches()) {
                    misplaced.add(ROOT.relativize(file) + ":" + (i + 1) + ": " + lines.get(i).strip());
                }
            }
        }
        assertThat(misplaced).as("block tags in the middle of a line, which Javadoc prints as text").isEmpty();
    }

    /** Declarations are exempt: an ES module has one file of them. */
    @Test
    void sourceFilesAreShort() throws IOException {
        Map<String, Integer> tooLong = new HashMap<>();
        for (Path file : filesEndingWith(".java", ".js", ".mjs", ".ts", ".css")) {
            int lines = Files.readAllLines(file).size();
            // Declarations and the facade are mostly documentation.
            if (lines > MAX_LINES && !file.toString().endsWith(".d.ts") && !file.endsWith("ThalwegClient.java")) {
                tooLong.put(ROOT.relativize(file).toString(), lines);
            }
        }
        assertThat(tooLong).as("source files with more than " + MAX_LINES + " lines; split them by responsibility")
                .isEmpty();
    }

    private static boolean resolves(Path page, String target) throws IOException {
        int hash = target.indexOf('#');
        String path = hash < 0 ? target : target.substring(0, hash);
        Path file = path.isEmpty() ? page : page.resolveSibling(path).normalize();
        if (!Files.exists(file)) {
            return false;
        }
        return hash < 0 || file.toString().endsWith(".md") && anchors(file).contains(target.substring(hash + 1));
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
    }

    /** The anchors of a page's headings, as GitHub generates them. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        Matcher heading = HEADING.matcher(withoutFencedCode(page));
        while (heading.find()) {
            String anchor = anchor(heading.group(1));
            String unique = anchor;
            for (int i = 1; !anchors.add(unique); i++) {
                unique = anchor + "-" + i;
            }
        }
        return anchors;
    }

    private static String withoutFencedCode(Path page) throws IOException {
        return FENCED_CODE.matcher(Files.readString(page)).replaceAll("");
    }
}
