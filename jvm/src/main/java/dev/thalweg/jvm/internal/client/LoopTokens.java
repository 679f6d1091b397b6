package dev.thalweg.jvm.internal.client;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.concurrent.Executor;

/** Lets a provider deliver tokens on any thread, for example on that of an HTTP client. */
final class LoopTokens implements TokenProvider {
    private final TokenProvider provider;
    private final Executor loop;

    /** @param loop the thread on which tokens are requested */
    LoopTokens(TokenProvider provider, Executor loop) {
        this.provider = provider;
        this.loop = loop;
    }

    @Override
    public void token(Request request, Outcome<String> outcome) {
        Thread caller = Thread.currentThread();
        provider.token(request, new Outcome<>() {
            @Override
            public void succeeded(String token) {
                deliver(() -> outcome.succeeded(token));
            }

            @Override
            public void failed(Failure failure) {
                deliver(() -> outcome.failed(failure));
            }

            private void deliver(Runnable task) {
                if (Thread.currentThread() == caller) {
                    task.run();
                } else {
                    loop.execute(task);
                }
            }
        });
    }
}
