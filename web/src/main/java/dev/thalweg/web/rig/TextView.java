package dev.thalweg.web.rig;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.CollaborativeText.Affinity;
import dev.thalweg.text.TextEdit;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.dom.TextBinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The editor of a client's string. A text area cannot colour its characters, so it is transparent and lies over a copy
 * that shows the pending ones and the cursors of other clients. Cursors are sent as signals.
 */
final class TextView {
    private static final String SIGNAL = "cursor";
    private static final int MAX_LENGTH = 2_000;

    private final Container container;
    private final String name;
    private final SharedString string;
    private final CollaborativeText text;
    private final El copy = El.of("div", "text-copy").attr("aria-hidden", "true");
    private final El input = El.of("textarea", "");
    private final El element;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final Map<String, Caret> carets = new LinkedHashMap<>();
    private final TextBinding binding;
    /* The cursor that other clients see. */
    private JsonValue cursor;
    private String drawn = "";

    /** The cursor of another client. The latest one may arrive before the text to which it refers. */
    private static final class Caret {
        String name = "";
        @Nullable
        JsonValue shown;
        @Nullable
        JsonValue latest;
    }

    TextView(DemoModel model, Container container, String name, SharedString string) {
        this.container = container;
        this.name = name;
        this.string = string;
        text = string.collaborative();
        cursor = text.cursor(text.length(), Affinity.BEFORE);
        binding = TextBinding.bind(input.node(), text)
                .onFailure(failure -> model.showMessage(name + " cannot edit the notice: " + failure.getMessage()));
        input.attr("aria-label", "Notice of client " + name).attr("maxlength", MAX_LENGTH).attr("spellcheck", "false");
        for (String event : List.of("input", "selectionchange", "select", "keyup", "click")) {
            input.on(event, this::selected);
        }
        // Without waiting for the next frame, because the text area shows no characters.
        input.on("input", this::show);
        element = El.of("div", "text-editor", copy, input);
        subscriptions.add(text.subscribe(this::changed));
        subscriptions.add(container.subscribe(this::heard));
        send(true);
    }

    El element() {
        return element;
    }

    boolean shows(Object object) {
        return object == string;
    }

    void close() {
        subscriptions.forEach(Subscription::cancel);
        binding.cancel();
        element.remove();
    }

    /* A carriage return has no width in the text area either. */
    private String contents() {
        StringBuilder all = new StringBuilder();
        text.contents().forEach(edit -> all.append(((TextEdit.Insert) edit).text()));
        return all.toString().replace('\r', '\u200B');
    }

    private void selected() {
        if (input.hasFocus()) {
            moveTo(binding.caret());
        }
    }

    private void moveTo(int position) {
        if (position <= text.length() && position(cursor) != position) {
            cursor = text.cursor(position, Affinity.BEFORE);
            send(false);
        }
    }

    private void changed(CollaborativeText.Changed event) {
        if (event.local() && event.origin() == null) {
            // A button has edited the text.
            int position = 0;
            for (TextEdit edit : event.edits()) {
                position += edit instanceof TextEdit.Retain retain ? retain.length()
                        : edit instanceof TextEdit.Insert insert ? insert.text().length() : 0;
            }
            moveTo(position);
        }
        carets.values().forEach(this::resolve);
    }

    /** @param asks whether the others should answer with their cursors */
    private void send(boolean asks) {
        if (container.connectionState() == ConnectionState.CONNECTED) {
            // A new cursor, because others can resolve only a recent one.
            container.signal(SIGNAL, JsonObject.builder().put("name", name).put("asks", asks)
                    .put("cursor", text.cursor(position(cursor), Affinity.BEFORE)).build());
        }
    }

    private void heard(ContainerEvent event) {
        if (event instanceof ContainerEvent.ConnectionChanged) {
            carets.clear();
            send(true);
        } else if (event instanceof ContainerEvent.AudienceChanged changed && !changed.present()) {
            carets.remove(changed.clientId());
        } else if (event instanceof ContainerEvent.SignalReceived signal && signal.type().equals(SIGNAL)
                && !signal.local() && signal.clientId() != null && signal.content() instanceof JsonObject content
                && content.get("name") instanceof JsonString sender) {
            Caret caret = carets.computeIfAbsent(signal.clientId(), id -> new Caret());
            caret.name = sender.value();
            caret.latest = content.get("cursor");
            resolve(caret);
            if (JsonValue.of(true).equals(content.get("asks"))) {
                send(false);
            }
        }
    }

    private void resolve(Caret caret) {
        try {
            if (caret.latest != null && text.position(caret.latest).isPresent()) {
                caret.shown = caret.latest;
            }
        } catch (IllegalArgumentException e) {
            // Any program can send signals.
            caret.latest = null;
        }
    }

    private int position(JsonValue of) {
        return text.position(of).orElse(text.length());
    }

    /** Updates the copy. */
    void show() {
        String contents = contents();
        List<El> parts = new ArrayList<>();
        StringBuilder mark = new StringBuilder(contents);
        Map<Integer, String> names = new LinkedHashMap<>();
        for (Caret caret : carets.values()) {
            if (caret.shown != null) {
                names.merge(position(caret.shown), caret.name, (one, other) -> one + " " + other);
            }
        }
        int from = 0;
        for (int i = 0; i <= contents.length(); i++) {
            String others = names.get(i);
            if (i > from && (others != null || i == contents.length() || string.pending(i) != string.pending(from))) {
                parts.add(El.of("span", string.pending(from) ? "text-pending" : "").text(contents.substring(from, i)));
                mark.append(i).append(string.pending(from));
                from = i;
            }
            if (others != null) {
                parts.add(El.of("span", "text-caret").attr("data-caret", others).attr("data-position", i));
                mark.append(i).append(others);
            }
        }
        if (!mark.toString().equals(drawn)) {
            drawn = mark.toString();
            copy.only(parts);
        }
    }
}
