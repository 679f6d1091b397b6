package dev.thalweg.testkit.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A headless Chromium for tests and benchmarks. It uses the installed browser or the one downloaded by Playwright, and
 * installs one when there is neither.
 *
 * <p>A test uses one instance for all its pages and closes it at the end.
 */
public final class Browsers implements AutoCloseable {
    private static final String NONE = "There is no Chromium for the browser tests: install one (on Debian or Ubuntu,"
            + " as root: apt-get install chromium-headless-shell).";
    /** Chromium without its user interface, which is otherwise started for each context even if nobody sees it. */
    private static final String SHELL = "chromium-headless-shell";
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome",
            "google-chrome-stable", "Google Chrome", "Chromium", SHELL);
    private static final List<String> PLACES = List.of("/usr/bin", "/usr/local/bin", "/snap/bin",
            "/Applications/Google Chrome.app/Contents/MacOS", "/Applications/Chromium.app/Contents/MacOS");

    private final Playwright playwright;
    private final Browser browser;
    private final Optional<Path> executable;

    private Browsers(Playwright playwright, Browser browser, Optional<Path> executable) {
        this.playwright = playwright;
        this.browser = browser;
        this.executable = executable;
    }

    /** Installs Chromium when it is missing, so that tests that run in parallel find it. */
    public static void main(String[] arguments) {
        installMissing();
    }

    /** Starts the browser within a second or two; when it has to be installed first, within minutes. */
    public static Browsers launch() {
        return launch(flags(), NAMES);
    }

    /**
     * Starts a browser for tests, preferably the headless shell. Its pages are open for seconds only, so it does not
     * optimize their programs.
     */
    public static Browsers launchForTests() {
        List<String> flags = flags();
        flags.add("--js-flags=--no-opt --no-maglev --liftoff-only");
        return launch(flags, Stream.concat(Stream.of(SHELL), NAMES.stream()).toList());
    }

    private static Browsers launch(List<String> flags, List<String> names) {
        installMissing();
        Optional<Path> executable = installed(names);
        Playwright playwright = Playwright.create(environment());
        try {
            LaunchOptions options = new LaunchOptions().setHeadless(true).setArgs(flags);
            executable.ifPresent(options::setExecutablePath);
            return new Browsers(playwright, playwright.chromium().launch(options), executable);
        } catch (RuntimeException failure) {
            playwright.close();
            throw failure;
        }
    }

    /** Starts another browser, whose data stay in a folder. Closing the result ends it. */
    public BrowserContext launchWithProfile(Path profile) {
        var options = new BrowserType.LaunchPersistentContextOptions().setHeadless(true).setArgs(flags());
        executable.ifPresent(options::setExecutablePath);
        return playwright.chromium().launchPersistentContext(profile, options);
    }

    /** Returns the browser, in which each test opens a context of its own. */
    public Browser browser() {
        return browser;
    }

    @Override
    public void close() {
        playwright.close();
    }

    private static List<String> flags() {
        List<String> flags = new ArrayList<>(List.of("--disable-dev-shm-usage", "--disable-gpu", "--disable-quic",
                "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"));
        if (isRoot()) {
            flags.add("--no-sandbox");
        }
        return flags;
    }

    private static Playwright.CreateOptions environment() {
        return new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1"));
    }

    private static Optional<Path> installed(List<String> names) {
        List<String> places = new ArrayList<>(PLACES);
        places.addAll(Arrays.asList(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)));
        return names.stream().flatMap(name -> places.stream().map(place -> Path.of(place, name)))
                .filter(Files::isExecutable).filter(Files::isRegularFile).findFirst();
    }

    private static boolean playwrightHasOne() {
        try (Playwright playwright = Playwright.create(environment())) {
            return Files.isExecutable(Path.of(playwright.chromium().executablePath()));
        }
    }

    private static void installMissing() {
        if (installed(NAMES).isEmpty() && !playwrightHasOne()) {
            install();
        }
    }

    private static void install() {
        if (isRoot() && Files.exists(Path.of("/etc/debian_version"))) {
            say("Installing Chromium for the browser tests with apt-get");
            boolean fetched = run(ProcessCommand.of("apt-get", "update"))
                    && run(ProcessCommand.of("apt-get", "install", "-y", "--no-install-recommends", SHELL)
                            .environment(Map.of("DEBIAN_FRONTEND", "noninteractive")));
            if (fetched && installed(NAMES).isPresent()) {
                return;
            }
        }
        say("Downloading Chromium for the browser tests with Playwright");
        boolean fetched = run(ProcessCommand.java(List.of("-cp", System.getProperty("java.class.path"),
                "com.microsoft.playwright.CLI", "install", "chromium")));
        if (!fetched || !playwrightHasOne()) {
            throw new IllegalStateException(NONE);
        }
    }

    /** Runs a command; prints its output and returns false when it fails or takes longer than ten minutes. */
    private static boolean run(ProcessCommand command) {
        try {
            command.limit(Duration.ofMinutes(10)).run();
            return true;
        } catch (IOException | IllegalStateException failure) {
            say(String.valueOf(failure.getMessage()));
            return false;
        }
    }

    private static boolean isRoot() {
        try {
            Path self = Path.of("/proc/self");
            return Files.exists(self) && Files.getAttribute(self, "unix:uid").equals(0);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void say(String line) {
        System.out.println(line);
    }
}
