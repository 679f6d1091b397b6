package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncDocument;
import org.jspecify.annotations.Nullable;

/** A replica of a text. */
public final class TextReplica extends GraphReplica<TextDocument, RichChange> {
    /* Created on first use, because merging without it is faster. */
    private @Nullable RichText text;

    /** Creates an empty text. */
    public TextReplica(String agent) {
        this(new TextDocument(agent, MAX_WAITING));
    }

    /** Uses an existing text. */
    public TextReplica(TextDocument document) {
        super(document);
    }

    /** Returns the text with its formatting. */
    public RichText text() {
        if (text == null) {
            text = new RichText(new TextHistory(document));
        }
        return text;
    }

    @Override
    public SyncDocument<RichChange> events() {
        return SyncDocument.of(text());
    }

    @Override
    public @Nullable RichChange merge(byte[] events) throws ProtocolException {
        if (text == null) {
            var _ = document.merge(events);
            return null;
        }
        return text.merge(events).change();
    }

    @Override
    public String contents() {
        return document.text();
    }

    @Override
    public String waitingContents() {
        return document.waitingText();
    }

    @Override
    public TextReplica empty() {
        return new TextReplica(agent());
    }

    @Override
    public void whenMerging(Runnable work) {
        TextHost.of(text()).merge(work);
    }

    @Override
    public void close() {
        TextHost.of(text()).close();
    }
}
