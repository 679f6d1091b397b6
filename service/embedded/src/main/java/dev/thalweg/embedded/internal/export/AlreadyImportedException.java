package dev.thalweg.embedded.internal.export;

/** Thrown if the document of an import exists, is the same as in the file, and has not been edited. */
public final class AlreadyImportedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception. */
    public AlreadyImportedException(String message) {
        super(message);
    }
}
