package dev.thalweg.web.internal.compiler;

/** Handlers that follow an exception in the middle of their {@code try}, for {@link TryBlocks}. */
public final class Floodgate {
    private static final class Spillway {
        static int width = Integer.parseInt("12");
    }

    private int opening;
    private int noted;

    /** Prints what the handlers see at each depth. With a positive one, they all run. */
    public static void main(String[] depths) {
        for (String text : depths) {
            int depth = Integer.parseInt(text);
            var gate = new Floodgate();
            System.out.println(gate.afterWrite(depth) + " " + gate.afterRead(depth) + " " + gate.afterFinally(depth)
                    + " " + gate.afterFirstUse(depth));
        }
    }

    private int afterWrite(int depth) {
        opening = 3;
        try {
            requireDry(depth);
            opening = 4;
        } catch (IllegalStateException e) {
            return opening;
        }
        return -1;
    }

    private int afterRead(int depth) {
        try {
            requireDry(depth);
            noted = opening;
        } catch (IllegalStateException e) {
            return opening;
        }
        return -1;
    }

    private int afterFinally(int depth) {
        try {
            cycle(depth);
        } catch (IllegalStateException e) {
            return noted;
        }
        return -1;
    }

    private void cycle(int depth) {
        try {
            opening = 7;
            requireDry(depth);
            opening = 0;
        } finally {
            noted = opening;
        }
    }

    private int afterFirstUse(int depth) {
        try {
            requireDry(depth);
            noted = Spillway.width;
        } catch (IllegalStateException e) {
            return Spillway.width;
        }
        return -1;
    }

    private static void requireDry(int depth) {
        if (depth > 0) {
            throw new IllegalStateException("flooded");
        }
    }
}
