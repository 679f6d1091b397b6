package org.example.assistant;

import dev.thalweg.richtext.RichTextFormat.Omission;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.springframework.ai.tool.annotation.Tool;
import org.springframework.ai.tool.annotation.ToolParam;
import org.springframework.stereotype.Component;

/** The tools of the application's own model, and of MCP clients. Both get the message of an exception as the tool's error. */
@Component
class NotesTools {
    /**
     * @param now     the notes without their pending suggestions
     * @param notKept the parts of the Markdown that rich text cannot hold
     */
    record Revised(Notes.Version now, List<Omission> notKept) {}

    private final Notes notes;
    private final Activity activity;

    NotesTools(Notes notes, Activity activity) {
        this.notes = notes;
        this.activity = activity;
    }

    @Tool(name = "read_notes", description = """
            Returns the shared notes as Markdown, without pending suggestions, and the sequence number of that version.""")
    Notes.Version read() {
        activity.show("reading");
        return notes.read();
    }

    @Tool(name = "revise_notes", description = """
            Suggests your changes to the version of the notes that you have read. What people have typed since then is kept. \
            Returns the notes as they are now, which lack your changes until a person accepts them; do not send them again. \
            Base any further revision on that version. After an error, nothing has changed.""")
    Revised revise(@ToolParam(description = "The sequence number of the version that you have read") int sequenceNumber,
            @ToolParam(description = "The whole revised text in Markdown. What you leave out is suggested for deletion.") String markdown) {
        activity.show("revising");
        List<Omission> omissions;
        try {
            omissions = notes.revise(sequenceNumber, markdown);
        } catch (CompletionException e) {
            // The cause has the reason of a rule, which lets the model try something else.
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
        return new Revised(notes.read(), omissions);
    }
}
