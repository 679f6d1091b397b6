package org.example.pages;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.List;

/** Has a text for each row. No type of a document names {@code SharedString}, and only the writer's code creates one. */
public final class TextRows {
    record Finding(@Identifier String id, Handle description) {}

    record Findings(List<Finding> rows) {}

    record Report(TypedTree<Findings> findings, DocumentObjects objects) {}

    private static final DocumentType<Report> TYPE = DocumentType.of(
            parts -> new Report(parts.tree("findings", TreeTypes.of("inspection", Findings.class)), parts.objects()));

    private TextRows() {}

    /** The arguments are the service, the document and the user. Ada adds a row. */
    public static void main(String[] arguments) {
        var document = ThalwegClient.at(arguments[0], new InsecureTokenProvider(Mistakes.KEY, arguments[2]))
                .open(arguments[1], TYPE, report -> report.findings().initialize(new Findings(List.of()))).join();
        var _ = document.subscribe(report -> report.findings().root().value().rows().forEach(row -> IO
                .println(report.objects().find(row.description(), SharedString.TYPE).orElseThrow().getText())));
        if (arguments[2].equals("Ada")) {
            document.edit(report -> {
                var text = report.objects().create(SharedString.TYPE);
                text.insertText(0, "Loose ladder");
                report.findings().root().array("rows", Finding.class)
                        .add(new Finding(null, report.objects().handle(text)));
            });
        }
        IO.println("open");
    }
}
