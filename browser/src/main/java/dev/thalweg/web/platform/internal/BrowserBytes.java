package dev.thalweg.web.platform.internal;

/** Converts bytes to strings of the characters 0 to 255, which both TeaVM targets can pass to JavaScript. */
public final class BrowserBytes {
    private BrowserBytes() {}

    /** Converts a string to bytes. */
    public static byte[] of(String text) {
        byte[] bytes = new byte[text.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) text.charAt(i);
        }
        return bytes;
    }

    /** Converts bytes to a string. */
    public static String text(byte[] bytes) {
        char[] text = new char[bytes.length];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) (bytes[i] & 0xFF);
        }
        return new String(text);
    }
}
