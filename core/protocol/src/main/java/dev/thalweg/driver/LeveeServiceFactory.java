package dev.thalweg.driver;

import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.storage.SummaryNode;

/**
 * Connects to Levee, a Fluid service with Phoenix Channels and a REST API of its own. Clients write no summaries there.
 * Requests for what Levee lacks, such as the history, fail with the code 501.
 *
 * <pre>{@code
 * var client = ThalwegClient.at(platform -> new LeveeServiceFactory(platform, endpoint, tokens));
 * }</pre>
 */
/* No other class of this package may refer to those for Levee, which keeps them out of the browser's modules. */
public final class LeveeServiceFactory implements ServiceFactory {
    private final Platform platform;
    private final ServiceEndpoint endpoint;
    private final TokenProvider tokens;
    private final DriverOptions options;
    /* The last new document, which is usable before its own token has come, and the user who has created it. */
    private String created = "";
    private JsonObject creator = JsonObject.EMPTY;

    /** Creates a factory with {@link DriverOptions#DEFAULT}. */
    public LeveeServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens) {
        this(platform, endpoint, tokens, DriverOptions.DEFAULT);
    }

    /** Creates a factory. */
    public LeveeServiceFactory(Platform platform, ServiceEndpoint endpoint, TokenProvider tokens,
            DriverOptions options) {
        this.platform = new Platform(platform.timers(), platform.ids(),
                (url, listener) -> new PhoenixSocket(platform, options, endpoint.socketUrl(), listener),
                platform.http());
        this.endpoint = endpoint;
        this.tokens = tokens;
        this.options = options;
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        Tokens own = tokens(documentId);
        new LeveeApi(platform.http(), endpoint, own).create(documentId, summary, Outcome.then(outcome, id -> {
            created = id;
            creator = own.user();
            outcome.succeeded(id);
        }));
    }

    @Override
    public DocumentService open(String documentId) {
        Tokens own = tokens(documentId);
        if (documentId.equals(created)) {
            own.firstUser = creator;
            created = "";
        }
        return new LeveeDocumentService(platform, endpoint, options, own, documentId);
    }

    private Tokens tokens(String documentId) {
        return new Tokens(tokens, platform.timers(), endpoint.tenant(), documentId);
    }
}
