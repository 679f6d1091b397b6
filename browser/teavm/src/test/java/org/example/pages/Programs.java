package org.example.pages;

/** Runs the program that the first argument names, so that tests compile one page instead of several. */
public final class Programs {
    private Programs() {}

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "parity" -> Parity.main(IO::println);
            case "more" -> More.main(arguments[1], arguments[2], IO::println);
            case "mistake" -> Mistakes.main(arguments[1], arguments[2], arguments[3], arguments[4], arguments[5]);
            case "uncaught" -> Mistakes.main();
            default -> throw new IllegalArgumentException(arguments[0]);
        }
        IO.println("end");
    }
}
