package dev.thalweg.container;

import static dev.thalweg.container.LateOracle.with;

import dev.thalweg.container.LateOracle.Edit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The random edits of a {@link LateDocument}. A seed gives the same ones as in {@code ./dev bench late}. */
public final class LateScript {
    public enum Action {
        ADD_PAGE(4), RENAME_PAGE(3), TYPE_IN_PAGE(4), REMOVE_PAGE(2), MOVE_PAGE(3), REPLACE_DETAIL(1), EDIT_DETAIL(2),
        ADD_LINE(2), REMOVE_LINE(1), WRITE_CELL(4), ADD_FOLDER(2), REMOVE_FOLDER(1), WRITE_IN_FOLDER(4), CLEAR(1),
        WRITE_NOTE(1), BEGIN_TEXT(2), TYPE_IN_TEXT(3), DELETE_NOTE(1), ENTER_VALUE(3), UNDO(3), REDO(1), JOB(0);

        final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    private static final List<Action> WEIGHTED = Stream.of(Action.values())
            .flatMap(action -> Collections.nCopies(action.weight, action).stream()).toList();
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final List<String> PAGES = List.of("pages");
    private static final List<String> ROWS = List.of("grid", "rows");
    private static final List<String> COLUMNS = List.of("grid", "columns");
    private static final Edit PLAIN = new Edit(true, null);
    private static final Edit OTHER = new Edit(false, null);

    /** The names that the last edit has invented. */
    public final Set<String> invented = new HashSet<>();
    private int state;
    private int names;
    private double first;
    private double second;
    private JsonObject shown = JsonObject.EMPTY;

    public LateScript(int seed) {
        state = seed;
    }

    /** Returns a number from 0 to 1 of the generator Mulberry32, which is also short in JavaScript. */
    public double random() {
        state += 0x6d2b79f5;
        int bits = (state ^ (state >>> 15)) * (state | 1);
        bits ^= bits + (bits ^ (bits >>> 7)) * (bits | 61);
        return Integer.toUnsignedLong(bits ^ (bits >>> 14)) / 0x1p32;
    }

    /** Draws the next action, and the numbers that choose its targets. */
    public Action next() {
        Action action = pick(WEIGHTED, random());
        first = random();
        second = random();
        return action;
    }

    public <T> T first(List<T> options) {
        return pick(options, first);
    }

    public void fill(LateDocument document) {
        for (List<String> list : List.of(PAGES, COLUMNS, ROWS, List.of("folders"))) {
            for (int i = 0; i < 3; i++) {
                add(document, list);
            }
        }
        document.set(List.of("notes", "a"), newText());
    }

    /** Makes an edit and describes it, or returns null if the document has nothing to which it applies. */
    public @Nullable Edit apply(Action action, LateDocument document, JsonObject content, UndoRedoStackManager undo) {
        shown = content;
        invented.clear();
        List<List<String>> notes = KEYS.stream().map(key -> List.of("notes", key)).toList();
        List<List<String>> fields = Stream.of("credit", "name", "phone").map(key -> List.of("form", key)).toList();
        return switch (action) {
            case ADD_PAGE -> add(document, first(lists()));
            case RENAME_PAGE -> on(inPages("title"), path -> write(document, path));
            case TYPE_IN_PAGE -> on(inPages("text"), path -> type(document, path));
            case REMOVE_PAGE -> on(pages(PAGES), path -> remove(document, path));
            case MOVE_PAGE -> on(pages(PAGES), page -> {
                document.move(page,
                        pick(lists().stream().filter(list -> !list.contains(page.getLast())).toList(), second));
                return OTHER;
            });
            case REPLACE_DETAIL -> on(inPages("detail"), path -> {
                document.set(path, JsonObject.builder().put("id", name("id")).put("note", name("v")).build());
                return new Edit(false, path.get(path.size() - 2) + "/detail");
            });
            case EDIT_DETAIL -> on(inPages("detail").stream().filter(path -> at(path) != null).toList(),
                    path -> write(document, with(path, "note")));
            case ADD_LINE -> add(document, first(List.of(ROWS, COLUMNS)));
            case REMOVE_LINE -> on(join(below(ROWS), below(COLUMNS)), path -> remove(document, path));
            case WRITE_CELL -> below(COLUMNS).isEmpty() ? null
                    : on(below(ROWS), row -> write(document, with(row, pick(below(COLUMNS), second).getLast())));
            case ADD_FOLDER -> add(document, first(folders()));
            case REMOVE_FOLDER -> on(folders().subList(1, folders().size()), path -> remove(document, path));
            case WRITE_IN_FOLDER -> write(document, with(first(folders()), pick(KEYS, second)));
            case CLEAR -> on(join(List.of(List.of("notes")), folders()), path -> {
                document.clear(path);
                return new Edit(false, path.size() > 1 ? path.getLast() : "/" + path.getFirst());
            });
            case WRITE_NOTE, BEGIN_TEXT -> on(notes, path -> {
                document.set(path, action == Action.BEGIN_TEXT ? newText() : JsonValue.of(name("v")));
                return new Edit(true, "/notes/" + path.getLast());
            });
            case TYPE_IN_TEXT -> on(notes.stream().filter(path -> at(path) instanceof JsonArray).toList(),
                    path -> type(document, path));
            case DELETE_NOTE -> on(notes.stream().filter(path -> at(path) != null).toList(), path -> {
                document.remove(path);
                return new Edit(true, "/notes/" + path.getLast());
            });
            case ENTER_VALUE -> {
                document.enter(first(fields).getLast(), name("v"));
                yield OTHER;
            }
            case JOB -> write(document, first(fields));
            case UNDO, REDO -> {
                var unused = action == Action.UNDO ? undo.undoOperation() : undo.redoOperation();
                yield PLAIN;
            }
        };
    }

    private @Nullable Edit on(List<List<String>> paths, Function<List<String>, Edit> edit) {
        return paths.isEmpty() ? null : edit.apply(first(paths));
    }

    private Edit add(LateDocument document, List<String> list) {
        document.set(with(list, name("id")), !list.getFirst().equals("pages") ? JsonObject.EMPTY
                : JsonObject.of("title", JsonValue.of(name("v")), "text", newText()));
        return OTHER;
    }

    private Edit write(LateDocument document, List<String> path) {
        document.set(path, JsonValue.of(name("v")));
        return PLAIN;
    }

    private Edit type(LateDocument document, List<String> path) {
        document.append(path, name("w"));
        return OTHER;
    }

    private static Edit remove(LateDocument document, List<String> path) {
        document.remove(path);
        return new Edit(false, path.getLast());
    }

    private JsonArray newText() {
        return JsonArray.of(JsonValue.of(name("w")));
    }

    private String name(String prefix) {
        String name = String.format(Locale.ROOT, "%s%04d", prefix, ++names);
        invented.add(name);
        return name;
    }

    private @Nullable JsonValue at(List<String> path) {
        JsonValue value = shown;
        for (String key : path) {
            value = value instanceof JsonObject object ? object.get(key) : null;
        }
        return value;
    }

    /* Returns the paths of the members that have ids. */
    private List<List<String>> below(List<String> path) {
        JsonObject object = at(path) instanceof JsonObject found ? found : JsonObject.EMPTY;
        return IntStream.range(0, object.size()).mapToObj(object::name).filter(LateDocument::isId).sorted()
                .map(id -> with(path, id)).toList();
    }

    private List<List<String>> pages(List<String> list) {
        return below(list).stream().flatMap(page -> join(List.of(page), pages(with(page, "pages"))).stream()).toList();
    }

    private List<List<String>> inPages(String key) {
        return pages(PAGES).stream().map(page -> with(page, key)).toList();
    }

    private List<List<String>> lists() {
        return join(List.of(PAGES), inPages("pages"));
    }

    private List<List<String>> folders() {
        return folders(List.of("folders"));
    }

    private List<List<String>> folders(List<String> folder) {
        return join(List.of(folder), below(folder).stream().flatMap(inner -> folders(inner).stream()).toList());
    }

    private static List<List<String>> join(List<List<String>> some, List<List<String>> more) {
        List<List<String>> all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    private static <T> T pick(List<T> options, double number) {
        return options.get((int) (number * options.size()));
    }
}
