package dev.thalweg.shrink;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the source maps of the Closure Compiler usable on other machines. */
final class SourceMaps {
    private static final Pattern SOURCES = Pattern.compile("(?m)^\"sources\":(\\[.*\\]),$");

    private SourceMaps() {}

    /**
     * Names the sources of a map relative to the folder {@code src} beside the program.
     *
     * @param folder in which the program was compiled
     * @param copied whether TeaVM has copied the sources to {@code src}
     */
    static String portable(String map, Path folder, boolean copied) {
        Matcher found = SOURCES.matcher(map);
        if (!found.find()) {
            throw new IllegalArgumentException("the source map in " + folder + " lists no sources");
        }
        String prefix = Pattern.quote(folder.getFileName() + "/");
        String sources = found.group(1).replace("\\\\", "/").replaceAll("(?<=[\\[,]\")[^\"]*?" + prefix, "");
        // Bundlers warn about each source that is neither a file nor in the map.
        String contents = copied ? "" : "\"sourcesContent\":" + sources.replaceAll("\"[^\"]*\"", "\"\"") + ",";
        return map.substring(0, found.start()) + "\"sourceRoot\":\"src/\",\"sources\":" + sources + "," + contents
                + map.substring(found.end());
    }
}
