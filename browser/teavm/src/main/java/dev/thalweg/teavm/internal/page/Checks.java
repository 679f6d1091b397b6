package dev.thalweg.teavm.internal.page;

/** Arithmetic that throws as on the JVM. TeaVM's own returns 0 in JavaScript, and is a trap in WebAssembly. */
public final class Checks {
    private Checks() {}

    /*
     * TeaVM's optimizer moves a division out of a loop even if a check precedes it, so none gets a divisor that can fail. The
     * smallest number divided by -1 is a trap, too.
     */
    public static int divide(int a, int b) {
        requireDivisor(b != 0);
        int quotient = a / (b == 0 || b == -1 ? 1 : b);
        return b == -1 ? -quotient : quotient;
    }

    public static long divide(long a, long b) {
        requireDivisor(b != 0);
        long quotient = a / (b == 0 || b == -1 ? 1 : b);
        return b == -1 ? -quotient : quotient;
    }

    public static int modulo(int a, int b) {
        requireDivisor(b != 0);
        return a % (b == 0 ? 1 : b);
    }

    public static long modulo(long a, long b) {
        requireDivisor(b != 0);
        return a % (b == 0 ? 1 : b);
    }

    public static void arraySize(int size) {
        if (size < 0) {
            throw new NegativeArraySizeException(Integer.toString(size));
        }
    }

    private static void requireDivisor(boolean valid) {
        if (!valid) {
            throw new ArithmeticException("/ by zero");
        }
    }
}
