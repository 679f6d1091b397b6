package dev.thalweg.jvm;

import dev.thalweg.platform.Failure;

/** A {@link Failure} as an exception. Its code, such as 409, is {@code failure().code()}. */
public final class ServiceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    /** Creates an exception for a failure. */
    public ServiceException(Failure failure) {
        super(failure.message());
        this.failure = failure;
    }

    /** Returns the failure, which states whether to retry. */
    public Failure failure() {
        return failure;
    }
}
