package dev.thalweg.stub;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.http.Endpoint;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Exports the text of the demo page's tab "Document" as a Word file, and merges a reviewed one. */
final class DemoWordFiles implements Endpoint {
    static final String PATH = "/api/demo/word";

    /** @param file a reviewed file in Base64, or null to get one */
    record Request(String document, @Nullable String file) {}

    /** @param file in Base64: an export, or a redline after an upload */
    record Exported(String file) {}

    /** The answer to a file for a document without a text. Omissions are named by their kinds. */
    record Created(boolean created, List<String> omissions) {}

    record Merged(int suggestions, int comments, int conflicts, List<String> omissions,
            List<WordFiles.Decision> decisions) {}

    private record Report(SharedString text, Comments comments) {}

    private static final DocumentType<Report> TYPE = DocumentType
            .of(parts -> new Report(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    private static final Author SENDER = new Author("demo-Reviewer", "Reviewer");
    private static final Author EDITOR = new Author("demo-Editor", "Editor");
    private static final WordFiles<Report> WORD = WordFiles.of(TYPE, Report::text).withComments(Report::comments)
            .withOriginals();
    private static final int MAX_BYTES = 500_000;
    private static final int MOST_WAITING = 8;
    private static final int LIMIT_SECONDS = 30;

    private final DemoTokens tokens;
    private final Supplier<String> address;
    /* One file at a time, because everybody can send one. */
    private final Executor worker = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MOST_WAITING), Thread.ofPlatform().name("thalweg-demo-word").daemon().factory());

    /** @param address returns the URL of the service */
    DemoWordFiles(DemoTokens tokens, Supplier<String> address) {
        this.tokens = tokens;
        this.address = address;
    }

    @Override
    public JsonObject answer(JsonObject body) throws ProtocolException {
        Request request = Bodies.read(body, Request.class, "document");
        String id = request.document();
        String file = request.file();
        if (!id.startsWith(DemoProofreader.PREFIX)) {
            throw new ProtocolException("document must begin with " + DemoProofreader.PREFIX + ", was \"" + id + '"');
        }
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address.get(), tokens.tenant()),
                tokens.backend(SENDER.id(), SENDER.name()))) {
            if (file == null) {
                byte[] bytes = await(WORD.hasOriginal(client, id)
                        .thenCompose(has -> has ? WORD.redline(client, id, EDITOR) : WORD.export(client, id))).bytes();
                return Bodies.write(new Exported(Base64.getEncoder().encodeToString(bytes)));
            }
            byte[] bytes = decoded(file);
            if (await(isEmpty(client, id))) {
                return Bodies.write(new Created(true, kinds(await(WORD.create(client, id, bytes)))));
            }
            WordFiles.Response response = await(WORD.receive(client, id, bytes, SENDER));
            WordFiles.Review review = response.review();
            return Bodies.write(new Merged(review.suggestions(), review.comments(), review.conflicts().size(),
                    kinds(review.omissions()), response.decisions()));
        }
    }

    private static CompletableFuture<Boolean> isEmpty(ThalwegClient client, String id) {
        return client.read(id, TYPE, report -> report.text().collaborative().length() == 0)
                .exceptionallyCompose(e -> e instanceof ServiceException refused && refused.failure().code() == 404
                        ? CompletableFuture.completedFuture(true) : CompletableFuture.failedFuture(e));
    }

    private static List<String> kinds(List<Omission> omissions) {
        return omissions.stream().map(Omission::kind).distinct().toList();
    }

    /* Asynchronous, because the client loads the document from this service, which needs free threads for that. */
    @Override
    public CompletionStage<JsonObject> answerLater(JsonObject request) throws ProtocolException {
        try {
            return CompletableFuture.supplyAsync(() -> {
                try {
                    return answer(request);
                } catch (ProtocolException e) {
                    throw new CompletionException(e);
                }
            }, worker);
        } catch (RejectedExecutionException e) {
            throw new ProtocolException(MOST_WAITING + " files are waiting already, the most at once");
        }
    }

    private static byte[] decoded(String file) throws ProtocolException {
        try {
            byte[] bytes = Base64.getDecoder().decode(file);
            if (bytes.length > MAX_BYTES) {
                throw new ProtocolException("the file has " + bytes.length + " bytes, and the limit is " + MAX_BYTES);
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("file must be in Base64: " + e.getMessage());
        }
    }

    private static <T> T await(CompletableFuture<T> result) throws ProtocolException {
        try {
            return result.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            String reason = e.getCause() == null ? null : e.getCause().getMessage();
            throw new ProtocolException(
                    reason == null ? "there was no result within " + LIMIT_SECONDS + " seconds" : reason);
        }
    }
}
