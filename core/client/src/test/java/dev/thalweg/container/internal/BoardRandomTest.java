package dev.thalweg.container.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.thalweg.container.Board;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Device;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.Rig;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three users drag, sort, remove, comment and undo on a board, and sign each action with a small object. The first one has a
 * store, and sometimes restarts. The oracle compares what a user has seen, wanted and found, and knows no merge rule. The
 * properties are those of {@link LateEditsRandomTest}.
 */
class BoardRandomTest {
    private static final int USERS = 3;
    private static final int STEPS = 120;
    private static final List<String> COLUMNS = List.of("todo", "doing", "done");

    private final Rig rig = new Rig(Board.PARTS, SharedTree.TYPE, SharedMap.TYPE).checked();
    private final Device device = new Device(rig, Board.PARTS);
    private final List<String> trace = new ArrayList<>();
    private Board saved;
    private Random random;
    private int names;

    static IntStream seeds() {
        return LateEditsRandomTest.seeds();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noDragAndNoCommentIsDestroyed(int seed) {
        assertThatCode(() -> play(start(seed, 6), false)).as(trace::toString).doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void usersWhoEditTheirOwnCardsGetNothingBack(int seed) {
        assertThat(play(start(seed, 9), true)).as("%s", trace).isZero();
    }

    @Test
    void onlineUsersGetBackAtMostTwoPercentOfTheirActions() {
        int seconds = 400;
        List<User> users = start(1, 20);
        users.forEach(user -> user.link.pause());
        for (int second = 0; second < seconds; second++) {
            // Each acts once, at any moment of the second.
            int[] moments = random.ints(USERS, 0, 100).toArray();
            for (int moment = 0; moment < 100; moment++) {
                for (User user : users) {
                    if (moments[user.index] == moment) {
                        user.actOnline();
                    }
                    // Messages wait 50 ms on average in each direction.
                    int phase = (moment + 3 * user.index) % 10;
                    user.link.pauseUp(phase != 0);
                    user.link.pauseDown(phase != 5);
                }
                rig.service.advance(10);
            }
        }
        users.forEach(user -> user.link.resume());
        rig.service.advance(10_000);

        int returned = users.stream().mapToInt(user -> user.rejected.size() + user.returned).sum();
        System.out.println(returned + " of " + USERS * seconds + " actions were returned");
        assertThat(returned).isLessThanOrEqualTo(USERS * seconds * 2 / 100);
        assertThat(users).allMatch(user -> user.board.toString().equals(saved.toString()));
    }

    private List<User> start(int seed, int cards) {
        random = new Random(seed);
        Program creator = device.open(true);
        Board first = new Board(creator.container());
        first.initialize(COLUMNS.toArray(String[]::new));
        IntStream.range(0, cards).forEach(card -> first.add(name(card % USERS), pick(COLUMNS)));
        rig.service.advance(60_000);
        creator.kill();
        saved = new Board(rig.join().container);
        return IntStream.range(0, USERS).mapToObj(User::new).toList();
    }

    /* Returns how often a user has got something back. */
    private int play(List<User> users, boolean apart) {
        users.forEach(User::synchronize);
        int returns = 0;
        for (int step = 0; step < STEPS; step++) {
            User user = pick(users);
            int kind = random.nextInt(100);
            if (kind < 18) {
                returns += user.synchronize();
            } else if (kind < 25) {
                user.board.container().disconnect();
                user.repeatable.clear();
            } else if (kind < 28) {
                users.getFirst().restart();
            } else {
                user.act(apart);
            }
        }
        return returns + users.stream().mapToInt(User::synchronize).sum();
    }

    private String name(int owner) {
        return "c" + ++names + "_" + owner;
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    private final class User {
        final int index;
        final List<RejectedEdit> rejected = new ArrayList<>();
        /* What the user has removed, the removals that were returned on this connection, and those that she has repeated. */
        final Set<String> removed = new HashSet<>();
        final Set<String> repeatable = new HashSet<>();
        final Set<String> repeated = new HashSet<>();
        /* Each card with each column in which the user has put it. */
        final Set<Map.Entry<String, String>> shown = new HashSet<>();
        Board board;
        LoopbackLink link;
        int returned;
        private Program program;
        private UndoRedoStackManager undo;
        private Map<String, String> seen;
        private Map<String, String> seenThreads;
        private boolean undone;

        User(int index) {
            this.index = index;
            if (index == 0) {
                open(true);
            } else {
                JsonObject claim = JsonObject.of("id", JsonValue.of("User " + index));
                link = rig.service.link(claim, List.of(Scopes.READ, Scopes.WRITE));
                RecordedOutcome<Container> loaded = new RecordedOutcome<>();
                Container.load(rig.services(link, ContainerServices.WRITER.granted(claim, List.of())), rig.documentId,
                        Board.PARTS, loaded);
                rig.service.advance(1000);
                follow(loaded.get());
            }
            seen = board.places();
            seenThreads = board.threads();
        }

        private void open(boolean online) {
            program = device.open(online);
            link = program.link;
            follow(program.container());
        }

        private void follow(Container container) {
            board = new Board(container);
            undo = new UndoRedoStackManager(container);
            undo.track(board.tree());
            container.onRejectedEdit(rejected::add);
            container.onReturnedWork(work -> {
                returned += work.edits().isEmpty() || !rejected.isEmpty() ? 0 : 1;
                work.dismiss();
            });
        }

        void restart() {
            program.store();
            program.kill();
            open(false);
            repeatable.clear();
            trace.add(index + " restarts");
        }

        void actOnline() {
            List<String> cards = List.copyOf(board.places().keySet());
            int kind = random.nextInt(10);
            step(() -> {
                if (kind < 5) {
                    board.drag(pick(cards), pick(COLUMNS));
                } else if (kind < 7) {
                    board.rename(pick(cards), name(index));
                } else if (kind < 9) {
                    board.comment(name(index), pick(cards));
                } else {
                    board.remove(pick(cards));
                    board.add(name(index), pick(COLUMNS));
                }
            });
        }

        void act(boolean apart) {
            List<String> cards = board.places().keySet().stream()
                    .filter(card -> !apart || card.endsWith("_" + index)).toList();
            String column = board.columns().isEmpty() ? "" : pick(board.columns());
            String card = cards.isEmpty() ? "" : pick(cards);
            int kind = column.isEmpty() ? 0 : card.isEmpty() ? 1 : random.nextInt(20);
            Set<String> before = contents();
            switch (kind) {
                case 0 -> step(() -> board.addColumn(apart ? name(index) : "k" + name(index)), !apart);
                case 1, 2 -> step(() -> board.add(name(index), column));
                case 3, 4 -> step(() -> board.remove(card));
                case 5 -> step(() -> board.remove(column), !apart);
                case 6 -> step(() -> board.reverse(column));
                case 7 -> step(() -> board.dragByCopy(card, column), !apart);
                case 8, 9 -> step(() -> board.comment(name(index), card));
                case 10 -> step(() -> board.rename(card, name(index)));
                case 11, 12, 13 -> undone |= undo.undoOperation().done() > 0;
                case 14 -> undone |= undo.redoOperation().done() > 0;
                default -> step(() -> board.drag(card, column));
            }
            board.container().flush();
            shown.addAll(Map.copyOf(board.places()).entrySet());
            before.removeAll(contents());
            for (String name : kind == 7 ? Set.of(card) : before) {
                removed.add(name);
                if (repeatable.contains(name)) {
                    repeated.add(name);
                }
            }
            trace.add(index + " does " + kind + " " + card + " " + column + " -> " + board);
        }

        private Set<String> contents() {
            Set<String> all = new HashSet<>(board.places().keySet());
            all.addAll(board.columns());
            return all;
        }

        private void step(Runnable edit, boolean allowed) {
            if (allowed) {
                step(edit);
            }
        }

        private void step(Runnable edit) {
            board.container().runTransaction(() -> {
                edit.run();
                board.sign(name(index));
            });
            board.container().flush();
        }

        /* Returns 1 if the user gets something back. */
        int synchronize() {
            Map<String, String> wanted = board.places();
            Map<String, String> written = board.threads();
            Map<String, String> found = saved.places();
            Map<String, String> foundThreads = saved.threads();
            Container container = board.container();
            link.restore();
            link.resume();
            container.connect();
            for (int i = 0; i < 10_000 && (i < 3 || container.connectionState() != ConnectionState.CONNECTED
                    || container.dirty() || container.sequenceNumber() != saved.container().sequenceNumber()); i++) {
                rig.service.advance(10);
            }
            link.pause();
            trace.add(index + " synchronizes " + rejected.stream().map(RejectedEdit::code).toList() + " -> " + saved);
            boolean told = !rejected.isEmpty() || returned > 0;
            Map<String, String> after = saved.places();
            assertThat(container.dirty()).isFalse();
            assertThat(board.toString()).isEqualTo(saved.toString());

            Set<String> cards = new HashSet<>(seen.keySet());
            cards.addAll(found.keySet());
            cards.addAll(wanted.keySet());
            for (String card : cards) {
                boolean overruled = repeated.contains(found.get(card));
                boolean taken = !Objects.equals(seen.get(card), found.get(card));
                // She has dragged it to the same column, and has then removed that.
                boolean known = removed.contains(found.get(card)) && shown.contains(Map.entry(card, found.get(card)));
                if (taken && !overruled && !known) {
                    assertThat(after.get(card)).as("where others have put %s", card)
                            .isEqualTo(found.get(card));
                }
                if (!Objects.equals(seen.get(card), wanted.get(card)) && !told && !undone
                        && (wanted.containsKey(card) || !taken)) {
                    assertThat(after.get(card)).as("where the user has put %s", card)
                            .isEqualTo(wanted.get(card));
                }
                if (found.containsKey(card) && !overruled && !repeated.contains(card) && foundThreads.keySet().stream()
                        .anyMatch(key -> !seenThreads.containsKey(key) && foundThreads.get(key).equals(card))) {
                    assertThat(after).as("the card of an unseen comment").containsKey(card);
                }
            }
            written.forEach((key, card) -> {
                boolean stored = saved.threads().containsKey(key);
                if (!seenThreads.containsKey(key) && wanted.containsKey(card)) {
                    assertThat(stored ? after.containsKey(card) : told).as("the comment %s", key).isTrue();
                }
            });

            if (!rejected.isEmpty()) {
                repeatable.addAll(removed);
            }
            seen = after;
            seenThreads = saved.threads();
            removed.clear();
            repeated.clear();
            shown.clear();
            rejected.clear();
            returned = 0;
            undone = false;
            return told ? 1 : 0;
        }
    }
}
