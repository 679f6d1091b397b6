package dev.thalweg.jvm.internal;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Platform;
import java.util.function.Function;

/** Gives a client its service, and makes it run on a virtual thread, so that a process can have thousands of clients. */
@FunctionalInterface
public interface SharesThreads extends Function<Platform, ServiceFactory> {}
