package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.TrackedText.Kind;
import dev.thalweg.richtext.TrackedText.Trace;
import dev.thalweg.richtext.TrackedText.Unit;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Shows an image, a mention or a formula that has become another one as deleted and inserted. Writers store that as a
 * change of the attributes of one marker, of which only the new values would be visible.
 */
final class ReplacedObjects {
    /* The attributes that say what an object is, unlike its size or alignment. */
    private static final Set<String> CONTENT = Set.of(Schema.BLOCK, Schema.EMBED, "$.src", "$.id", "$.label", "$.name",
            "$.latex", "$.value", "$.target");

    private ReplacedObjects() {}

    /** Returns the characters with two markers for each replaced one. */
    static List<Unit> separate(List<Unit> units) {
        List<Unit> all = new ArrayList<>(units.size());
        for (int i = 0; i < units.size(); i++) {
            Unit unit = units.get(i);
            if (!isReplaced(unit)) {
                all.add(unit);
                continue;
            }
            Trace deleted = new Trace(Kind.DELETED, Objects.requireNonNull(unit.trace).by());
            all.add(new Unit(unit.character, unit.original, deleted));
            if (unit.original.has(Schema.BLOCK)) {
                // The text of a paragraph that has become an image stays in that paragraph.
                while (i + 1 < units.size() && isDeletedContent(units.get(i + 1))) {
                    all.add(units.get(++i));
                }
                all.add(new Unit('\n', JsonObject.EMPTY, deleted));
            }
            all.add(new Unit(unit.character, unit.attributes, new Trace(Kind.INSERTED, deleted.by())));
        }
        return all;
    }

    private static boolean isReplaced(Unit unit) {
        return unit.is(Kind.FORMATTED) && unit.character == Schema.MARKER.charAt(0)
                && (isObject(unit.original) || isObject(unit.attributes)) && !Attributes
                        .filter(unit.original, CONTENT::contains)
                        .equals(Attributes.filter(unit.attributes, CONTENT::contains));
    }

    private static boolean isObject(JsonObject marker) {
        return marker.has(Schema.EMBED) || Schema.ATOMS.contains(Attributes.string(marker, Schema.BLOCK, ""));
    }

    private static boolean isDeletedContent(Unit unit) {
        return unit.is(Kind.DELETED) && unit.character != '\n' && !unit.startsBlock();
    }
}
