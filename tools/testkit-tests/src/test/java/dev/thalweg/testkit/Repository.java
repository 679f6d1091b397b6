package dev.thalweg.testkit;

import java.nio.file.Path;

/** Locates files independently of the working directory of the tests. */
public final class Repository {
    private Repository() {}

    /** Returns the root of the repository. */
    public static Path root() {
        String root = System.getProperty("thalweg.root");
        return root == null ? Path.of("").toAbsolutePath() : Path.of(root);
    }
}
