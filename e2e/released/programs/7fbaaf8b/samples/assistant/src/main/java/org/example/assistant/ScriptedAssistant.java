package org.example.assistant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.ai.tool.ToolCallbackProvider;
import tools.jackson.databind.json.JsonMapper;

/** Stands in for a model. It knows three phrases of the example, and calls the same tools as a model would. */
record ScriptedAssistant(ToolCallbackProvider tools) {
    private record Rewording(String find, String with) {}

    private static final Rewording PAYMENT = new Rewording("each invoice within 90 days", "each invoice within 30 days");
    private static final List<Rewording> SCRIPT = List.of(PAYMENT,
            new Rewording("damage is unlimited", "damage is capped at the annual fee"),
            new Rewording("notice of two weeks", "notice of three months"));

    /** Suggests what the contract still lacks, and returns a message for the user. */
    String review(String id) {
        String terms = call("read_contract", Map.of("id", id, "path", "/terms"));
        List<Rewording> due = SCRIPT.stream().filter(each -> isUnchanged(id, each.find())).toList();
        if (due.isEmpty()) {
            return "The scripted assistant has nothing to suggest. It knows only three phrases of the example, "
                    + "and skips clauses with pending suggestions.";
        }
        List<Map<String, Object>> changes = new ArrayList<>();
        due.forEach(each -> changes.add(Map.of("op", "replace", "path", "/text", "find", each.find(), "with", each.with())));
        // The reading has the values as JSON, and the path of each field with a thread.
        boolean settledOrDiscussed = terms.contains("\"paymentDays\":30") || terms.contains("/terms/paymentDays");
        if (due.contains(PAYMENT) && !settledOrDiscussed) {
            changes.add(Map.of("op", "set", "path", "/terms/paymentDays", "value", 30,
                    "body", "Scripted: as in the clause on payment."));
        }
        // Each reading begins with a line such as "version 12".
        int version = Integer.parseInt(terms.split("\\s")[1]);
        call("change_contract", Map.of("id", id, "version", version, "changes", changes));
        return "The scripted assistant suggests: "
                + String.join(", ", due.stream().map(each -> "“" + each.with() + "”").toList()) + ".";
    }

    /** Returns whether a paragraph has these words, and no pending suggestion. */
    private boolean isUnchanged(String id, String words) {
        String found = call("read_contract", Map.of("id", id, "path", "/text", "find", words));
        return found.lines().anyMatch(line -> line.startsWith("| ") && line.contains(words))
                && found.lines().noneMatch(line -> line.startsWith("pending"));
    }

    private String call(String name, Map<String, Object> arguments) {
        return Stream.of(tools.getToolCallbacks()).filter(tool -> tool.getToolDefinition().name().equals(name))
                .findFirst().orElseThrow().call(JsonMapper.shared().writeValueAsString(arguments));
    }
}
