package dev.thalweg.stub;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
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

/** Exports the text of the demo page's tab "Document" as a Word file, and merges a reviewed one. */
final class DemoWordFiles implements Endpoint {
    static final String PATH = "/api/demo/word";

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

    /**
     * Receives {@code {"document"}}, and returns {@code {"file"}} in Base64: an export, or a redline after an upload.
     * With a {@code "file"}, returns the numbers of {@code "suggestions"}, {@code "comments"} and {@code "conflicts"}, the
     * {@code "decisions"}, and the kinds of its {@code "omissions"}. A document without a text is {@code "created"}.
     */
    @Override
    public JsonObject answer(JsonObject request) throws ProtocolException {
        String id = request.string("document");
        String file = request.optionalString("file");
        if (!id.startsWith(DemoProofreader.PREFIX)) {
            throw new ProtocolException("document must begin with " + DemoProofreader.PREFIX + ", was \"" + id + '"');
        }
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address.get(), tokens.tenant()),
                tokens.backend(SENDER.id(), SENDER.name()))) {
            if (file == null) {
                byte[] bytes = await(WORD.hasOriginal(client, id)
                        .thenCompose(has -> has ? WORD.redline(client, id, EDITOR) : WORD.export(client, id))).bytes();
                return JsonObject.of("file", JsonValue.of(Base64.getEncoder().encodeToString(bytes)));
            }
            byte[] bytes = decoded(file);
            if (await(isEmpty(client, id))) {
                return JsonObject.of("created", JsonValue.of(true), "omissions",
                        kinds(await(WORD.create(client, id, bytes))));
            }
            WordFiles.Response response = await(WORD.receive(client, id, bytes, SENDER));
            WordFiles.Review review = response.review();
            return JsonObject.builder().put("suggestions", review.suggestions()).put("comments", review.comments())
                    .put("conflicts", review.conflicts().size()).put("omissions", kinds(review.omissions()))
                    .put("decisions", new JsonArray(response.decisions().stream().map(DemoWordFiles::toJson).toList()))
                    .build();
        }
    }

    private static CompletableFuture<Boolean> isEmpty(ThalwegClient client, String id) {
        return client.read(id, TYPE, report -> report.text().collaborative().length() == 0)
                .exceptionallyCompose(e -> e instanceof ServiceException refused && refused.failure().code() == 404
                        ? CompletableFuture.completedFuture(true) : CompletableFuture.failedFuture(e));
    }

    private static JsonArray kinds(List<Omission> omissions) {
        return JsonArray.ofStrings(omissions.stream().map(Omission::kind).distinct().toList());
    }

    private static JsonValue toJson(WordFiles.Decision decision) {
        return JsonObject.builder().putIfPresent("suggestion", decision.suggestion())
                .put("accepted", decision.accepted()).put("before", decision.before()).put("after", decision.after())
                .build();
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
