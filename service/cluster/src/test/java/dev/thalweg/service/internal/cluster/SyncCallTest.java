package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncCallTest {
    @Test
    void passesOnAResponseWithTheDeepestValue() {
        List<String> results = new ArrayList<>();
        String response = "{\"events\":[{\"ops\":[{\"value\":" + "[".repeat(128) + "]".repeat(128) + "}]}]}";
        new SyncCall.Request(new DocumentKey("t", "d"), 1, "pull", JsonObject.EMPTY, Runnable::run, new Outcome<>() {
            @Override
            public void succeeded(JsonObject body) {
                results.add(body.toJson());
            }

            @Override
            public void failed(Failure failure) {
                results.add(failure.message());
            }
        }, number -> {}).answered(response);
        assertThat(results).containsExactly(response);
    }
}
