package dev.thalweg.teavm.internal.page;

/** Arithmetic that throws as on the JVM. TeaVM's own returns 0 in JavaScript, and is a trap in WebAssembly. */
public final class Checks {
    private Checks() {}

    /* The smallest number divided by -1 is a trap, too. */
    public static int divide(int a, int b) {
        return divisor(b) == -1 ? -a : a / b;
    }

    public static long divide(long a, long b) {
        return divisor(b) == -1 ? -a : a / b;
    }

    public static int modulo(int a, int b) {
        return a % divisor(b);
    }

    public static long modulo(long a, long b) {
        return a % divisor(b);
    }

    public static void arraySize(int size) {
        if (size < 0) {
            throw new NegativeArraySizeException(Integer.toString(size));
        }
    }

    private static int divisor(int divisor) {
        if (divisor == 0) {
            throw new ArithmeticException("/ by zero");
        }
        return divisor;
    }

    private static long divisor(long divisor) {
        if (divisor == 0) {
            throw new ArithmeticException("/ by zero");
        }
        return divisor;
    }
}
