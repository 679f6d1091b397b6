package dev.thalweg.dds.directory.internal;

import java.util.ArrayList;
import java.util.List;

/** Operations on POSIX paths. */
public final class Paths {
    public static final String ROOT = "/";
    /** The maximum number of names in the path of an operation. A summary is nested twice as deep. */
    public static final int MAX_DEPTH = 250;

    private Paths() {}

    /** Returns the names on an absolute path and resolves {@code .} and {@code ..}. */
    public static List<String> names(String absolutePath) {
        // Fast path for the most common directories: the root and its direct subdirectories.
        if (absolutePath.startsWith(ROOT) && absolutePath.indexOf('/', 1) < 0 && absolutePath.indexOf('.', 1) != 1) {
            return absolutePath.length() == 1 ? List.of() : List.of(absolutePath.substring(1));
        }
        List<String> names = new ArrayList<>();
        int from = 0;
        int length = absolutePath.length();
        while (from < length) {
            int slash = absolutePath.indexOf('/', from);
            int to = slash < 0 ? length : slash;
            String name = absolutePath.substring(from, to);
            if (name.equals("..")) {
                if (!names.isEmpty()) {
                    names.remove(names.size() - 1);
                }
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
            from = to + 1;
        }
        return names;
    }

    public static String join(String path, String name) {
        return path.equals(ROOT) ? ROOT + name : path + "/" + name;
    }

    /** Returns the absolute path for a path relative to a directory. An absolute path is returned unchanged. */
    public static String resolve(String from, String path) {
        return path.startsWith(ROOT) ? path : from + "/" + path;
    }

    /** Throws an {@link IllegalArgumentException} if a subdirectory cannot have this name. */
    public static void requireName(String name) {
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.indexOf('/') >= 0) {
            throw new IllegalArgumentException(
                    "the name of a subdirectory must not be empty, \".\" or \"..\" or contain a slash, was \"" + name
                            + '"');
        }
    }
}
