package dev.thalweg.web.dom;

import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/**
 * Lets several users type in one {@code textarea} or {@code input}. With a {@code SharedDocument}, the binding lasts until the
 * document is closed:
 *
 * {@snippet :
 * document.follow(parts -> TextBinding.bind(textarea, parts.notes().collaborative()));
 * }
 *
 * <p>The caret and the selection stay with their characters while others edit. Undo and redo, by keys or the browser's menu, revert
 * only what was typed in this control; a pause of half a second begins a step. While an input method has an unfinished word, and
 * while the user drags text, the control does not show the edits of others. Other users see the unfinished word.
 *
 * <p>The binding owns the control's {@code readOnly}. That is true while the text refuses edits, and after the binding has ended.
 * A change of the rights shows when the text changes or the user turns to the control.
 *
 * <p>Typed text has no attributes. A carriage return in the text is shown as a space without width, and in an {@code input} a
 * line feed is shown as ↵.
 */
public final class TextBinding implements Subscription {
    private final Element element;
    private final TextEditing editing;
    private final JSObject listening = newAbortController();
    private Consumer<? super RuntimeException> onFailure = failure -> {
        throw failure;
    };

    private TextBinding(Element element, CollaborativeText text) {
        this.element = element;
        editing = new TextEditing(new Control(element), text, new BrowserTimers());
        on("input", event -> editing.input(isComposing(event)));
        on("keydown", this::keyPressed);
        on("beforeinput", this::beforeInput);
        on("focus", event -> editing.prepare());
        on("pointerdown", event -> editing.prepare());
        on("compositionend", event -> editing.endComposition());
        on("blur", event -> editing.endComposition());
        on("dragstart", event -> editing.setDragging(true));
        on("dragend", event -> editing.setDragging(false));
    }

    /**
     * Shows a text in a control, and writes the user's input to it. A control can have one binding at a time.
     *
     * @param control a {@code textarea}, or an {@code input} of the type {@code text}, {@code search} or {@code tel}. Other inputs
     *                have no caret, or change their values
     * @param text    what {@code collaborative()} of a {@code SharedString} or a local-first {@code RichText} returns
     * @throws IllegalArgumentException if the control is of another kind
     */
    public static TextBinding bind(JSObject control, CollaborativeText text) {
        String type = typeOf(control);
        if (!List.of("textarea", "text", "search", "tel").contains(type)) {
            throw new IllegalArgumentException(
                    "the control must be a textarea, or an input of the type text, search or tel, was " + type);
        }
        return new TextBinding((Element) control, text);
    }

    /**
     * Sets the listener for an input that has failed, for example because it is too large. The control then shows the text
     * without it. Without a listener, the exception reaches the browser's console.
     *
     * @return this binding
     */
    public TextBinding onFailure(Consumer<? super RuntimeException> listener) {
        onFailure = listener;
        return this;
    }

    /** Returns the position in the text at which the user's selection ends, for a {@link CollaborativeText#cursor}. */
    public int caret() {
        return editing.caret();
    }

    /** Undoes the latest step, as Control+Z does, and returns whether that had an effect. */
    public boolean undo() {
        return editing.revert(false);
    }

    /** Redoes the step that was undone last, and returns whether that had an effect. */
    public boolean redo() {
        return editing.revert(true);
    }

    /** Ends the binding and drops its steps of undo. The control keeps its value, and is read-only until it is bound again. */
    @Override
    public void cancel() {
        abort(listening);
        editing.end();
    }

    private void keyPressed(Event event) {
        editing.prepare();
        String letter = shortcut(event);
        if (letter.equals("z") || letter.equals("y") && event.isCtrlKey()) {
            event.preventDefault();
            var _ = editing.revert(letter.equals("y") || event.isShiftKey());
        }
    }

    /* The browser's own undo would also take back what others have typed. */
    private void beforeInput(Event event) {
        String type = inputType(event);
        if (type.equals("historyUndo") || type.equals("historyRedo")) {
            event.preventDefault();
            // Chromium sends the undo of another control here if the latest typing was in this one.
            if (isActive(element)) {
                var _ = editing.revert(type.equals("historyRedo"));
            }
        } else {
            editing.prepare();
        }
    }

    private void on(String type, Consumer<Event> listener) {
        listen(element, type, listening, event -> {
            try {
                listener.accept(event);
            } catch (RuntimeException e) {
                onFailure.accept(e);
            }
        });
    }

    private record Control(Element element) implements TextControl {
        @Override
        public boolean isMultiline() {
            return typeOf(element).equals("textarea");
        }

        @Override
        public String value() {
            return element.getValue();
        }

        @Override
        public int selectionStart() {
            return element.getSelectionStart();
        }

        @Override
        public int selectionEnd() {
            return element.getSelectionEnd();
        }

        @Override
        public void replace(int from, int to, String inserted, int start, int end) {
            // Safari gives the focus to a control whose selection is set. Otherwise the browser moves the selection itself.
            replaceRange(element, from, to, inserted, isActive(element) ? start : -1, end);
        }

        @Override
        public void setReadOnly(boolean readOnly) {
            if (element.isReadOnly() != readOnly) {
                element.setReadOnly(readOnly);
            }
        }
    }

    private interface Element extends JSObject {
        @JSProperty
        String getValue();

        @JSProperty
        int getSelectionStart();

        @JSProperty
        int getSelectionEnd();

        @JSProperty
        boolean isReadOnly();

        @JSProperty
        void setReadOnly(boolean readOnly);
    }

    private interface Event extends JSObject {
        @JSProperty
        boolean isCtrlKey();

        @JSProperty
        boolean isShiftKey();

        void preventDefault();
    }

    @JSFunctor
    private interface Handler extends JSObject {
        void handle(Event event);
    }

    @JSBody(params = "control", script = """
            var name = control && control.localName;
            return name === 'input' || name === 'textarea' ? control.type : name ? '<' + name + '>' : String(control);
            """)
    private static native String typeOf(@Nullable JSObject control);

    /* The letter that is pressed with Control or Command. In layouts without Latin letters, the position of the key counts. */
    @JSBody(params = "event", script = """
            if (!(event.ctrlKey || event.metaKey) || event.altKey || event.isComposing) return '';
            return (event.key.charCodeAt(0) > 0x24F ? event.code.replace('Key', '') : event.key).toLowerCase();
            """)
    private static native String shortcut(Event event);

    /* The events that scripts send can lack this property, and the next. */
    @JSBody(params = "event", script = "return event.isComposing === true;")
    private static native boolean isComposing(Event event);

    @JSBody(params = "event", script = "return event.inputType || '';")
    private static native String inputType(Event event);

    @JSBody(params = "control", script = "return control.getRootNode().activeElement === control;")
    private static native boolean isActive(Element control);

    @JSBody(params = {"control", "from", "to", "inserted", "start", "end"}, script = """
            var direction = control.selectionDirection, top = control.scrollTop, left = control.scrollLeft;
            control.setRangeText(inserted, from, to);
            if (start >= 0) control.setSelectionRange(start, end, direction);
            control.scrollTop = top;
            control.scrollLeft = left;
            """)
    private static native void replaceRange(Element control, int from, int to, String inserted, int start, int end);

    /* Capturing, so that the text has an input before the application's listeners run. */
    @JSBody(params = {"control", "type", "listening", "handler"}, script = """
            control.addEventListener(type, handler, { signal: listening.signal, capture: true });
            """)
    private static native void listen(Element control, String type, JSObject listening, Handler handler);

    @JSBody(script = "return new AbortController();")
    private static native JSObject newAbortController();

    @JSBody(params = "listening", script = "listening.abort();")
    private static native void abort(JSObject listening);
}
