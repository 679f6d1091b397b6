package dev.thalweg.spring.restores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.jdbc.core.JdbcTemplate;

/** A client of the {@link Practice} as plain maps and lists, which come from the tables or from a page and a preview. */
final class PreviewedForm {
    private final Map<String, Object> form;
    private final StringBuilder notes;

    PreviewedForm(JsonValue root, String text) {
        form = map(plain(root));
        notes = new StringBuilder(text);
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
        if (change.part().equals("notes")) {
            applyToNotes(change);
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

    private void applyToNotes(Change change) {
        boolean inserts = change.kind() == Change.Kind.INSERT;
        String text = (String) map(plain(inserts ? change.after() : change.before())).get("text");
        if (inserts) {
            notes.insert(change.position(), text);
        } else {
            assertThat(notes.substring(change.position())).startsWith(text);
            notes.delete(change.position(), change.position() + text.length());
        }
    }

    /** Returns what {@link #inTables} must return. That leaves out keys, and the number of pets, which the hook computes. */
    List<String> lines(boolean linksChipAndNotes) {
        List<String> lines = new ArrayList<>();
        lines.add(words(form, "city", "fee", "favourite") + (linksChipAndNotes ? " notes:" + notes : ""));
        for (Object pet : list(form.get("pets"))) {
            lines.add(words(map(pet), "name", "weight", linksChipAndNotes ? "chip" : "", "registered", "rank", "breed")
                    + " " + names(map(pet).get("treatments")));
        }
        List.of("scans", "bills").forEach(name -> lines.add(names(form.get(name)).toString()));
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
        return lines;
    }

    private static String namesIn(String rows) {
        return "concat('[', (select listagg(name, ', ') within group (order by name) from " + rows + "), ']')";
    }
}
