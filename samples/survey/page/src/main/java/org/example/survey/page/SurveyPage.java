package org.example.survey.page;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.teavm.Backend;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.dom.TextBinding;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.example.survey.Survey;
import org.teavm.jso.browser.Window;
import org.teavm.jso.dom.html.HTMLDocument;

/** Opens the survey, and puts the parts of the page together. */
public final class SurveyPage {
    /** What the others see of a user. It is not part of the document. */
    record Presence(boolean inNotes) {}

    /** The database in the browser that keeps the survey and the pending edits. */
    private static final Path STORE = Path.of("survey");

    private final El main = El.existing(HTMLDocument.current().querySelector("main"));
    private final El failure = El.of("p", "failure").attr("role", "alert");
    private final El controls = El.of("fieldset", "");

    public static void main(String[] arguments) {
        var page = new SurveyPage();
        page.main.add(page.failure);
        try {
            var client = Backend.at("/thalweg").client().join();
            page.show(client.open(Survey.ID, Survey.TYPE, STORE).join());
        } catch (CompletionException e) {
            page.end(e);
        }
    }

    private void show(SharedDocument<Survey> document) {
        El notes = El.of("textarea", "").attr("id", "notes").attr("rows", 6);
        controls.add(toolbar(document), new ReturnedList(document).element(), new SightingList(document).element());
        main.add(others(document, notes), controls, El.of("label", "").attr("for", "notes").text("Notes"), notes);

        document.follow(survey -> TextBinding.bind(notes.node(), survey.notes().collaborative()).onFailure(this::report));
        document.onStoreFailure(this::report);
        document.closed().whenComplete((_, error) -> end(error));
    }

    private static El toolbar(SharedDocument<Survey> document) {
        El undo = El.button("Undo", document::undo);
        El redo = El.button("Redo", document::redo);
        El offline = El.of("input", "").attr("type", "checkbox");
        offline.on("change", () -> {
            if (offline.checked()) {
                document.disconnect();
            } else {
                document.connect();
            }
        });
        El status = El.of("span", "status").attr("role", "status");
        Window.setInterval(() -> status.text(status(document)), 200);
        Runnable enable = () -> {
            undo.enabled(document.canUndo());
            redo.enabled(document.canRedo());
        };
        enable.run();
        document.subscribe(_ -> enable.run());
        return El.of("div", "toolbar", undo, redo, El.of("label", "", offline, El.of("span", "").text("Work offline")),
                status);
    }

    private static String status(SharedDocument<Survey> document) {
        return switch (document.connectionState()) {
            case CONNECTED -> document.isDirty() ? "Saving…" : "Saved";
            case DISCONNECTED, CONNECTING, CATCHING_UP -> document.isDirty() ? "Offline, with pending edits" : "Offline";
            case CLOSED -> "Closed";
        };
    }

    private static El others(SharedDocument<Survey> document, El notes) {
        var presence = document.presence("activity", RecordCodecs.of(Presence.class));
        Runnable announce = () -> {
            if (document.connectionState() != ConnectionState.CLOSED) {
                presence.set(new Presence(notes.hasFocus()));
            }
        };
        announce.run();
        notes.on("focus", announce).on("blur", announce);
        El list = El.of("ul", "others").attr("aria-label", "Other users");
        Runnable draw = () -> list.only(presence.others().stream().map(other -> El.of("li", "")
                .text(other.name() + (other.value().inNotes() ? " is in the notes" : " is here"))).toList());
        draw.run();
        presence.subscribe(_ -> draw.run());
        return list;
    }

    private void report(Throwable error) {
        failure.text(error.getMessage());
    }

    /** The survey did not open, or has closed. The store keeps its pending edits for the next opening. */
    private void end(Throwable error) {
        controls.flag("disabled", true);
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause instanceof ServiceException refusal && refusal.failure().code() == 401) {
            failure.text("You are not logged in. ").add(El.of("a", "").attr("href", "login.html").text("Log in"));
        } else if (cause != null) {
            report(cause);
        }
    }
}
