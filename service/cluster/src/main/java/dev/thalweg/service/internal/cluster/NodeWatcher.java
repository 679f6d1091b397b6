package dev.thalweg.service.internal.cluster;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.UniqueAddress;

/** Reports which nodes join, fail and leave. */
final class NodeWatcher extends AbstractActor {
    private enum Exiting {
        EXITING
    }

    /* Pekko's own tasks of the same phase send a request to the coordinators, which they must still receive. */
    private static final Duration AFTER_OTHER_TASKS = Duration.ofMillis(500);

    private final ServiceCluster service;
    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final Set<String> members = new HashSet<>();
    /* The members that have not begun to leave. */
    private final Set<UniqueAddress> staying = new HashSet<>();
    private boolean exiting;

    NodeWatcher(ServiceCluster service) {
        this.service = service;
    }

    @Override
    public void preStart() {
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), ClusterEvent.MemberEvent.class);
        ActorSystem system = getContext().getSystem();
        ActorRef self = getSelf();
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseClusterExiting(), "thalweg-exiting", () -> {
            system.scheduler().scheduleOnce(AFTER_OTHER_TASKS, self, Exiting.EXITING, system.dispatcher(), self);
            return CompletableFuture.completedStage(Done.done());
        });
    }

    @Override
    public void postStop() {
        cluster.unsubscribe(getSelf());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(ClusterEvent.MemberEvent.class, this::changed)
                .matchEquals(Exiting.EXITING, message -> {
                    exiting = true;
                    stopIfLast();
                }).build();
    }

    private void changed(ClusterEvent.MemberEvent event) {
        Member member = event.member();
        if (event instanceof ClusterEvent.MemberUp) {
            members.add(name(member));
            staying.add(member.uniqueAddress());
            service.members(Set.copyOf(members));
            if (member.uniqueAddress().equals(cluster.selfUniqueAddress())) {
                service.joined();
            }
        } else if (event instanceof ClusterEvent.MemberRemoved) {
            members.remove(name(member));
            service.members(Set.copyOf(members));
            service.lost(name(member));
            left(member);
        } else if (event instanceof ClusterEvent.MemberLeft || event instanceof ClusterEvent.MemberExited) {
            left(member);
        }
    }

    private void left(Member member) {
        staying.remove(member.uniqueAddress());
        stopIfLast();
    }

    private void stopIfLast() {
        if (exiting && staying.isEmpty()) {
            Sharding.stopCoordinators(getContext().getSystem());
        }
    }

    /** Returns the name of a node, as it is in the database. */
    static String name(Member member) {
        Address address = member.address();
        return address.host().get() + ":" + address.port().get();
    }
}
