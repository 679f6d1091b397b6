package dev.thalweg.e2e.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A complete program in the documentation: a fenced block with the word {@code program} after its language.
 *
 * @param page     relative to {@code docs}, such as {@code data/maps.md}
 * @param number   its position among the page's programs in this language, from 1
 * @param language such as {@code java}
 * @param text     without the fence
 */
public record DocumentedProgram(String page, int number, String language, String text) {
    /** The address of the service in all programs. */
    static final String SERVICE = "http://localhost:7070";

    private static final Path DOCS = Path.of(System.getProperty("thalweg.root"), "docs");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)( program)?\n(.*?)^```$");
    private static final Pattern COMPACT = Pattern.compile("(?m)^void main\\(");
    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");
    private static final Pattern PRINTED = Pattern.compile("(?m)// prints (.+)$");

    /** Returns the programs in one language. */
    public static List<DocumentedProgram> in(String language) throws IOException {
        return blocks(DOCS, language, true);
    }

    /** Returns the programs in one language of the manual in another folder than the repository. */
    public static List<DocumentedProgram> in(Path root, String language) throws IOException {
        return blocks(root.resolve("docs"), language, true);
    }

    /** Returns the blocks in one language that are only a part of a program. */
    public static List<DocumentedProgram> partsIn(String language) throws IOException {
        return blocks(DOCS, language, false);
    }

    private static List<DocumentedProgram> blocks(Path docs, String language, boolean complete) throws IOException {
        List<DocumentedProgram> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(docs)) {
            for (Path file : files.filter(DocumentedProgram::isPage).sorted().toList()) {
                Matcher block = BLOCK.matcher(read(file));
                String page = docs.relativize(file).toString();
                int number = 0;
                while (block.find()) {
                    if (block.group(1).equals(language) && complete == (block.group(2) != null)) {
                        found.add(new DocumentedProgram(page, ++number, language, block.group(3)));
                    }
                }
            }
        }
        return found;
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md") && !file.startsWith(DOCS.resolve("node_modules"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the name of a Java program's class, under which it must be saved. A compact source file declares none, and gets
     * one such as {@code data_maps_2}.
     */
    public String className() {
        if (COMPACT.matcher(text).find()) {
            return page.replaceFirst("\\.md$", "").replaceAll("\\W", "_") + "_" + number;
        }
        Matcher name = CLASS.matcher(text);
        if (!name.find()) {
            throw new IllegalStateException("a program in " + page + " has no class");
        }
        return name.group(1);
    }

    /** Returns the lines that the program prints according to its comments. */
    public List<String> printed() {
        return PRINTED.matcher(text).results().map((MatchResult line) -> line.group(1)).toList();
    }

    /** Returns the program for a service at another address. */
    public String textFor(String service) {
        return text.replace(SERVICE, service);
    }
}
