package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Frame;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The service forwards contents without parsing them, so they can have numbers that no double represents. */
class DocumentEventTest {
    private static String message(String type) {
        return "{\"clientId\":\"a\",\"clientSequenceNumber\":1,\"contents\":{\"size\":[-1e400,7]},"
                + "\"minimumSequenceNumber\":0,\"referenceSequenceNumber\":1,\"sequenceNumber\":2,\"type\":\"" + type
                + "\"}";
    }

    private static DocumentEvent convert(Serializer serializer, String arguments) {
        return DocumentEvent.of(new Frame("42[" + arguments + "]"), serializer, "document:t:d");
    }

    private static String payload(Serializer serializer, String arguments) throws ProtocolException {
        byte[] bytes = convert(serializer, arguments).frames().getFirst().bytes();
        return serializer == Serializer.JSON ? new String(bytes, StandardCharsets.UTF_8)
                : Serializer.unpack(bytes).payload().text();
    }

    @ParameterizedTest
    @EnumSource
    void aClientConnectsAfterAnOperationWithTooLargeANumber(Serializer serializer) {
        assertThat(convert(serializer, "\"connect_document_success\",{\"initialMessages\":[" + message("op") + "]}")
                .body().toJson()).contains("[null,7]");
    }

    @ParameterizedTest
    @EnumSource
    void suchAnOperationIsForwarded(Serializer serializer) throws ProtocolException {
        for (String type : new String[] {"op", "accept"}) {
            assertThat(payload(serializer, "\"op\",\"d\",[" + message(type) + "]"))
                    .contains(serializer == Serializer.JSON ? "[-1e400,7]" : "[null,7]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void itsRejectionIsForwarded(Serializer serializer) throws ProtocolException {
        assertThat(payload(serializer, "\"nack\",\"d\",[{\"operation\":" + message("op") + "}]")).contains("[null,7]");
    }
}
