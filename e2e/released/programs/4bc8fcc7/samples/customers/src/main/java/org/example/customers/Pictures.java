package org.example.customers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.util.UUID;
import org.springframework.http.*;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Stores the pictures of a description. They are deleted with their customer. */
@RestController
@RequestMapping("/customers/{customer}/pictures")
record Pictures(JdbcClient sql, Permissions permissions) {
    @PostMapping
    ResponseEntity<Void> add(@PathVariable long customer, @RequestParam MultipartFile file, Authentication user)
            throws IOException {
        permissions.requireEditor(user, customer);
        // The name and the declared type prove nothing, and an SVG file could run a script.
        byte[] content = file.getBytes();
        String type = URLConnection.guessContentTypeFromStream(new ByteArrayInputStream(content));
        if (type == null || !type.matches("image/(png|jpeg|gif)")) {
            return ResponseEntity.status(HttpStatus.UNSUPPORTED_MEDIA_TYPE).build();
        }
        UUID id = UUID.randomUUID();
        int added = sql.sql("insert into picture select ?, id, ?, ? from customer where id = ?")
                .params(id, type, content, customer).update();
        URI location = ServletUriComponentsBuilder.fromCurrentRequestUri().path("/{id}").build(id);
        return added == 0 ? ResponseEntity.notFound().build() : ResponseEntity.created(location).build();
    }

    @GetMapping("/{id}")
    ResponseEntity<byte[]> get(@PathVariable long customer, @PathVariable UUID id, Authentication user) {
        permissions.requireReader(user, customer);
        return sql.sql("select type, content from picture where id = ? and customer_id = ?").params(id, customer)
                .query((row, number) -> ResponseEntity.ok().contentType(MediaType.valueOf(row.getString("type")))
                        .body(row.getBytes("content")))
                .optional().orElseGet(() -> ResponseEntity.notFound().build());
    }
}
