package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;

/** SharedString: a notice that both clients type in. In a race, each inserts a word at the same place. */
final class TextPanel implements Panel<SharedString> {
    private static final String KEY = "notice";
    private static final String SEED = "The ferry leaves at six.";
    private static final int MAX_QUOTED = 20;

    @Override
    public String id() {
        return "text";
    }

    @Override
    public String title() {
        return "Shared text";
    }

    @Override
    public String structure() {
        return "SharedString";
    }

    @Override
    public String rule() {
        return "Every insertion stays; at the same place, the one sequenced later comes first.";
    }

    @Override
    public ChannelType<SharedString> type() {
        return SharedString.TYPE;
    }

    @Override
    public void seed(SharedString string) {
        string.insertText(0, SEED);
    }

    @Override
    public List<Row> rows(SharedString string, Participants participants) {
        boolean pending = false;
        for (int i = 0; i < string.getLength() && !pending; i++) {
            pending = string.pending(i);
        }
        return List.of(new Row(KEY, text(string), "", pending, Row.Look.WORD, "", List.of()));
    }

    /* Other programs may insert markers, which have positions. */
    private static String text(SharedString string) {
        StringBuilder text = new StringBuilder();
        for (Segment segment : string.getSegments(0, string.getLength())) {
            text.append(segment instanceof Segment.Text part ? part.text() : String.valueOf(CollaborativeText.MARKER));
        }
        return text.toString();
    }

    @Override
    public void act(SharedString string, String key, Action action, String self) {
        throw Texts.unsupported(this, action);
    }

    @Override
    public String raceLabel() {
        return "Race: type at one place";
    }

    @Override
    public Race plan(SharedString string, double chance) {
        return new Race(KEY, 0);
    }

    @Override
    public void race(SharedString string, Race race, Side side, String self) {
        string.insertText(Math.max(0, text(string).indexOf("ferry")), side == Side.FIRST ? "last " : "slow ");
    }

    @Override
    public void reset(SharedString string, String self) {
        if (!text(string).equals(SEED)) {
            string.collaborative().apply(List.of(new TextEdit.Insert(SEED), new TextEdit.Delete(string.getLength())));
        }
    }

    @Override
    public String describe(JsonObject operation) {
        int position = Texts.integer(operation, "pos1");
        if (operation.get("seg") instanceof JsonString text) {
            return "insert " + (text.value().length() > MAX_QUOTED ? text.value().length() + " characters"
                    : text.toJson()) + " at " + position;
        }
        if (operation.get("ops") instanceof JsonArray group) {
            return group.size() + " edits of the notice";
        }
        return Texts.integer(operation, "type") == 1
                ? "remove " + position + " to " + Texts.integer(operation, "pos2")
                : "edit the notice";
    }

    /* The editor is shown in place of a drawing. */
    @Override
    public List<SvgShape> drawing(SharedString string, Participants participants) {
        return List.of();
    }
}
