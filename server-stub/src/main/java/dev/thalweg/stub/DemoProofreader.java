package dev.thalweg.stub;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.http.Endpoint;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Suggests plain words for the text of the demo page's tab "Document". Visitors accept or decline them. */
final class DemoProofreader implements Endpoint {
    static final String PATH = "/api/demo/proofread";
    /** The beginning of the ids of that tab's documents. */
    static final String PREFIX = "thalweg-demo-report-";
    static final Author AUTHOR = new Author("demo-Java", "Java");
    static final DocumentType<SharedString> TYPE = DocumentType.of(parts -> parts.object("text", SharedString.TYPE));

    private static final Map<String, String> PLAIN = Map.of("asap", "at once", "in order to", "to", "prior to",
            "before", "utilize", "use", "commence", "begin", "approximately", "about");
    /* Whole words, but not those within the address of a link. */
    private static final Pattern PHRASE = Pattern.compile(
            "(?<![\\p{L}\\d/.=#-])(" + String.join("|", PLAIN.keySet()) + ")(?![\\p{L}\\d/-])",
            Pattern.CASE_INSENSITIVE);
    private static final int MOST_WAITING = 16;
    private static final int LIMIT_SECONDS = 30;

    record Request(String document) {}

    /** @param found whether the text has words to replace */
    record Answer(boolean found) {}

    private final DemoTokens tokens;
    private final Supplier<String> address;
    /* One request at a time, so that each sees the suggestions of the previous one and does not repeat them. */
    private final Executor worker = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MOST_WAITING),
            Thread.ofPlatform().name("thalweg-demo-proofreader").daemon().factory());

    /** @param address returns the URL of the service */
    DemoProofreader(DemoTokens tokens, Supplier<String> address) {
        this.tokens = tokens;
        this.address = address;
    }

    @Override
    public JsonObject answer(JsonObject request) throws ProtocolException {
        String documentId = Bodies.read(request, Request.class, "document").document();
        if (!documentId.startsWith(PREFIX)) {
            throw new ProtocolException("document must begin with " + PREFIX + ", was \"" + documentId + '"');
        }
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address.get(), tokens.tenant()),
                tokens.provider(AUTHOR.id(), AUTHOR.name()));
                Draft<SharedString> draft = await(client.draft(documentId, TYPE))) {
            String original = draft.read(text -> RichTexts.toMarkdown(text.collaborative()));
            String revised = PHRASE.matcher(original).replaceAll(DemoProofreader::plain);
            boolean found = !revised.equals(original);
            if (found) {
                draft.edit(text -> RichTexts.setMarkdown(Suggestions.by(AUTHOR, text), revised));
                await(draft.merge());
            }
            return Bodies.write(new Answer(found));
        }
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
            throw new ProtocolException(MOST_WAITING + " texts are waiting already, the most at once");
        }
    }

    private static String plain(MatchResult phrase) {
        String words = PLAIN.getOrDefault(phrase.group().toLowerCase(Locale.ROOT), phrase.group());
        boolean capitalized = Character.isUpperCase(phrase.group().charAt(0))
                && Character.isLowerCase(phrase.group().charAt(1));
        return capitalized ? Character.toUpperCase(words.charAt(0)) + words.substring(1) : words;
    }

    private static <T> T await(CompletableFuture<T> result) throws ProtocolException {
        try {
            return result.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw new ProtocolException("the text could not be proofread: " + e.getMessage());
        }
    }
}
