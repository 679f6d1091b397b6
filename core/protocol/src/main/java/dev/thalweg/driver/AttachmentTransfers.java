package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.RestClient.Authorization;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import java.util.function.Consumer;

/** Uploads and downloads the attachments of a document: as bytes if the service can do that, and else as JSON. */
final class AttachmentTransfers {
    /* A browser has six connections to a host, and the time for a response would run out while a request waits for one. */
    private final Bounded downloads = new Bounded(4);
    private final Bounded uploads = new Bounded(2);
    private final ServiceEndpoint endpoint;
    private final RestClient rest;
    private final GitApi git;
    private final String documentId;
    /* The last result of askLimit. */
    private int limit = -1;

    AttachmentTransfers(ServiceEndpoint endpoint, RestClient rest, String documentId) {
        this.endpoint = endpoint;
        this.rest = rest;
        this.documentId = documentId;
        git = new GitApi(endpoint, rest);
    }

    /** Requests the size of the largest upload in bytes. It is -1 if the service neither takes bytes nor copies them. */
    void askLimit(Outcome<Integer> outcome) {
        rest.get(Authorization.STORAGE,
                endpoint.repository("/commits?count=1&limits=1&sha=" + Percent.encode(documentId)), body -> {
                    limit = body.value() instanceof JsonArray commits && commits.size() > 0
                            && commits.get(0) instanceof JsonObject commit
                                    ? commit.optionalInteger("maxAttachment", 0, Integer.MAX_VALUE, -1) : -1;
                    return limit;
                }, unlessUnsupported(outcome, () -> outcome.succeeded(-1)));
    }

    /** Returns an outcome that runs an alternative if the service has not understood a request. */
    private static <T> Outcome<T> unlessUnsupported(Outcome<T> outcome, Runnable alternative) {
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                outcome.succeeded(value);
            }

            @Override
            public void failed(Failure failure) {
                // Some services have no commit before the first summary, and a firewall can refuse the media type.
                if (failure.code() == 400 || failure.code() == 404 || failure.code() == 415) {
                    alternative.run();
                } else {
                    outcome.failed(failure);
                }
            }
        };
    }

    void read(String id, Outcome<byte[]> result) {
        inTurn(downloads, result, outcome -> {
            if (!rest.transfersBytes()) {
                git.blob(id, outcome);
                return;
            }
            String url = endpoint.repository("/git/blobs/" + Percent.encode(id));
            rest.transfer(url, null, Outcome.then(outcome, received -> {
                byte[] bytes = received.bytes();
                if (bytes != null && received.response().ok()) {
                    outcome.succeeded(bytes);
                } else {
                    RestClient.answered("GET", url, received.response(), GitApi::bytes, outcome);
                }
            }));
        });
    }

    /** Stores bytes, which must not be changed meanwhile, and returns their id. */
    void create(byte[] bytes, Outcome<String> result) {
        inTurn(uploads, result, outcome -> {
            if (rest.transfersBytes() && bytes.length > limit) {
                askLimit(Outcome.then(outcome, known -> upload(bytes, outcome)));
            } else {
                upload(bytes, outcome);
            }
        });
    }

    private void upload(byte[] bytes, Outcome<String> outcome) {
        Runnable asJson = () -> git.createBlob(new SummaryNode.Blob(Blobs.encode(bytes), true), outcome);
        if (limit < 0) {
            asJson.run();
        } else if (bytes.length > limit) {
            outcome.failed(Failure.permanent(413,
                    "the attachment has " + bytes.length + " bytes, more than the limit of " + limit + " bytes"));
        } else {
            String url = endpoint.repository("/git/blobs");
            rest.transfer(url, bytes, Outcome.then(outcome, received -> RestClient.answered("POST", url,
                    received.response(), GitApi::id, unlessUnsupported(outcome, asJson))));
        }
    }

    private static <T> void inTurn(Bounded queue, Outcome<T> outcome, Consumer<Outcome<T>> request) {
        queue.run(done -> request.accept(new Outcome<>() {
            @Override
            public void succeeded(T value) {
                done.run();
                outcome.succeeded(value);
            }

            @Override
            public void failed(Failure failure) {
                done.run();
                outcome.failed(failure);
            }
        }));
    }
}
