package org.example.assistant;

import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the staff, who can mention each other whether or not they have the contract open. */
@RestController
class Colleagues {
    @GetMapping("/api/staff/colleagues")
    List<String> list() {
        return AssistantApplication.STAFF;
    }
}
