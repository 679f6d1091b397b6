package dev.thalweg.web.sheet;

/** An operation that a user can perform on a row. Each panel supports those of its DDS and rejects the others. */
public enum Action {
    /** Increases the value. */
    INCREMENT("increment"),
    /** Decreases the value. */
    DECREMENT("decrement"),
    /** Writes or proposes a value. */
    SET("set"),
    /** Deletes the value or the directory, or proposes to delete it. */
    DELETE("delete"),
    /** Creates a directory. */
    CREATE("create"),
    /** Writes a version of a register. */
    WRITE("write"),
    /** Adds an element or an item. */
    ADD("add"),
    /** Removes an element. */
    REMOVE("remove"),
    /** Acquires the first item of the queue. */
    ACQUIRE("acquire"),
    /** Completes an item or a task. */
    COMPLETE("complete"),
    /** Releases an item. */
    RELEASE("release"),
    /** Volunteers for a task. */
    VOLUNTEER("volunteer"),
    /** Abandons a task. */
    ABANDON("abandon"),
    /** Removes a key of an OR-map. */
    STRIKE("strike"),
    /** Adds a removed key of an OR-map again. */
    REOPEN("reopen"),
    /** Claims or releases a key. */
    CLAIM("claim"),
    /** Moves a card to the previous column. */
    LEFT("left"),
    /** Moves a card to the next column. */
    RIGHT("right"),
    /** Moves a card to the top of its column. */
    TOP("top");

    private final String hook;

    Action(String hook) {
        this.hook = hook;
    }

    /** Returns the value of the attribute {@code data-action}. */
    public String hook() {
        return hook;
    }
}
