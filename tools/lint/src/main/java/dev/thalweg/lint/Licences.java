package dev.thalweg.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the licences and notices of the libraries that a jar bundles into one file. It runs as a source file, on the JDK
 * that runs Maven.
 */
public final class Licences {
    private static final Pattern TEXT = Pattern.compile("(?i)(.*/)?[^/]*(licen[cs]e|notice|copying)[^/]*(?<!\\.class)");
    /* The jar has the text of the first as its own licence, and the second demands no notice. */
    private static final Pattern WITHOUT_TEXT = Pattern.compile(".*Apache.*2\\.0.*|MIT-0");

    private Licences() {}

    /**
     * Writes the file, or fails if a library's licence needs a text that neither it nor the folder has.
     *
     * @param arguments the class path, the local Maven repository, a folder with texts named {@code GROUP.txt}, and the
     *                  file to write
     * @throws IOException if a library or its POM cannot be read
     */
    public static void main(String[] arguments) throws IOException {
        Path repository = Path.of(arguments[1]);
        StringBuilder list = new StringBuilder(
                "This jar contains the following libraries. The text of the Apache License"
                        + " 2.0 is in META-INF/LICENSE.\n\n");
        Map<String, List<String>> librariesByText = new LinkedHashMap<>();
        for (Path jar : Stream.of(arguments[0].split(File.pathSeparator, -1)).map(Path::of).sorted().toList()) {
            if (!jar.startsWith(repository) || jar.startsWith(repository.resolve("dev/thalweg"))) {
                continue;
            }
            Path place = repository.relativize(jar);
            int depth = place.getNameCount();
            String group = place.subpath(0, depth - 3).toString().replace(File.separatorChar, '.');
            String library = group + ":" + place.getName(depth - 3) + ":" + place.getName(depth - 2);
            List<String> names = declared(repository, library);
            List<String> texts = texts(jar);
            Path supplied = Path.of(arguments[2], group + ".txt");
            if (Files.exists(supplied)) {
                texts.add(Files.readString(supplied).strip());
            }
            if (texts.isEmpty() && names.stream().noneMatch(WITHOUT_TEXT.asMatchPredicate())) {
                throw new IOException(library + " has no text of its licence " + names + ". Put it in " + supplied);
            }
            list.append(library).append(": ").append(String.join("; ", names)).append('\n');
            texts.forEach(text -> librariesByText.computeIfAbsent(text, key -> new ArrayList<>()).add(library));
        }
        librariesByText.forEach((text, libraries) -> list.append("\n== ").append(String.join("\n== ", libraries))
                .append("\n\n").append(text).append('\n'));
        Files.writeString(Path.of(arguments[3]), list);
    }

    private static List<String> texts(Path jar) throws IOException {
        List<String> texts = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (TEXT.matcher(entry.getName()).matches()) {
                    texts.add(new String(zip.getInputStream(entry).readAllBytes(), UTF_8).strip());
                }
            }
        }
        return texts;
    }

    /* Returns the names of the licences in the POM of GROUP:ARTIFACT:VERSION, or in its nearest parent that has any. */
    private static List<String> declared(Path repository, String library) throws IOException {
        String[] parts = library.split(":", -1);
        String pom = new String(Files.readAllBytes(repository.resolve(
                Path.of(parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + ".pom"))), UTF_8);
        List<String> names = elements(pom, "license").stream().flatMap(each -> elements(each, "name").stream())
                .toList();
        List<String> parent = elements(pom, "parent");
        return !names.isEmpty() || parent.isEmpty() ? names
                : declared(repository, String.join(":", Stream.of("groupId", "artifactId", "version")
                        .map(name -> elements(parent.get(0), name).get(0)).toList()));
    }

    private static List<String> elements(String xml, String name) {
        Matcher matcher = Pattern.compile("<" + name + ">(.*?)</" + name + ">", Pattern.DOTALL).matcher(xml);
        return matcher.results().map(match -> match.group(1).strip()).toList();
    }
}
