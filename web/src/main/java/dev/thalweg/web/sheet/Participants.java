package dev.thalweg.web.sheet;

/** The names of the clients, from the point of view of one of them. */
public interface Participants {
    /** Returns the name of this client. */
    String self();

    /** Returns the name of a connection. */
    String name(String clientId);

    /**
     * Returns whether this client has edited a row since all its edits of the panel were last acknowledged. It is for
     * DDSes that do not tell which of their parts are pending.
     */
    default boolean edited(String key) {
        return false;
    }
}
