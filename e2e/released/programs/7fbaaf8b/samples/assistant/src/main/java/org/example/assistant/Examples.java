package org.example.assistant;

import dev.thalweg.jvm.ThalwegClient;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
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
        var omissions = Contracts.WORD.create(thalweg, id, file).join();
        fillTerms(id);
        return new Contracts.Created(id, omissions);
    }

    /** The fee and the days are those of the example's text. It starts next month. */
    private void fillTerms(String id) {
        var terms = new Contract.Terms(Optional.of(new BigDecimal("9000")), Optional.of(90),
                Optional.of(LocalDate.now().plusMonths(1).withDayOfMonth(1)));
        try (var draft = thalweg.draft(id, Contract.TYPE).join()) {
            draft.edit(contract -> contract.terms().root().update(empty -> terms));
            draft.merge().join();
        }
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
