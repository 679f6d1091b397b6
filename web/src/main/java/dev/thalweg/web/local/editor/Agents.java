package dev.thalweg.web.local.editor;

/** How the panel names the agents of replicas. */
final class Agents {
    private Agents() {}

    /** Returns the editor of an agent, {@code a} or {@code b}: the first letter of the agent's name. */
    static String side(String agent) {
        return agent.startsWith("b") ? "b" : "a";
    }

    /**
     * Returns the label of an agent's caret: the letter of the editor and, for other pages, the first characters of the
     * agent's id.
     */
    static String label(String agent, boolean near) {
        String letter = side(agent).equals("b") ? "B" : "A";
        int dash = agent.indexOf('-');
        return near || dash < 0 ? letter : letter + "·" + agent.substring(dash + 1, Math.min(agent.length(), dash + 5));
    }
}
