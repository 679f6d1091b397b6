package dev.thalweg.e2e.support;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The project {@code e2e/editors}, which has the editors for the tests of their bindings. */
public final class EditorPages {
    private static final String PROJECT = "e2e/editors";

    private EditorPages() {}

    /** Bundles {@code NAME.page.mjs}, and serves it as {@code /NAME.html}. */
    public static StaticServer serve(String name) throws IOException {
        Path project = Samples.install(PROJECT);
        ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString(), name).run();
        return StaticServer.of(project.resolve("target"));
    }

    /** Runs {@code NAME.test.mjs} in Node.js, and returns its output. Throws if it fails. */
    public static List<String> runInNode(String name) throws IOException {
        Path project = Samples.install(PROJECT);
        ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString()).run();
        return ProcessCommand.of("node", "--preserve-symlinks", name + ".test.mjs").folder(project)
                .limit(Duration.ofMinutes(15)).run().lines().toList();
    }

    /** Shows the draft of an input method in the element with the focus, in place of its previous draft. */
    public static void compose(Page page, String draft) {
        JsonObject parameters = new JsonObject();
        parameters.addProperty("text", draft);
        parameters.addProperty("selectionStart", draft.length());
        parameters.addProperty("selectionEnd", draft.length());
        CDPSession session = page.context().newCDPSession(page);
        session.send("Input.imeSetComposition", parameters);
        session.detach();
    }

    /** Presses a key that an input method takes, as keyboards do before each draft. */
    public static void pressProcessKey(Page page) {
        JsonObject parameters = new JsonObject();
        parameters.addProperty("type", "rawKeyDown");
        parameters.addProperty("key", "Process");
        parameters.addProperty("windowsVirtualKeyCode", 229);
        CDPSession session = page.context().newCDPSession(page);
        session.send("Input.dispatchKeyEvent", parameters);
        session.detach();
    }

    /** Replaces the draft of an input method by the final text. */
    public static void commit(Page page, String text) {
        page.keyboard().insertText(text);
    }
}
