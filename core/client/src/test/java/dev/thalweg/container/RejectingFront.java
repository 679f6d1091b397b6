package dev.thalweg.container;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.protocol.internal.WriteScopes;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Rejects batches by their text before they reach the in-memory service, and locks its document. Unlike there, a nack
 * overtakes the acknowledgements of earlier batches.
 */
public final class RejectingFront {
    public static final String REASON = "Not allowed";

    Predicate<String> forbidden = text -> text.contains("forbidden");
    /** Whether a connection can resume after a rejection, which released services do not permit. */
    boolean resumes = true;
    public int rejections;
    /** The number of batches that clients have sent. */
    int received;
    private final Rig rig;
    private final List<Runnable> disconnections = new ArrayList<>();
    private boolean locked;

    public RejectingFront(Rig rig) {
        this.rig = rig;
        rig.front = link -> proxy(ServiceFactory.class, (method, args) -> {
            Object result = method.invoke(link, args);
            return result instanceof DocumentService document ? document(document) : result;
        });
    }

    void lock(boolean value) {
        locked = value;
        List<Runnable> due = List.copyOf(disconnections);
        disconnections.clear();
        due.forEach(Runnable::run);
    }

    private DocumentService document(DocumentService document) {
        return proxy(HistoryService.class, (method, args) -> method.getName().equals("connect")
                ? connect(document, (ConnectionRequest) args[0], (DeltaListener) args[1])
                : method.invoke(document, args));
    }

    private DeltaConnection connect(DocumentService document, ConnectionRequest request, DeltaListener listener) {
        boolean reads = locked;
        disconnections.add(() -> listener.disconnected(Failure.temporary(0, "the lock has changed")));
        DeltaConnection connection = document.connect(
                reads ? new ConnectionRequest(request.client(), ConnectionMode.READ, false) : request,
                proxy(DeltaListener.class, (method, args) -> reads && args[0] instanceof Connected connected
                        ? method.invoke(listener, with(connected, WriteScopes.locked(connected.claims(), List.of())))
                        : method.invoke(listener, args)));
        int[] refusedAt = {0};
        return proxy(DeltaConnection.class, (method, args) -> {
            if (!method.getName().equals("submit")) {
                return method.invoke(connection, args);
            }
            DocumentMessage first = (DocumentMessage) ((List<?>) args[0]).get(0);
            received += first.type() == MessageType.OP ? 1 : 0;
            boolean refused = refusedAt[0] > 0 && !(resumes && first.clientSequenceNumber() == refusedAt[0]);
            if (refused && resumes) {
                return null;
            }
            if (!refused && (first.type() != MessageType.OP || !forbidden.test(args[0].toString()))) {
                refusedAt[0] = 0;
                return method.invoke(connection, args);
            }
            rejections += refused ? 0 : 1;
            Nack rejection = Rejections.rejected(REASON, first.clientSequenceNumber());
            Nack nack = refused ? Nack.badRequest("Gap detected in incoming op", 0, first)
                    : resumes ? Rejections.resumable(rejection, 0, 0) : rejection;
            refusedAt[0] = refused ? refusedAt[0] : first.clientSequenceNumber();
            rig.timers.schedule(1, () -> listener.nacked(List.of(nack)));
            return null;
        });
    }

    private static Connected with(Connected old, TokenClaims claims) {
        return new Connected(old.clientId(), claims, old.mode(), old.maxMessageSize(), old.configuration(),
                old.initialClients(), old.initialMessages(), old.initialSignals(), old.version(), old.signalsV2(),
                old.timestamp());
    }

    private interface Call {
        Object run(Method method, Object[] args) throws ReflectiveOperationException;
    }

    private static <T> T proxy(Class<T> type, Call call) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, args) -> call.run(method, args)));
    }
}
