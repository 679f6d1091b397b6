package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.example.pages.Commands;
import org.jspecify.annotations.Nullable;

/** A tab with the program {@link Commands}. {@code -Dthalweg.pages.target=wasm} runs it as WebAssembly. */
record CommandedPage(Site.Tab tab) {
    static CommandedPage open(Site site, BrowserContext device, String backend) {
        Site.Tab tab = site.open(device, Commands.class, System.getProperty("thalweg.pages.target", "js"), backend);
        tab.line("ready");
        return new CommandedPage(tab);
    }

    void reload() {
        tab.lines().clear();
        tab.page().reload();
        tab.line("ready");
    }

    /** Returns an object with the {@code result} or the {@code failure} of a command. */
    JsonObject run(JsonObject command) throws ProtocolException {
        return (JsonObject) JsonValue.parse((String) tab.page().evaluate("""
                command => Promise.race([run(command), new Promise((_, fail) => setTimeout(fail, 30_000, command))])""",
                command.toJson()));
    }

    /** Runs a command that must succeed, with the names and values of its other members. */
    @Nullable
    JsonValue ask(String name, String... members) throws ProtocolException {
        JsonObject reply = run(command(name, members));
        assertThat(reply.get("failure")).as("%s in a page with %s", name, tab.lines()).isNull();
        return reply.get("result");
    }

    /** Runs a command that must fail, and returns its failure. */
    JsonObject failure(String name, String... members) throws ProtocolException {
        return run(command(name, members)).object("failure");
    }

    private static JsonObject command(String name, String... members) {
        JsonObject.Builder command = JsonObject.builder().put("ask", name);
        for (int i = 0; i < members.length; i += 2) {
            command.put(members[i], members[i + 1]);
        }
        return command.build();
    }
}
