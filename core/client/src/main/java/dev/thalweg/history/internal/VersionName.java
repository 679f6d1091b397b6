package dev.thalweg.history.internal;

/** Decides which names a version can have. */
public final class VersionName {
    private static final int MAX_LENGTH = 200;

    private VersionName() {}

    /**
     * Returns a name if it is valid.
     *
     * @throws HistoryException with the status 400 if it is not
     */
    public static String require(String name) throws HistoryException {
        if (name.length() > MAX_LENGTH) {
            throw new HistoryException(400,
                    "The name has " + name.length() + " characters, the limit is " + MAX_LENGTH);
        }
        for (int i = 0; i < name.length(); i++) {
            if (!Character.isWhitespace(name.charAt(i))) {
                return name;
            }
        }
        throw new HistoryException(400, "The name of a version must not be blank");
    }
}
