package dev.thalweg.testkit.workload;

import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextOperation;
import dev.thalweg.eventgraph.TextRun;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.trace.History;
import dev.thalweg.testkit.trace.Orders;
import dev.thalweg.testkit.trace.TracePlayer;
import java.util.ArrayList;
import java.util.List;

/** Tasks with a recorded history of a text: typing it, merging it, loading it, and applying it update by update. */
final class HistoryWork implements DocumentWork {
    private final History history;
    private final TextDocument document;
    private final byte[] file;
    private final byte[] withText;

    HistoryWork(History history) {
        this.history = history;
        document = TracePlayer.play(history);
        if (!document.text().equals(history.end())) {
            throw new IllegalArgumentException("the history does not yield its recorded text");
        }
        file = document.encode(false);
        withText = document.encode(true);
    }

    @Override
    public Round prepare(String task) {
        return new Prepared(switch (task) {
            case "type" -> () -> type(false);
            case "type with updates" -> () -> type(true);
            case "encode" -> () -> new Prepared.Outcome("", document.encode(false).length);
            case "encode with text" -> () -> new Prepared.Outcome("", document.encode(true).length);
            case "merge" -> () -> new Prepared.Outcome(TextDocument.load("reader", file).text(), 0);
            case "load with text" -> () -> new Prepared.Outcome(TextDocument.load("reader", withText).text(), 0);
            case "listen" -> {
                List<byte[]> messages = messages();
                yield () -> listen(messages);
            }
            default -> throw new IllegalArgumentException("unsupported task: " + task);
        });
    }

    private Prepared.Outcome type(boolean updates) {
        TextDocument typed = new TextDocument("typist");
        int bytes = 0;
        int events = 0;
        for (TextRun run : history.runs()) {
            for (TextOperation operation : run.operations()) {
                switch (operation) {
                    case TextOperation.Insert insert -> typed.insert(insert.position(), insert.text());
                    case TextOperation.Delete delete -> typed.delete(delete.position(), delete.length());
                    case TextOperation.Mark mark -> throw new IllegalStateException("histories have no marks: " + mark);
                }
                if (updates) {
                    bytes += typed.encodeFrom(events).length;
                    events += operation.length();
                }
            }
        }
        return new Prepared.Outcome(typed.text(), bytes);
    }

    private List<byte[]> messages() {
        List<byte[]> messages = new ArrayList<>();
        TextDocument author = new TextDocument("author");
        try {
            for (TextRun event : Orders.events(history.runs())) {
                int before = author.graph().size();
                author.merge(List.of(event));
                messages.add(author.encodeFrom(before));
            }
        } catch (ProtocolException e) {
            throw new IllegalStateException(e);
        }
        return messages;
    }

    private static Prepared.Outcome listen(List<byte[]> messages) throws ProtocolException {
        TextDocument reader = new TextDocument("reader");
        for (byte[] message : messages) {
            reader.merge(message);
        }
        return new Prepared.Outcome(reader.text(), messages.size());
    }

    @Override
    public List<?> hold(int copies) {
        List<TextDocument> documents = new ArrayList<>(copies);
        try {
            for (int i = 0; i < copies; i++) {
                TextDocument copy = TextDocument.load("reader", file);
                copy.insert(0, "x");
                documents.add(copy);
            }
        } catch (ProtocolException e) {
            throw new IllegalStateException(e);
        }
        return documents;
    }
}
