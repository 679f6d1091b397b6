package org.example.assistant;

import dev.thalweg.jvm.ThalwegClient;
import java.io.IOException;
import java.util.UUID;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Lets a visitor negotiate without a contract of their own, and without Word. */
@RestController
record Examples(ThalwegClient thalweg, Contracts contracts) {
    /** Follows the title in the id of an example. The id of an upload has no second colon. */
    private static final String MARK = ":example-";

    record Answer(byte[] file) {}

    @PostMapping("/api/staff/examples")
    Contracts.Created create() throws IOException {
        String title = "Example " + (contracts.named(MARK).count() + 1);
        String id = Contract.idOf("carl", title) + MARK + UUID.randomUUID().toString().substring(0, 8);
        byte[] file = new ClassPathResource("example.docx").getContentAsByteArray();
        return new Contracts.Created(id, Contracts.WORD.create(thalweg, id, file).join());
    }

    /** Sends a redline to the scripted customer, and returns their file. The page uploads it like any other answer. */
    @PostMapping("/api/staff/example-answers")
    Answer answer(@RequestParam String id, Authentication user) throws IOException {
        if (!id.contains(MARK)) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST,
                    "The scripted customer answers only examples, and " + id + " is none.");
        }
        return new Answer(ScriptedCustomer.answer(contracts.redline(id, user).file()));
    }
}
