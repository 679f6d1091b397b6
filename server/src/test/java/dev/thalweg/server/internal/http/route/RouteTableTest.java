package dev.thalweg.server.internal.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class RouteTableTest {
    private final RouteTable<String> table = new RouteTable<String>(Permission.ANYONE, Permission.USER)
            .add("GET", "/shelves/new", Permission.ANYONE, "form")
            .add("GET", "/shelves/{shelf}", Permission.USER, "shelf")
            .addAudited("DELETE", "/shelves/{shelf}/books/{title...}", Permission.USER, "remove")
            .otherwise("/shelves/{shelf}", Permission.USER, "other");

    private String find(String method, String... path) {
        Match<String> match = table.find(method, List.of(path));
        return match == null ? "none" : match.handler() + " " + match.parameters();
    }

    @Test
    void findsTheFirstRouteThatAcceptsMethodAndPath() {
        assertThat(find("GET", "shelves", "new")).isEqualTo("form {}");
        assertThat(find("GET", "shelves", "a/b")).isEqualTo("shelf {shelf=a/b}");
        assertThat(find("DELETE", "shelves", "top", "books", "x", "y")).isEqualTo("remove {shelf=top, title=x/y}");
        assertThat(find("DELETE", "shelves", "top", "books")).isEqualTo("remove {shelf=top, title=}");
        assertThat(find("GET", "shelves")).isEqualTo("none");
        assertThat(find("GET", "shelves/new")).isEqualTo("none");
    }

    @Test
    void passesOtherRequestsToAHandlerThatIsNotListed() {
        assertThat(find("PUT", "shelves", "top")).isEqualTo("other {shelf=top, path=}");
        assertThat(find("GET", "shelves", "top", "books")).isEqualTo("other {shelf=top, path=books}");
        assertThat(table.has(List.of("shelves", "top"))).isTrue();
        assertThat(table.has(List.of("shelves"))).isFalse();
        assertThat(table.routes()).extracting(Route::audited).containsExactly(false, false, true);
    }

    @Test
    void rejectsDuplicatesAndPermissionsThatNobodyChecks() {
        assertThatThrownBy(() -> table.add("GET", "/shelves/new", Permission.USER, "again"))
                .hasMessage("GET /shelves/new is declared twice");
        assertThatThrownBy(() -> table.add("GET", "/keys", Permission.ADMINISTRATOR, "keys"))
                .hasMessage("GET /keys needs ADMINISTRATOR, which is not checked for this table");
    }
}
