package dev.thalweg.service.internal.accounts;

import com.nimbusds.oauth2.sdk.GeneralException;
import org.jspecify.annotations.Nullable;

/** A login provider has reported an error, or does not match its configuration. Users may see the message. */
final class ProviderException extends GeneralException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_LENGTH = 500;

    /** Shortens the message to one line, because parts of it come from other servers. */
    ProviderException(String message) {
        super(message.codePoints().limit(MAX_LENGTH).map(each -> Character.isISOControl(each) ? ' ' : each)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString());
    }

    /** Returns the exception for the parameters {@code error} and {@code error_description} of OAuth. */
    static ProviderException reported(String error, @Nullable String description) {
        return new ProviderException(description == null ? error : error + " (" + description + ")");
    }
}
