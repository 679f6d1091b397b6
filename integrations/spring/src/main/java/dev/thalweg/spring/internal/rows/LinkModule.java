package dev.thalweg.spring.internal.rows;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.internal.PageSchemas;
import dev.thalweg.jvm.internal.SchemaFunction;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.PlainText;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes a link that has started to {@code thalweg-document}; see {@code specifications/document-element.md}. */
public final class LinkModule {
    private LinkModule() {}

    /** Returns the source of a JavaScript module. */
    public static String of(LinkDefinition link) {
        SchemaFunction schema = PageSchemas.asFunction(TypeScriptSchema.of(link.type).withFormats());
        return "export const link = " + members(link, schema).toJson() + ";\n\nexport default " + schema.source()
                + ";\n";
    }

    /** Returns the same as data, for pages that send headers, which an import cannot have. */
    public static JsonObject json(LinkDefinition link) {
        TypeScriptSchema schema = TypeScriptSchema.of(link.type);
        return JsonObject.of("link", members(link, PageSchemas.asFunction(schema)), "schema",
                PageSchemas.asJson(schema));
    }

    /** Returns the name of the part with the record. */
    static String tree(LinkDefinition link) {
        return Objects.requireNonNull(Declarations.get().parts(link.type)).stream()
                .filter(part -> part.root() != null && Declarations.get().values(part.root()) == link.record)
                .findFirst().orElseThrow().key();
    }

    private static JsonObject members(LinkDefinition link, SchemaFunction schema) {
        return JsonObject.builder().put("tree", tree(link))
                .put("fields", JsonArray
                        .ofStrings(Stream.of(link.record.getRecordComponents()).map(RecordComponent::getName).toList()))
                .put("text", texts(link, PlainText.class)).put("html", texts(link, HtmlText.class))
                .put("comments", link.hasComments()).put("full", schema.needsFullClient())
                .put("parts", LinkedScope.of(link).parts())
                .put("irreversible", JsonArray.ofStrings(((RunningLink) link.running()).tables.irreversibleLists()))
                .build();
    }

    private static JsonArray texts(LinkDefinition link, Class<? extends TextFormat> format) {
        return JsonArray.ofStrings(
                link.texts.keySet().stream().filter(name -> format.isInstance(link.texts.get(name))).sorted().toList());
    }
}
