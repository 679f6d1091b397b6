package org.example.survey;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.util.List;

/** The shared document: a list of sightings, and a text in which all users can type at once. */
public record Survey(TypedTree<Sheet> sheet, SharedString notes) {
    /** The root of the tree. */
    public record Sheet(List<Sighting> sightings) {}

    /** The id of the only document. */
    public static final String ID = "birds";

    public static final DocumentType<Survey> TYPE = DocumentType.of(parts -> new Survey(
            parts.tree("sheet", TreeTypes.of("survey", Sheet.class), new Sheet(List.of())),
            parts.object("notes", SharedString.TYPE)));

    public TypedArrayNode<Sighting> sightings() {
        return sheet.root().array("sightings", Sighting.class);
    }
}
