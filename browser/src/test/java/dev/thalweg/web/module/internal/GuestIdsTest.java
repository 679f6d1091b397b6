package dev.thalweg.web.module.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which providers count as those of guests, and when they are asked with {@code refresh}. */
class GuestIdsTest {
    /** The claims of a login, in which {@code #} stands for a new number. */
    enum Login {
        ADA("'id':'ada','name':'Ada'", "doc:write"),
        BOB("'id':'bob','name':'Bob'", "doc:write"),
        GUEST("'id':'g#','name':'Guest'", "doc:write"),
        NUMBERED_GUEST("'id':'g#','name':'Guest #'", "doc:write"),
        OTHER_ID("'id':'ada','name':'Guest'", "doc:write"),
        OTHER_SCOPES("'id':'ada','name':'Guest'", "doc:manage"),
        MORE_MEMBERS("'id':'ada','name':'Guest','team':'locks'", "doc:write"),
        FEWER_MEMBERS("'id':'ada'", "doc:write"),
        FIXED_ID("'id':'ada','name':'Guest'", "doc:write", ",'fixedUserId':true");

        private final String claims;

        Login(String user, String scope) {
            this(user, scope, "");
        }

        Login(String user, String scope, String further) {
            claims = "'user':{" + user + "},'scopes':['" + scope + "']" + further;
        }
    }

    /** A page and its backend. A rendered token is a cached one. */
    private static final class Page implements TokenProvider {
        private static final Request REQUEST = new Request("fluid", "board", false);

        final Queue<Runnable> responses = new ArrayDeque<>();
        final Queue<Runnable> timers = new ArrayDeque<>();
        final GuestIds guests = new GuestIds(this, timers::add);
        final List<Boolean> refreshes = new ArrayList<>();
        final boolean caches;
        final boolean jti;
        Login login;
        String token;
        String owner;
        boolean offline;
        int signed;
        int seconds;

        Page(Login login, boolean caches, boolean jti) {
            this.caches = caches;
            this.jti = jti;
            accept(login);
        }

        void accept(Login next) {
            login = next;
            owner = GuestIds.userIdOf(sign());
            guests.accepted(REQUEST, token);
        }

        String sign() {
            String claims = ("{" + login.claims + (jti ? ",'jti':'#'" : "") + ",'iat':" + seconds + "}")
                    .replace('\'', '"').replace("#", String.valueOf(++signed));
            token = "e30." + Base64.getUrlEncoder().withoutPadding()
                    .encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".";
            return token;
        }

        @Override
        public void token(Request request, Outcome<String> outcome) {
            refreshes.add(request.refresh());
            responses.add(() -> {
                if (offline) {
                    outcome.failed(Failure.temporary(0, "offline"));
                } else {
                    outcome.succeeded(caches && !request.refresh() ? token : sign());
                }
            });
        }

        Page settle() {
            while (!responses.isEmpty() || !timers.isEmpty()) {
                seconds += responses.isEmpty() ? 2 : 0;
                (responses.isEmpty() ? timers : responses).remove().run();
            }
            return this;
        }

        /** Returns what becomes of the next token, which has another id. */
        String renewAs(Login next) {
            login = next;
            StringBuilder result = new StringBuilder();
            guests.beforeRefusing(sign(), new Outcome<>() {
                @Override
                public void succeeded(String checked) {
                    result.append(guests.contains(owner) ? "accepted" : "refused");
                }

                @Override
                public void failed(Failure failure) {
                    result.append(failure.message());
                }
            });
            settle();
            return result.toString();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # first login, cache, next login, result, requests with refresh
            GUEST,          false, GUEST,          accepted, 0
            GUEST,          true,  GUEST,          accepted, 2
            NUMBERED_GUEST, false, NUMBERED_GUEST, accepted, 0
            NUMBERED_GUEST, true,  NUMBERED_GUEST, accepted, 2
            GUEST,          false, ADA,            accepted, 0
            ADA,            false, BOB,            refused,  0
            ADA,            true,  BOB,            refused,  1
            ADA,            false, GUEST,          refused,  0
            ADA,            true,  GUEST,          refused,  2
            OTHER_ID,       false, GUEST,          refused,  0
            OTHER_SCOPES,   true,  GUEST,          refused,  2
            MORE_MEMBERS,   true,  GUEST,          refused,  2
            FEWER_MEMBERS,  true,  GUEST,          refused,  2
            # The two cases for which the manual requires continueAs and userId.
            GUEST,          true,  ADA,            refused,  1
            OTHER_ID,       true,  GUEST,          accepted, 2
            """)
    void providers(Login first, boolean caches, Login next, String result, int refreshes) {
        for (boolean jti : new boolean[] {true, false}) {
            Page page = new Page(first, caches, jti).settle();
            assertThat(page.refreshes).containsOnly(false).hasSizeBetween(1, 2);

            assertThat(page.renewAs(next)).isEqualTo(result);
            assertThat(page.refreshes).filteredOn(refresh -> refresh).hasSize(refreshes);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokenThatCallsItsIdFixedNeedsNoCheck(boolean caches) {
        Page page = new Page(Login.FIXED_ID, caches, false).settle();
        assertThat(page.renewAs(Login.GUEST)).isEqualTo("refused");
        assertThat(page.refreshes).isEmpty();
    }

    @Test
    void suchATokenAlsoProtectsAUserAfterGuests() {
        Page page = new Page(Login.GUEST, false, true).settle();
        page.accept(Login.FIXED_ID);
        assertThat(List.of("g1", "ada")).filteredOn(page.guests::contains).containsExactly("g1");
    }

    @Test
    void aRefusalWaitsForTheFirstCheck() {
        Page page = new Page(Login.GUEST, false, true);
        assertThat(page.renewAs(Login.GUEST)).isEqualTo("accepted");
        assertThat(page.refreshes).containsExactly(false, false);
    }

    @Test
    void aRenewedTokenProvesAFixedUser() {
        Page page = new Page(Login.OTHER_ID, true, false).settle();
        page.accept(Login.OTHER_ID);
        assertThat(page.renewAs(Login.GUEST)).isEqualTo("refused");
        assertThat(page.refreshes).containsOnly(false);
    }

    @Test
    void aUserBetweenCachedGuestsIsProtected() {
        Page page = new Page(Login.GUEST, true, true).settle();
        page.accept(Login.ADA);
        assertThat(page.renewAs(Login.GUEST)).isEqualTo("refused");
    }

    @Test
    void aUserStaysFixedAfterAnotherLogin() {
        Page page = new Page(Login.GUEST, false, true).settle();
        List.of(Login.ADA, Login.ADA, Login.BOB, Login.BOB).forEach(page::accept);
        assertThat(List.of("g1", "ada", "bob")).filteredOn(page.guests::contains).containsExactly("g1");
    }

    @Test
    void failedChecksAreRepeated() {
        Page page = new Page(Login.GUEST, false, true);
        page.offline = true;
        assertThat(page.settle().renewAs(Login.GUEST)).isEqualTo("offline");
        page.offline = false;
        assertThat(page.renewAs(Login.GUEST)).isEqualTo("accepted");
    }
}
