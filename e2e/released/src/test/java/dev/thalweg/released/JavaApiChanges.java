package dev.thalweg.released;

import dev.thalweg.released.JavaApi.Demand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the API of a build with a released one, which a file keeps: names of types, each above its indented lines. */
final class JavaApiChanges {
    private static final String INDENT = "  ";
    private static final String ITSELF = "the type itself";

    private JavaApiChanges() {}

    static Map<String, Set<String>> read(Path file) throws IOException {
        Map<String, Set<String>> types = new TreeMap<>();
        Set<String> lines = new LinkedHashSet<>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(INDENT)) {
                lines.add(line.substring(INDENT.length()));
            } else {
                lines = new LinkedHashSet<>();
                types.put(line, lines);
            }
        }
        return types;
    }

    /** Adds types and lines to a file. Its lines stay, also those of members that are inherited now. */
    static void add(Path file, Map<String, Set<String>> added) throws IOException {
        Map<String, Set<String>> types = read(file);
        added.forEach((name, described) -> types.computeIfAbsent(name, key -> new LinkedHashSet<>()).addAll(described));
        List<String> lines = new ArrayList<>();
        types.forEach((name, described) -> {
            lines.add(name);
            described.forEach(line -> lines.add(INDENT + line));
        });
        Files.write(file, lines);
    }

    /** What programs written for the released API would miss, each with the name of its type. */
    static Set<String> breaking(Map<String, Set<String>> released, JavaApi api) {
        Set<String> changes = new LinkedHashSet<>();
        released.forEach((name, lines) -> {
            Set<String> offered = api.offers(name);
            if (offered == null) {
                changes.add("removed: " + name);
                return;
            }
            lines.stream().filter(line -> !offered.contains(line))
                    .forEach(line -> changes.add("removed or changed: " + name + ": " + line + similar(line, offered)));
            // Programs that tell all cases apart lack the new one.
            offered.stream().filter(line -> isCase(line) && !lines.contains(line) && lines.stream()
                    .anyMatch(JavaApiChanges::isCase)).forEach(line -> changes.add("new case: " + name + ": " + line));
            if (lines.stream().anyMatch(line -> line.startsWith("open ") && member(line).equals(ITSELF))) {
                for (Demand demand : api.demands(name)) {
                    if (!isKnown(demand, name, released)) {
                        String owner = released.containsKey(demand.owner()) ? demand.owner() : name;
                        changes.add("new abstract method: " + owner + ": " + demand.method());
                    }
                }
            }
        });
        return changes;
    }

    /* What members of the same name there are now. */
    private static String similar(String line, Set<String> offered) {
        String name = member(line);
        String now = offered.stream().filter(other -> member(other).equals(name)).limit(4)
                .collect(Collectors.joining("; "));
        return now.isEmpty() ? "" : " (now " + now + ")";
    }

    private static String member(String line) {
        if (line.matches("(open )?(inner )?(class|interface|record|enum|annotation_type)\\b.*")) {
            return ITSELF;
        }
        return line.replaceAll("\\(.*", "").replaceAll(".* ", "");
    }

    private static boolean isCase(String line) {
        return line.startsWith("permits ") || line.startsWith("case ");
    }

    /* Whether a subclass of the released type had to have this method, too. */
    private static boolean isKnown(Demand demand, String name, Map<String, Set<String>> released) {
        Set<String> lines = Objects.requireNonNull(released.get(name));
        return lines.stream().anyMatch(line -> line.matches("is \\Q" + demand.owner() + "\\E(<.*)?"))
                && !released.containsKey(demand.owner())
                || demand.seen().entrySet().stream()
                        .anyMatch(seen -> released.getOrDefault(seen.getKey(), Set.of()).contains(seen.getValue()));
    }
}
