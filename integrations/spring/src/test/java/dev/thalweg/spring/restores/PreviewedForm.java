package dev.thalweg.spring.restores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.jdbc.core.JdbcTemplate;

/** A client of the {@link Practice} as plain maps and lists, which come from the tables or from a page and a preview. */
final class PreviewedForm {
    private final Map<String, Object> form;
    private final SharedString notes;
    private final SharedString report;

    PreviewedForm(Practice.Page page) {
        form = map(plain(page.form().root().toJson()));
        notes = copy(page.notes());
        report = copy(page.report());
    }

    private static SharedString copy(SharedString original) {
        SharedString copy = SharedString.TYPE.create("text", "test");
        for (Segment segment : original.getSegments(0, original.getLength())) {
            switch (segment) {
                case Segment.Text text -> copy.insertText(copy.getLength(), text.text(), text.properties());
                case Segment.Marker marker ->
                        copy.insertMarker(copy.getLength(), marker.refType(), marker.properties());
            }
        }
        return copy;
    }

    /* Makes equal documents equal as strings. */
    private static String normalized(String html) {
        SharedString text = SharedString.TYPE.create("text", "test");
        RichTexts.setHtml(text.collaborative(), html);
        return RichTexts.toHtml(text.collaborative());
    }

    private static Object plain(JsonValue json) {
        if (json instanceof JsonObject object) {
            Map<String, Object> members = new TreeMap<>();
            for (int i = 0; i < object.size(); i++) {
                members.put(object.name(i), plain(object.value(i)));
            }
            return members;
        } else if (json instanceof JsonArray array) {
            return new ArrayList<>(array.values().stream().map(PreviewedForm::plain).toList());
        }
        return json instanceof JsonString text ? text.value() : json.toJson();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(Object value) {
        return (List<Object>) value;
    }

    /** Applies a change, and checks the value that it says it replaces. */
    void apply(Change change) {
        if (!change.part().equals("form")) {
            applyTo(change.part().equals("notes") ? notes : report, change);
            return;
        }
        Object parent = form;
        for (String key : change.path().subList(0, change.path().size() - 1)) {
            parent = parent instanceof List ? list(parent).get(Integer.parseInt(key)) : map(parent).get(key);
        }
        String key = change.path().getLast();
        if (change.before() != null) {
            Object old = parent instanceof List ? list(parent).remove(Integer.parseInt(key)) : map(parent).remove(key);
            if (change.kind() == Change.Kind.SET) {
                assertThat(old).isEqualTo(plain(change.before()));
            }
        }
        if (change.after() != null && parent instanceof List) {
            list(parent).add(Integer.parseInt(key), plain(change.after()));
        } else if (change.after() != null) {
            map(parent).put(key, plain(change.after()));
        }
    }

    private static void applyTo(SharedString string, Change change) {
        JsonObject content = (JsonObject) (change.kind() == Change.Kind.REMOVE ? change.before() : change.after());
        JsonObject properties = propertiesOf(content);
        String text = content.get("text") instanceof JsonString words ? words.value() : null;
        int start = change.position();
        int end = start + (text == null ? 1 : text.length());
        if (change.kind() == Change.Kind.INSERT && text != null) {
            string.insertText(start, text, properties);
        } else if (change.kind() == Change.Kind.INSERT) {
            string.insertMarker(start, (int) ((JsonNumber) content.get("marker")).value(), properties);
        } else if (change.kind() == Change.Kind.REMOVE) {
            assertThat(string.getText(start, end)).isEqualTo(text == null ? "" : text);
            string.removeText(start, end);
        } else {
            JsonObject old = propertiesOf((JsonObject) change.before());
            for (int i = 0; i < old.size(); i++) {
                properties = properties.has(old.name(i)) ? properties : properties.with(old.name(i), JsonNull.NULL);
            }
            string.annotateRange(start, end, properties);
        }
    }

    private static JsonObject propertiesOf(JsonObject content) {
        return content.get("properties") instanceof JsonObject properties ? properties : JsonObject.EMPTY;
    }

    /** Returns the number of pets in the read-only column that the hook computes. */
    int petCount() {
        return Integer.parseInt((String) form.get("petCount"));
    }

    /** Returns what {@link #inTables} must return. That leaves out keys, and the number of pets, which the hook computes. */
    List<String> lines(boolean linksChipAndNotes) {
        List<String> lines = new ArrayList<>();
        lines.add(words(form, "city", "fee", "favourite") + (linksChipAndNotes ? " notes:" + notes.getText() : ""));
        for (Object pet : list(form.get("pets"))) {
            lines.add(words(map(pet), "name", "weight", linksChipAndNotes ? "chip" : "", "registered", "rank", "breed")
                    + " " + names(map(pet).get("treatments")));
        }
        List.of("scans", "bills").forEach(name -> lines.add(names(form.get(name)).toString()));
        lines.add(normalized(RichTexts.toHtml(report.collaborative())));
        return lines;
    }

    private static String words(Map<String, Object> row, String... keys) {
        return String.join(" ",
                List.of(keys).stream().filter(row::containsKey).map(key -> (String) row.get(key)).toList());
    }

    private static List<String> names(Object rows) {
        return list(rows).stream().map(row -> (String) map(row).get("name")).sorted().toList();
    }

    static List<String> inTables(JdbcTemplate sql, long key, boolean linksChipAndNotes) {
        List<String> lines = new ArrayList<>(sql.queryForList("select concat_ws(' ', city, fee, favourite_id"
                + (linksChipAndNotes ? ", concat('notes:', notes)" : "") + ") from client where id = ?", String.class,
                key));
        lines.addAll(sql.queryForList("select concat_ws(' ', name, weight, " + (linksChipAndNotes ? "chip, " : "")
                + "registered, rank, breed_id, " + namesIn("treatment where animal = a.id")
                + ") from animal a where client = ? order by place", String.class, key));
        List.of("scan", "bill").forEach(table -> lines
                .add(sql.queryForObject("select " + namesIn(table + " where client = ?"), String.class, key)));
        lines.add(normalized(
                sql.queryForObject("select coalesce(report, '') from client where id = ?", String.class, key)));
        return lines;
    }

    private static String namesIn(String rows) {
        return "concat('[', (select listagg(name, ', ') within group (order by name) from " + rows + "), ']')";
    }
}
