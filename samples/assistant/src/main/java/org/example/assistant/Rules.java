package org.example.assistant;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.EditRule;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Limits the assistant. The service enforces this, whatever a prompt or the notes tell the model. */
@Configuration
class Rules {
    private static final int MAX_DELETED = 300;
    private static final int MAX_LENGTH = 20_000;

    @Bean
    EditRule<SharedString> assistantLimits(@Value("${thalweg.user}") String assistant) {
        return EditRule.of(Notes.TYPE, Notes.ID::equals, edit -> {
            if (!edit.userId().equals(assistant)) {
                return;
            }
            int deleted = Suggestions.list(edit.after()).stream().filter(each -> each.author().id().equals(assistant))
                    .mapToInt(each -> each.deleted().length()).sum();
            boolean inserts = edit.changes().stream().anyMatch(change -> change.kind() == Change.Kind.INSERT);
            if (deleted > MAX_DELETED) {
                edit.reject("The pending suggestions would delete %d characters, and those of the assistant may delete %d."
                        .formatted(deleted, MAX_DELETED));
            } else if (inserts && edit.after().getLength() > MAX_LENGTH) {
                edit.reject("The notes would have %d characters, and the assistant may fill them up to %d."
                        .formatted(edit.after().getLength(), MAX_LENGTH));
            }
        }).acceptUpgrades();
    }
}
