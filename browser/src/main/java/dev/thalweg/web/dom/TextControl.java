package dev.thalweg.web.dom;

/** What {@link TextEditing} needs of a text area or an input. Indexes count the UTF-16 code units of its value. */
interface TextControl {
    boolean isMultiline();

    String value();

    int selectionStart();

    int selectionEnd();

    /** Replaces a range without an event, and then selects a range of the new value. The scroll position stays. */
    void replace(int from, int to, String inserted, int start, int end);

    void setReadOnly(boolean readOnly);
}
