package dev.thalweg.dds.tasks.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The queues of a task manager. A queue exists while it has entries. Queues are ordered by creation, which determines
 * the order in summaries and the order of events when a client leaves.
 *
 * <p>An index by client finds the queues of a client without a scan. Entries can be hidden: they are sequenced and
 * written to summaries, but not visible to readers.
 */
public final class TaskQueues {
    private final Map<String, Queue> queues = new LinkedHashMap<>();
    private final Map<String, Map<String, Queue>> byClient = new HashMap<>();
    private int created;

    /** The entries of a task by client id; hidden ones have the value false. */
    private static final class Queue {
        final String task;
        final int number;
        final Map<String, Boolean> shown = new LinkedHashMap<>();

        Queue(String task, int number) {
            this.task = task;
            this.number = number;
        }
    }

    /** Returns the tasks with visible entries in the order in which their queues were created. */
    List<String> tasks() {
        List<String> tasks = new ArrayList<>();
        for (Queue queue : queues.values()) {
            if (first(queue) != null) {
                tasks.add(queue.task);
            }
        }
        return tasks;
    }

    /** Returns the visible client ids in a task's queue. */
    List<String> queue(String task) {
        List<String> clients = new ArrayList<>();
        Queue queue = queues.get(task);
        if (queue != null) {
            for (Map.Entry<String, Boolean> entry : queue.shown.entrySet()) {
                if (entry.getValue()) {
                    clients.add(entry.getKey());
                }
            }
        }
        return clients;
    }

    /** Returns the client that has a task, or null. */
    @Nullable
    String head(String task) {
        Queue queue = queues.get(task);
        return queue == null ? null : first(queue);
    }

    /** Returns whether a client has a visible entry in a task's queue. */
    boolean has(String task, String clientId) {
        Queue queue = queues.get(task);
        return queue != null && Boolean.TRUE.equals(queue.shown.get(clientId));
    }

    /** Returns whether a client has an entry in any queue, visible or not. */
    boolean knows(String clientId) {
        return byClient.containsKey(clientId);
    }

    /**
     * Returns the tasks in whose queues a client has an entry, visible or not, in the order in which the queues were
     * created.
     */
    List<String> of(String clientId) {
        Map<String, Queue> mine = byClient.get(clientId);
        if (mine == null) {
            return new ArrayList<>();
        }
        List<Queue> sorted = new ArrayList<>(mine.values());
        sorted.sort((a, b) -> Integer.compare(a.number, b.number));
        List<String> tasks = new ArrayList<>(sorted.size());
        for (Queue queue : sorted) {
            tasks.add(queue.task);
        }
        return tasks;
    }

    /**
     * Adds a client to the end of a queue.
     *
     * @return false if it already had an entry, visible or not
     */
    boolean add(String task, String clientId) {
        Queue queue = queues.get(task);
        if (queue == null) {
            queue = new Queue(task, created++);
            queues.put(task, queue);
        }
        if (queue.shown.putIfAbsent(clientId, true) != null) {
            return false;
        }
        Map<String, Queue> mine = byClient.get(clientId);
        if (mine == null) {
            mine = new HashMap<>();
            byClient.put(clientId, mine);
        }
        mine.put(task, queue);
        return true;
    }

    /**
     * Removes a client from a queue.
     *
     * @return whether its entry was visible
     */
    boolean remove(String task, String clientId) {
        Queue queue = queues.get(task);
        if (queue == null) {
            return false;
        }
        Boolean shown = queue.shown.remove(clientId);
        if (shown == null) {
            return false;
        }
        forget(clientId, task);
        if (queue.shown.isEmpty()) {
            queues.remove(task);
        }
        return shown;
    }

    /** Removes a queue. */
    void remove(String task) {
        Queue queue = queues.remove(task);
        if (queue != null) {
            for (String clientId : queue.shown.keySet()) {
                forget(clientId, task);
            }
        }
    }

    /**
     * Hides a client's entry in a queue.
     *
     * @return whether it was visible
     */
    boolean hide(String task, String clientId) {
        Queue queue = queues.get(task);
        return queue != null && Boolean.TRUE.equals(queue.shown.replace(clientId, false));
    }

    /**
     * Returns the sequenced queues in the summary format.
     *
     * @param without a client id to omit
     */
    JsonArray toJson(String without) {
        List<JsonValue> pairs = new ArrayList<>(queues.size());
        for (Queue queue : queues.values()) {
            List<JsonValue> clients = new ArrayList<>(queue.shown.size());
            for (String clientId : queue.shown.keySet()) {
                if (!clientId.equals(without)) {
                    clients.add(new JsonString(clientId));
                }
            }
            if (!clients.isEmpty()) {
                pairs.add(JsonArray.of(new JsonString(queue.task), new JsonArray(clients)));
            }
        }
        return new JsonArray(pairs);
    }

    /** Throws an {@link IllegalStateException} if the index by client is inconsistent. For tests. */
    void check() {
        int entries = 0;
        for (Queue queue : queues.values()) {
            require(!queue.shown.isEmpty(), "empty queue of task", queue.task);
            for (String clientId : queue.shown.keySet()) {
                Map<String, Queue> mine = byClient.get(clientId);
                require(mine != null && mine.get(queue.task) == queue,
                        "client " + clientId + " is not indexed for task", queue.task);
                entries++;
            }
        }
        int found = 0;
        for (Map.Entry<String, Map<String, Queue>> entry : byClient.entrySet()) {
            require(!entry.getValue().isEmpty(), "empty index of client", entry.getKey());
            found += entry.getValue().size();
        }
        require(found == entries, found + " entries are indexed by client, expected", "" + entries);
    }

    private static void require(boolean holds, String what, String where) {
        if (!holds) {
            throw new IllegalStateException(what + " " + where);
        }
    }

    /* Only this client's own entries are ever hidden, one for each connection that is not known to have ended. */
    private static @Nullable String first(Queue queue) {
        for (Map.Entry<String, Boolean> entry : queue.shown.entrySet()) {
            if (entry.getValue()) {
                return entry.getKey();
            }
        }
        return null;
    }

    private void forget(String clientId, String task) {
        Map<String, Queue> mine = byClient.get(clientId);
        if (mine != null) {
            mine.remove(task);
            if (mine.isEmpty()) {
                byClient.remove(clientId);
            }
        }
    }
}
