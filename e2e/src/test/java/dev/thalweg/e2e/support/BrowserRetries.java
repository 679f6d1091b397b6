package dev.thalweg.e2e.support;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.opentest4j.TestAbortedException;

/**
 * Limits the retry of this module to tests that have opened a page: any other test that has failed fails again. JUnit
 * registers this extension for all tests.
 */
public final class BrowserRetries
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, InvocationInterceptor {
    /* By the id of a test or class. Maven repeats a test in the same JVM. */
    private static final Map<String, Throwable> FAILURES = new HashMap<>();
    private static boolean openedPage;

    /** Allows a retry of the current test. */
    static void pageOpened() {
        openedPage = true;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        openedPage = false;
        failAgain(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> remember(context, failure));
    }

    @Override
    public void interceptDynamicTest(Invocation<Void> invocation, DynamicTestInvocationContext test,
            ExtensionContext context) throws Throwable {
        failAgain(context);
        try {
            invocation.proceed();
        } catch (Throwable failure) {
            remember(context, failure);
            throw failure;
        }
    }

    private static void remember(ExtensionContext context, Throwable failure) {
        if (!openedPage && !(failure instanceof TestAbortedException)) {
            FAILURES.putIfAbsent(context.getUniqueId(), failure);
        }
    }

    private static void failAgain(ExtensionContext context) {
        Throwable first = FAILURES.get(context.getUniqueId());
        if (first != null) {
            throw new AssertionError("only tests that open a page are repeated", first);
        }
    }
}
