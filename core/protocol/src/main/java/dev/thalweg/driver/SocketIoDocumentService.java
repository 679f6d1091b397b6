package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.RestClient.Authorization;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.WakeUps;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A document of a service that uses Socket.IO and REST. */
/*
 * Requests are plain GET and POST, which are easy to inspect. Fluid's client puts the method into the body of a POST,
 * to avoid CORS preflights; Tinylicious, Routerlicious and Thalweg accept both. Browsers cache a preflight for each
 * URL, which the service permits for a day, and the only request that an opening waits for has the same URL each time.
 *
 * - For `commits?count=1&sha=DOCUMENT&contents=1`, Thalweg's service adds the tree of the summary and up to 1 MiB of
 *   the messages after it, and says whether there are more. A packed summary omits paths and ids, which would take more
 *   bytes than the cards of a board. To open a point, a client first asks for its summary, and then adds `last=POINT`.
 * - For `?recursive=1&blobs=1`, it adds the content of blobs of up to 64 KiB each and 16 MiB in total, and of larger
 *   ones of data structures while the total is within 2 MiB. A long text thus needs no further request, and no base64,
 *   which compresses badly. Other services ignore `contents` and `blobs`, so the driver requests these parts
 *   separately.
 * - The WebSocket is opened meanwhile. To Thalweg's service, the driver sends `connect_document` without waiting for
 *   the answer to Socket.IO's `40`, which Socket.IO's own server does not accept. Counting the TCP handshake, but not
 *   TLS, the contents arrive after two round trips, and the client has joined after three. Blobs that are not included
 *   take one more, and so does joining if others have edited meanwhile.
 * - The SHA-1 of each blob is compared with its id, or a packed summary with its checksum, to report damage by a disk
 *   or a proxy.
 * - Thalweg's service takes a summary of up to 64 KiB without new attachments in one request, `POST git/summaries`.
 *   Otherwise the driver uploads each blob that the service lacks, and then each tree.
 */
final class SocketIoDocumentService implements HistoryService {
    /** The maximum number of messages that services return in one response. */
    private static final int MAX_PAGE = 2000;
    /** The preferred maximum size of a response in characters, for memory and slow connections. */
    private static final int PAGE_CHARACTERS = 8 * 1024 * 1024;

    private final Platform platform;
    private final ServiceEndpoint endpoint;
    private final DriverOptions options;
    private final String documentId;
    private final Tokens tokens;
    private final RestClient rest;
    private final GitApi git;
    private final AttachmentTransfers attachments;
    private int page = MAX_PAGE;
    private @Nullable EarlySocket early;
    /* Whether the service has shown that it is Thalweg's. */
    private boolean thalweg;

    SocketIoDocumentService(Platform platform, ServiceEndpoint endpoint, DriverOptions options, Tokens tokens,
            String documentId) {
        this.platform = platform;
        this.endpoint = endpoint;
        this.options = options;
        this.documentId = documentId;
        this.tokens = tokens;
        rest = new RestClient(platform.http(), endpoint.tenant(), tokens);
        git = new GitApi(endpoint, rest);
        attachments = new AttachmentTransfers(endpoint, rest, documentId);
    }

    @Override
    public String documentId() {
        return documentId;
    }

    @Override
    public boolean isReadOnly() {
        return !WriteScopes.allowAny(scopes());
    }

    @Override
    public List<String> scopes() {
        return tokens.scopes();
    }

    @Override
    public JsonObject user() {
        return tokens.user();
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        SocketIoConnection connection = new SocketIoConnection(platform, endpoint, options, documentId, request, tokens,
                listener);
        connection.use(early, thalweg);
        early = null;
        return connection;
    }

    @Override
    public Subscription load(Outcome<@Nullable Loaded> outcome) {
        closeEarlySocket();
        try {
            // It needs no token, and on the application's port it would keep a session alive.
            if (!(platform.timers() instanceof WakeUps page && page.isUnattended())) {
                early = new EarlySocket(platform.sockets(), endpoint.socket(documentId));
            }
        } catch (RuntimeException e) {
            // A page that may not open sockets can still read the document. Its first connection gets the same error.
        }
        load(documentId, "", outcome);
        return this::closeEarlySocket;
    }

    @Override
    public void load(String version, int last, Outcome<@Nullable Loaded> outcome) {
        load(version, "&last=" + last, outcome);
    }

    private void load(String version, String query, Outcome<@Nullable Loaded> outcome) {
        git.latestCommit(version, "&contents=1&packed=1" + query, Outcome.then(outcome, commit -> {
            GitApi.Contents contents = commit == null ? null : commit.contents();
            thalweg = contents != null;
            SummaryReader.read(git, options.concurrentRequests(), commit,
                    Outcome.<@Nullable StoredSummary>then(outcome, summary -> outcome.succeeded(summary == null ? null
                            : contents == null ? new Loaded(summary, List.of(), false)
                                    : new Loaded(summary, contents.messages(), contents.complete()))));
        }));
    }

    private void closeEarlySocket() {
        if (early != null) {
            early.close();
            early = null;
        }
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        if (from < 0 || to < 0) {
            throw new IllegalArgumentException("bounds must not be negative, were " + from + " and " + to);
        }
        if (to - from <= 1) {
            outcome.succeeded(List.of());
            return;
        }
        int end = to - from > page + 1 ? from + page + 1 : to;
        rest.get(Authorization.ORDERER, endpoint.deltas(documentId, from, end),
                body -> SocketIoDocumentService.messages(body, from, end), new Outcome<>() {
                    @Override
                    public void succeeded(List<SequencedMessage> messages) {
                        page = nextPage(messages);
                        outcome.succeeded(messages);
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (failure.code() == 0) {
                            page = Math.max(1, page / 2);
                        }
                        outcome.failed(failure);
                    }
                });
    }

    /* Not every service limits the size of a response. */
    private int nextPage(List<SequencedMessage> messages) {
        double characters = 0;
        for (SequencedMessage message : messages) {
            RawJson contents = message.contents();
            characters += contents == null ? 0 : contents.text().length();
        }
        return characters > PAGE_CHARACTERS
                ? (int) Math.max(1, messages.size() * PAGE_CHARACTERS / characters)
                : Math.min(MAX_PAGE, 2 * page);
    }

    @Override
    public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        SummaryReader.read(git, options.concurrentRequests(), documentId, outcome);
    }

    @Override
    public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        VersionReader.read(git, documentId, count, outcome);
    }

    @Override
    public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        SummaryReader.read(git, options.concurrentRequests(), version, outcome);
    }

    @Override
    public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        String url = endpoint.deltas(documentId) + "/history" + request.path();
        if (arguments.get(HistoryRequest.VERSION) instanceof JsonString version) {
            url += Percent.encode(version.value());
        }
        for (int i = 0; request.reads() && i < arguments.size(); i++) {
            JsonValue value = arguments.value(i);
            String name = arguments.name(i);
            boolean isText = name.equals("text") || name.equals(HistoryRequest.NODE);
            url += (i == 0 ? "?" : "&") + name + "="
                    + Percent.encode(isText && value instanceof JsonString text ? text.value() : value.toJson());
        }
        rest.send(Authorization.ORDERER, request.method(), url, request.reads() ? null : arguments.toJson(),
                body -> JsonCasts.object(body.value(), "response"), outcome);
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        JsonObject small = thalweg ? SmallSummary.body(tree, parent) : null;
        if (small == null) {
            SummaryUpload.start(git, options.concurrentRequests(), tree, parent, outcome);
        } else {
            git.createSummary(small, outcome);
        }
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        attachments.create(bytes.clone(), outcome);
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        attachments.read(id, outcome);
    }

    /**
     * Returns the messages between the bounds, in order and without duplicates, whatever else the response contains.
     */
    static List<SequencedMessage> messages(JsonReader body, int from, int to) throws ProtocolException {
        List<SequencedMessage> messages = new ArrayList<>();
        int last = from;
        body.beginArray();
        while (body.nextElement()) {
            SequencedMessage message = SequencedMessage.read(body);
            if (message.sequenceNumber() > last && message.sequenceNumber() < to) {
                messages.add(message);
                last = message.sequenceNumber();
            }
        }
        return messages;
    }
}
