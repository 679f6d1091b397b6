package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A reviewer who opens a Word file in LibreOffice, edits it and saves it. */
public final class LibreOffice implements AutoCloseable {
    private static final String SCRIPT = """
            import os, pathlib, subprocess, sys, time, uno
            from com.sun.star.beans import PropertyValue
            from com.sun.star.connection import NoConnectException

            file, name, edits = pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[3]
            pipe = f"pipe,name=review{os.getpid()};urp;"
            office = subprocess.Popen(["soffice", "--headless", "--norestore", "--accept=" + pipe,
                                       "-env:UserInstallation=" + (file.parent / "profile").as_uri()])
            resolver = uno.getComponentContext().ServiceManager.createInstance("com.sun.star.bridge.UnoUrlResolver")
            while office.poll() is None:
                try:
                    services = resolver.resolve("uno:" + pipe + "StarOffice.ServiceManager")
                    break
                except NoConnectException:
                    time.sleep(0.2)

            def option(key, value):
                return (PropertyValue(Name=key, Value=value),)

            def find(words):
                search = document.createSearchDescriptor()
                search.SearchString = words
                return document.findFirst(search)

            def comment(words, body):
                note = document.createInstance("com.sun.star.text.textfield.Annotation")
                note.Author, note.Content = name, body
                words.Text.insertTextContent(words, note, True)

            desktop = services.createInstance("com.sun.star.frame.Desktop")
            try:
                settings = services.createInstance("com.sun.star.configuration.ConfigurationProvider")
                user = settings.createInstanceWithArguments("com.sun.star.configuration.ConfigurationUpdateAccess",
                                                            option("nodepath", "/org.openoffice.UserProfile/Data"))
                user.givenname, user.sn = name, ""
                user.commitChanges()
                document = desktop.loadComponentFromURL(file.as_uri(), "_blank", 0, option("Hidden", True))
                exec(edits)
                document.store()
                document.close(True)
            finally:
                try:
                    desktop.terminate()
                except uno.getClass("com.sun.star.lang.DisposedException"):
                    pass
                office.wait()
            """;

    private final Process process;
    private final Path log;

    /** @param edits statements in Python, which can use {@code document}, {@code find} and {@code comment} */
    public LibreOffice(Path file, String name, String edits) throws IOException {
        log = file.resolveSibling("libreoffice.log");
        process = new ProcessBuilder(InstalledProgram.pythonForLibreOffice(), "-c", SCRIPT, file.toString(), name,
                edits).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    public void awaitSaved() throws InterruptedException, IOException {
        boolean saved = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
        assertThat(saved).as("LibreOffice has saved the file: %s", Files.readString(log)).isTrue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
