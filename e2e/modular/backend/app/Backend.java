package app;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import java.nio.file.Path;
import tools.jackson.databind.json.JsonMapper;

/** Starts a service on a folder twice, and runs the client each time. Argument: the folder. */
public final class Backend {
    private static final String KEY = "a key for the test of the module path";

    public static void main(String[] args) throws Exception {
        for (int i = 0; i < 2; i++) {
            try (var service = EmbeddedService.builder().folder(Path.of(args[0])).tenant("acme", KEY).port(0).start()) {
                Client.main(new String[] {service.address(), "acme", KEY});
            }
        }
        System.out.println(JsonMapper.builder().findAndAddModules().build()
                .writeValueAsString(JsonValue.parse("{\"a\":[1]}")));
    }
}
