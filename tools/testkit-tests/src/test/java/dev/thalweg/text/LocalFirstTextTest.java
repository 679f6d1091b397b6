package dev.thalweg.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.text.TextEdit.Delete;
import dev.thalweg.text.TextEdit.Insert;
import dev.thalweg.text.TextEdit.Retain;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalFirstTextTest extends CollaborativeTextContract {
    private final List<RichText> texts = List.of(new RichText(new TextHistory(new TextDocument("ada"))),
            new RichText(new TextHistory(new TextDocument("ben"))));

    @Override
    CollaborativeText text(int client) {
        return texts.get(client).collaborative();
    }

    @Override
    void exchange() {
        try {
            for (int from = 0; from < 2; from++) {
                RichText to = texts.get(1 - from);
                var unused = to.merge(texts.get(from).encodeSince(to.versionVector()));
            }
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    void insertDirectly(String text) {
        texts.get(0).insert(0, text);
    }

    @Test
    void otherAttributesExpandAfterTheirRange() {
        share(new Insert("ab"));
        apply(ada, new Retain(2, BOLD));
        apply(ben, new Insert("1"), new Retain(1), new Insert("2"), new Retain(1), new Insert("3"));
        exchange();
        assertThat(ada.contents()).containsExactly(new Insert("1"), new Insert("a2b3", BOLD));
    }

    @Test
    void restoredAttributesStillExpand() {
        share(new Insert("ab", BOLD), new Insert("c"));
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        apply(ada, new Delete(3));
        undo.undo();
        texts.get(0).insert(2, "x");
        assertThat(ada.contents()).containsExactly(new Insert("abx", BOLD), new Insert("c"));
    }
}
