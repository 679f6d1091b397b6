package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonObject;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.MessageCodec;
import dev.thalweg.testkit.schema.SchemaFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the files that {@code ./dev schema} writes with programs from npm. */
@Tag("interop")
class SchemaIT {
    private static final String PROJECT = "e2e/schema";

    @TempDir
    Path folder;

    private static String line(String type, JsonObject value, boolean valid) {
        return JsonObject.builder().put("type", type).put("value", value).put("valid", valid).build().toJson();
    }

    /** Ajv accepts all random messages, but none that lacks a required member. */
    @Test
    void validateMessages() throws Exception {
        Path project = Samples.install(PROJECT);
        List<String> messages = new ArrayList<>();
        for (MessageCodec codec : MessageCodec.all()) {
            for (JsonObject sample : codec.samples()) {
                messages.add(line(codec.name(), sample, true));
            }
            for (JsonType.Member member : codec.members()) {
                messages.add(line(codec.name(), MessageCodec.without(codec.samples().get(0), member),
                        !member.required()));
            }
        }
        Path file = Files.write(folder.resolve("messages.jsonl"), messages);
        assertThat(ProcessCommand.of("node", project.resolve("check.mjs").toString(), SchemaFiles.SCHEMA.toString(),
                SchemaFiles.API.toString(), file.toString()).run().strip())
                .isEqualTo(messages.size() + " messages, OpenAPI valid");
    }

    @Test
    void compileWithTypeScript() throws Exception {
        Path project = Samples.install(PROJECT);
        Path program = Files.writeString(folder.resolve("program.ts"), """
                import type { Nack, ServerMessage, WebhookEvent } from "./thalweg.js";
                export function latest(event: WebhookEvent): number | undefined {
                  return event.type === "document.edited" ? event.data.sequenceNumber : undefined;
                }
                export function nacks([name, ...rest]: ServerMessage): Nack[] {
                  return name === "nack" ? (rest[1] as Nack[]) : [];
                }
                // @ts-expect-error
                export const incomplete: Nack = { sequenceNumber: 1 };
                """);
        Files.copy(SchemaFiles.TYPES, folder.resolve("thalweg.d.ts"));
        assertThat(ProcessCommand.of("node", project.resolve("node_modules/typescript/bin/tsc").toString(), "--noEmit",
                "--strict", "--target", "es2022", "--module", "nodenext", "--moduleResolution", "nodenext",
                program.toString()).run()).isEmpty();
    }
}
