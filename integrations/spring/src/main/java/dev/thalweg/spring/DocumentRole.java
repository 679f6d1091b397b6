package dev.thalweg.spring;

/** What a user may do with a document. */
public enum DocumentRole {
    /** Reads the document and its history, and shows presence. */
    VIEWER,
    /** Also edits the document, and creates it if it does not exist. */
    EDITOR
}
