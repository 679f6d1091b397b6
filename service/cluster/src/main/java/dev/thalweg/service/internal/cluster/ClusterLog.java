package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.event.Logging;
import org.apache.pekko.stream.Materializer;

/**
 * Writes Pekko's messages to the log of the service. Pekko creates it because its configuration names it. Failed connections
 * to other nodes are no warnings, because the cluster reports nodes that cannot be reached.
 */
public final class ClusterLog extends AbstractActor {
    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Logging.InitializeLogger.class,
                        start -> getSender().tell(Logging.loggerInitialized(), getSelf()))
                .match(Logging.Error.class, error -> log(System.Logger.Level.ERROR, error, error.cause()))
                .match(Logging.Warning.class, warning -> log(
                        warning.logClass().equals(Materializer.class) ? System.Logger.Level.DEBUG
                                : System.Logger.Level.WARNING,
                        warning, null))
                .match(Logging.Info.class, info -> log(System.Logger.Level.INFO, info, null))
                .match(Logging.LogEvent.class, other -> log(System.Logger.Level.DEBUG, other, null)).build();
    }

    private static void log(System.Logger.Level level, Logging.LogEvent event,
            @org.jspecify.annotations.Nullable Throwable cause) {
        SafeLog.of(event.logClass()).log(level, String.valueOf(event.message()), cause);
    }
}
