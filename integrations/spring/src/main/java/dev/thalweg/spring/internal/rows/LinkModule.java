package dev.thalweg.spring.internal.rows;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.internal.SchemaFunction;
import dev.thalweg.schema.internal.Declarations;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the JavaScript module that describes a link to {@code thalweg-document}; see {@code document/requests.ts}. */
public final class LinkModule {
    private LinkModule() {}

    /** Returns the source for a link that has started. */
    public static String of(LinkDefinition link) {
        SchemaFunction schema = TypeScriptSchema.of(link.type).withFormats().asFunction();
        String tree = Objects.requireNonNull(Declarations.get().parts(link.type)).stream()
                .filter(part -> part.root() != null && Declarations.get().values(part.root()) == link.record)
                .findFirst().orElseThrow().key();
        return "export const link = { tree: " + JsonValue.of(tree).toJson()
                + ", fields: " + array(Stream.of(link.record.getRecordComponents()).map(RecordComponent::getName))
                + ", text: " + texts(link, PlainText.class) + ", html: " + texts(link, HtmlText.class)
                + ", comments: " + link.hasComments() + ", full: " + schema.needsFullClient() + " };\n\n"
                + "export default " + schema.source() + ";\n";
    }

    private static String texts(LinkDefinition link, Class<? extends TextFormat> format) {
        return array(link.texts.keySet().stream().filter(name -> format.isInstance(link.texts.get(name))).sorted());
    }

    private static String array(Stream<String> names) {
        return names.map(name -> JsonValue.of(name).toJson()).collect(Collectors.joining(", ", "[", "]"));
    }
}
