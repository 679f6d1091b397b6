package dev.thalweg.container;

import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;

/** A DDS that records the container's calls. Its state is the list of clients that have left. */
final class Probe extends SharedObject<Probe.Say, Probe.Said> {
    static final ChannelType<Probe> TYPE = new Type();

    /** The calls in order. */
    final List<String> calls = new ArrayList<>();
    /** Submit an "answer" after each message with another client's "ask". */
    boolean answers;

    private final Core core;

    record Say(String text) implements ChannelOperation {
        @Override
        public JsonValue toJson() {
            return new JsonString(text);
        }
    }

    record Said(String text, OperationContext context, boolean local) implements ChannelEvent {}

    private Probe(String id, Core core) {
        super(id, core);
        this.core = core;
    }

    void say(String text) {
        submit(new Say(text));
    }

    List<String> departed() {
        return core.departed;
    }

    @Override
    public ChannelType<Probe> type() {
        return TYPE;
    }

    @Override
    protected void bound() {
        calls.add("bound " + roster().clientIds().size());
    }

    @Override
    public void attaching() {
        calls.add("attaching " + attached());
    }

    @Override
    protected void closed(String reason) {
        calls.add("closed " + reason);
    }

    @Override
    public void memberLeft(String clientId, int sequenceNumber) {
        changed();
        core.departed.add(clientId);
        calls.add("left " + roster().has(clientId));
    }

    @Override
    protected void onEvent(Said said) {
        OperationContext context = said.context;
        calls.add(said.text + " " + context.roster().has(context.clientId()) + " "
                + (context.roster().joinedAt(context.clientId()) < context.sequenceNumber()));
        if (answers && !said.local && said.text.equals("ask")) {
            afterMessage(() -> {
                calls.add("after");
                say("answer");
            });
        }
    }

    private static final class Core implements Kernel<Say, Said> {
        private final List<String> departed = new ArrayList<>();

        @Override
        public Say read(JsonValue contents) throws ProtocolException {
            return new Say(JsonCasts.string(contents, "probe operation"));
        }

        @Override
        public List<Said> detached(Say operation) {
            return List.of();
        }

        @Override
        public List<Said> local(Say operation) {
            return List.of();
        }

        @Override
        public List<Said> sequenced(Say operation, OperationContext context, boolean own) {
            return List.of(new Said(operation.text, context, own));
        }

        @Override
        public List<Said> rollback(Say operation) {
            return List.of();
        }

        @Override
        public Say resubmit(Say operation) {
            return operation;
        }

        @Override
        public SummaryNode.Tree summarize() {
            return new SummaryBuilder().text("header", snapshot().toJson()).build();
        }

        @Override
        public JsonValue snapshot() {
            return JsonArray.ofStrings(departed);
        }

        @Override
        public void check() {}
    }

    private static final class Type implements ChannelType<Probe> {
        private static final ChannelAttributes ATTRIBUTES = ChannelAttributes.of("https://thalweg.dev/types/probe",
                "1");

        @Override
        public ChannelAttributes attributes() {
            return ATTRIBUTES;
        }

        @Override
        public Probe create(String id, String replica) {
            return new Probe(id, new Core());
        }

        @Override
        public Probe load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException {
            Core core = new Core();
            core.departed.addAll(JsonCasts.array(JsonValue.parse(String.valueOf(summary.text("header"))), "header")
                    .strings());
            return new Probe(id, core);
        }
    }
}
