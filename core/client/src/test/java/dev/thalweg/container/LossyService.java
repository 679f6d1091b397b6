package dev.thalweg.container;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service that loses broadcast messages and returns recorded ones in small pages. */
public final class LossyService {
    final Rig.Peer peer;
    int dropNext;
    int pageSize = Integer.MAX_VALUE;
    /** The last sequence number that was deleted from the record. */
    public int deleted;
    /** Whether each request for recorded messages fails with 410. */
    boolean gone;
    /** The messages in the log tail of the latest summary. */
    public List<SequencedMessage> logTail = List.of();
    /** If this is set, connections are opened only when their task in the list is run. */
    @Nullable
    List<Runnable> connects;
    int requests;
    int concurrent;
    private int open;

    public LossyService(Rig.Peer peer) {
        this.peer = peer;
    }

    public ServiceFactory over(ServiceFactory service) {
        return new ServiceFactory() {
            @Override
            public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
                service.create(documentId, summary, outcome);
            }

            @Override
            public DocumentService open(String documentId) {
                return document(service.open(documentId));
            }
        };
    }

    private DocumentService document(DocumentService service) {
        return new DocumentService() {
            @Override
            public String documentId() {
                return service.documentId();
            }

            @Override
            public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
                if (connects == null) {
                    return service.connect(request, lossy(listener));
                }
                DelayedConnection delayed = new DelayedConnection();
                connects.add(() -> delayed.opened.add(service.connect(request, lossy(listener))));
                return delayed;
            }

            @Override
            public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
                open++;
                concurrent = Math.max(concurrent, open);
                service.deltas(from, to, new Outcome<>() {
                    @Override
                    public void succeeded(List<SequencedMessage> page) {
                        open--;
                        if (gone) {
                            outcome.failed(Failure.permanent(410, "the messages are gone"));
                            return;
                        }
                        List<SequencedMessage> kept = page.stream()
                                .filter(message -> message.sequenceNumber() > deleted).toList();
                        outcome.succeeded(kept.subList(0, Math.min(pageSize, kept.size())));
                    }

                    @Override
                    public void failed(Failure failure) {
                        open--;
                        outcome.failed(failure);
                    }
                });
                if (dropNext < 0) {
                    requests++;
                }
            }

            @Override
            public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
                service.latestSummary(Outcome.then(outcome,
                        stored -> outcome.succeeded(stored == null || logTail.isEmpty()
                                ? stored
                                : new StoredSummary(stored.handle(), withLogTail(stored.tree())))));
            }

            @Override
            public void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
                latestSummary(outcome);
            }

            @Override
            public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
                service.uploadSummary(tree, parent, outcome);
            }

            @Override
            public void createBlob(byte[] bytes, Outcome<String> outcome) {
                service.createBlob(bytes, outcome);
            }

            @Override
            public void readBlob(String id, Outcome<byte[]> outcome) {
                service.readBlob(id, outcome);
            }
        };
    }

    private static final class DelayedConnection implements DeltaConnection {
        final List<DeltaConnection> opened = new ArrayList<>();

        @Override
        public void submit(List<DocumentMessage> batch) {
            opened.get(0).submit(batch);
        }

        @Override
        public void signal(String content, @Nullable String targetClientId) {
            opened.get(0).signal(content, targetClientId);
        }

        @Override
        public void close() {
            opened.forEach(DeltaConnection::close);
        }
    }

    private SummaryNode.Tree withLogTail(SummaryNode.Tree tree) {
        JsonWriter json = new JsonWriter();
        json.beginArray();
        logTail.forEach(message -> message.write(json));
        json.endArray();
        SummaryBuilder all = new SummaryBuilder().put(".logTail",
                new SummaryBuilder().text("logTail", json.toString()).build());
        tree.entries().forEach(all::put);
        return all.build();
    }

    private DeltaListener lossy(DeltaListener listener) {
        return new DeltaListener() {
            @Override
            public void connected(Connected connected) {
                listener.connected(connected);
            }

            @Override
            public void operations(List<SequencedMessage> messages) {
                if (dropNext > 0) {
                    dropNext--;
                    if (dropNext == 0) {
                        dropNext = -1;
                    }
                } else {
                    listener.operations(messages);
                }
            }

            @Override
            public void nacked(List<Nack> nacks) {
                listener.nacked(nacks);
            }

            @Override
            public void signalled(Signal signal) {
                listener.signalled(signal);
            }

            @Override
            public void disconnected(Failure failure) {
                listener.disconnected(failure);
            }
        };
    }
}
