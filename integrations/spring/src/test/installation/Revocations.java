package com.example;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.AccessRevoker;
import java.security.Principal;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Added to the application of the guide, to test the revoker and the Jackson module. */
@RestController
class Revocations {
    private final AccessRevoker revoker;

    Revocations(AccessRevoker revoker) {
        this.revoker = revoker;
    }

    @GetMapping("/revoke")
    JsonValue revoke(Principal user) {
        revoker.revoke(user.getName());
        return JsonObject.of("revoked", JsonValue.of(user.getName()));
    }
}
