package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.service.internal.accounts.AccountStore.Added;
import dev.thalweg.service.internal.accounts.AccountStore.Changed;
import dev.thalweg.service.internal.accounts.AccountStore.Identity;
import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.AccountStore.Issuer;
import dev.thalweg.service.internal.accounts.AccountStore.Login;
import dev.thalweg.service.internal.accounts.AccountStore.Member;
import dev.thalweg.service.internal.accounts.AccountStore.Session;
import dev.thalweg.service.internal.accounts.AccountStore.SignedIn;
import dev.thalweg.service.internal.accounts.AccountStore.Tenant;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import dev.thalweg.service.internal.accounts.OneTimeSecrets.Purpose;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the store guarantees in each database. */
abstract class AccountStoreContract {
    private static final User ADA = new User("u1", "Ada", "ada@example.org", 5);
    private static final User BOB = new User("u2", "Bob", null, 6);
    private static final Tenant ACME = new Tenant("acme", "Acme", List.of("one", "two"), 7);
    private static final int LOGINS = 3;

    private DataSource source;
    private AccountStore store;
    private OneTimeSecrets secrets;
    private long time;

    /** Returns a database without tables of accounts. */
    abstract DataSource database() throws Exception;

    @BeforeEach
    void open() throws Exception {
        source = database();
        Database tables = Database.open(source);
        store = new SqlAccountStore(tables, new RevocationStore(tables, () -> 0));
        secrets = new OneTimeSecrets(tables, () -> time, LOGINS);
    }

    @Test
    void aSecretIsValidOnceForItsPurposeAndForALimitedTime() throws SQLException {
        JsonObject contents = JsonObject.of("page", JsonValue.of("\0"));
        secrets.add(Purpose.LOGIN, "early", null, contents);
        time = secrets.add(Purpose.LOGIN, "late", null, contents) - 1;
        assertThat(secrets.take(Purpose.LOGIN_CODE, "early")).isNull();
        assertThat(secrets.take(Purpose.LOGIN, "early")).isEqualTo(new OneTimeSecrets.Entry(null, contents));
        assertThat(secrets.take(Purpose.LOGIN, "early")).isNull();
        time++;
        assertThat(secrets.take(Purpose.LOGIN, "late")).isNull();
    }

    @Test
    void forgetsTheOldestOfTooManyLoginsButNoSecretOfAUser() throws SQLException {
        addUsers();
        secrets.add(Purpose.LOGIN_CODE, "code", ADA.id(), JsonObject.EMPTY);
        for (time = 0; time < LOGINS + 1; time++) {
            secrets.add(Purpose.LOGIN, "state" + time, null, JsonObject.EMPTY);
        }
        assertThat(secrets.take(Purpose.LOGIN, "state0")).isNull();
        assertThat(secrets.take(Purpose.LOGIN, "state1")).isNotNull();
        assertThat(secrets.take(Purpose.LOGIN_CODE, "code")).isNotNull();
    }

    private void addUsers() throws SQLException {
        assertThat(store.addUser(ADA, "hash", null, null, 0)).isEqualTo(Added.OK);
        assertThat(store.addUser(BOB, null, new Identity("github", "7"), null, 0)).isEqualTo(Added.OK);
    }

    @Test
    void findsUsersByEmailAndIdentity() throws SQLException {
        addUsers();
        // Opening the database again changes nothing.
        Database.open(source);
        assertThat(store.users()).containsExactly(ADA, BOB);
        assertThat(store.login("ada@example.org")).isEqualTo(new Login(ADA, "hash"));
        assertThat(store.login("bob@example.org")).isNull();
        assertThat(store.user(new Identity("github", "7"))).isEqualTo(BOB);
        assertThat(store.user(new Identity("gitlab", "7"))).isNull();
        assertThat(store.replacePassword(new Login(ADA, "hash"), "other", "")).isTrue();
        assertThat(store.login("ada@example.org")).isEqualTo(new Login(ADA, "other"));
        assertThat(store.removeUser("u2")).isEmpty();
        assertThat(store.user(new Identity("github", "7"))).isNull();
        assertThat(store.users()).containsExactly(ADA);
    }

    @Test
    void replacesOnlyThePasswordThatWasChecked() throws SQLException {
        addUsers();
        Login checked = new Login(ADA, "hash");
        assertThat(store.replacePassword(checked, "reset", "")).isTrue();
        Session later = new Session("s2", "u1", "Firefox", 10, 100);
        store.addSession(later, "h2");

        assertThat(store.replacePassword(checked, "changed", "s1")).isFalse();

        assertThat(store.login("ada@example.org")).isEqualTo(new Login(ADA, "reset"));
        assertThat(store.sessions("u1", 50)).containsExactly(later);
    }

    @Test
    void rejectsAnEmailOrIdentityThatIsInUse() throws SQLException {
        addUsers();
        assertThat(store.addUser(new User("u3", "Eve", "ada@example.org", 1), "x", null, null, 0))
                .isEqualTo(Added.TAKEN);
        assertThat(store.addUser(new User("u3", "Eve", null, 1), null, new Identity("github", "7"), null, 0))
                .isEqualTo(Added.TAKEN);
        assertThat(store.user("u3")).isNull();
    }

    @Test
    void aCodeMakesOneUserAnAdministrator() throws SQLException {
        addUsers();
        store.addSession(new Session("s1", "u1", "Firefox", 10, 100), "h1");
        store.addCode("late", 0, 10);
        assertThat(store.useCode("late", ADA, "new", 10)).isNull();
        store.addCode("code", 10, 20);
        assertThat(store.hasAdministrator()).isFalse();
        User other = new User("u9", "Other", "ada@example.org", 15);
        assertThat(store.useCode("code", other, "new", 15))
                .isEqualTo(new User("u1", "Ada", "ada@example.org", 5, true, false));
        assertThat(store.useCode("code", BOB, "new", 15)).isNull();
        assertThat(store.hasAdministrator()).isTrue();
        assertThat(store.login("ada@example.org")).extracting(Login::password).isEqualTo("new");
        assertThat(store.session("h1", 15)).as("sessions with the forgotten password").isNull();
        store.addCode("next", 15, 20);
        assertThat(store.useCode("next", new User("u4", "Operator", null, 15), null, 15)).extracting(User::id)
                .isEqualTo("u4");
        assertThat(store.setAdministrator("u1", false)).isTrue();
        assertThat(store.hasAdministrator()).as("the operator cannot log in").isFalse();
    }

    @Test
    void sessionsExpireAndCanBeRemoved() throws SQLException {
        addUsers();
        Session first = new Session("s1", "u1", "Firefox", 10, 100);
        Session second = new Session("s2", "u1", "curl", 20, 200);
        store.addSession(first, "h1");
        store.addSession(second, "h2");
        assertThat(store.session("h1", 99)).isEqualTo(new SignedIn(first, ADA));
        assertThat(store.session("h1", 100)).isNull();
        assertThat(store.session("h3", 50)).isNull();
        assertThat(store.sessions("u1", 50)).containsExactly(second, first);
        assertThat(store.removeSession("u2", "s1")).isFalse();
        assertThat(store.replacePassword(new Login(ADA, "hash"), "other", "s2")).isTrue();
        assertThat(store.sessions("u1", 50)).containsExactly(second);
        assertThat(store.removeSession("u1", "s2")).isTrue();
        assertThat(store.session("h2", 50)).isNull();
    }

    @Test
    void aNewKeyReplacesTheOlderOne() throws SQLException {
        assertThat(store.addTenant(ACME)).isTrue();
        assertThat(store.addKey("acme", "three")).isTrue();
        assertThat(store.renameTenant("acme", "ACME Ltd")).isTrue();
        assertThat(store.tenants()).containsExactly(new Tenant("acme", "ACME Ltd", List.of("three", "one"), 7));
        assertThat(store.addKey("other", "three")).isFalse();
    }

    @Test
    void eachKeyCanBeReplacedAlone() throws SQLException {
        store.addTenant(ACME);
        assertThat(store.setKey("acme", true, "new")).isTrue();
        assertThat(store.tenants().get(0).keys()).containsExactly("new", ACME.keys().get(1));
        assertThat(store.setKey("acme", false, "newer")).isTrue();
        assertThat(store.tenants().get(0).keys()).containsExactly("new", "newer");
        assertThat(store.setKey("other", true, "new")).isFalse();
    }

    @Test
    void theIdOfADeletedTenantRemainsReserved() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        store.addMember("acme", "u1", Role.OWNER);
        assertThat(store.removeTenant("acme", 9)).isTrue();
        assertThat(store.removeTenant("acme", 9)).isFalse();
        assertThat(store.tenant("acme")).isNull();
        assertThat(store.memberships("u1")).isEmpty();
        assertThat(store.addTenant(ACME)).isFalse();
        assertThat(store.addMember("acme", "u1", Role.OWNER)).isFalse();
    }

    @Test
    void aTenantKeepsAnOwner() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        assertThat(store.addMember("acme", "u1", Role.OWNER)).isTrue();
        assertThat(store.addMember("acme", "u1", Role.VIEWER)).isFalse();
        assertThat(store.addMember("acme", "nobody", Role.VIEWER)).isFalse();
        assertThat(store.changeMember("acme", "u1", Role.OWNER, null)).isEqualTo(Changed.LAST_OWNER);
        assertThat(store.changeMember("acme", "u1", Role.OWNER, Role.ADMIN)).isEqualTo(Changed.LAST_OWNER);
        assertThat(store.changeMember("acme", "u2", Role.VIEWER, Role.ADMIN)).isEqualTo(Changed.MISSING);
        store.addMember("acme", "u2", Role.VIEWER);
        assertThat(store.changeMember("acme", "u2", Role.MEMBER, Role.OWNER)).isEqualTo(Changed.MISSING);
        assertThat(store.changeMember("acme", "u2", Role.VIEWER, Role.OWNER)).isEqualTo(Changed.OK);
        assertThat(store.changeMember("acme", "u1", Role.OWNER, null)).isEqualTo(Changed.OK);
        assertThat(store.members("acme"))
                .containsExactly(new Member("acme", "Acme", "u2", "Bob", null, Role.OWNER, false));
    }

    @Test
    void twoOwnersCannotLeaveAtTheSameTime() throws Exception {
        addUsers();
        store.addTenant(ACME);
        store.addMember("acme", "u1", Role.OWNER);
        store.addMember("acme", "u2", Role.OWNER);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<Changed>> results = new ArrayList<>();
            for (String user : List.of("u1", "u2")) {
                results.add(threads.submit(() -> store.changeMember("acme", user, Role.OWNER, null)));
            }
            assertThat(List.of(results.get(0).get(), results.get(1).get())).containsExactlyInAnyOrder(Changed.OK,
                    Changed.LAST_OWNER);
        }
    }

    private static Invitation invitation(String id, String tenantId, Role role, @Nullable Issuer issuer) {
        return new Invitation(id, tenantId, role, 100, null, issuer);
    }

    /* Adds an invitation to acme whose id and hash are the same. */
    private void invite(String id, Role role, @Nullable Issuer issuer) throws SQLException {
        assertThat(store.addInvitation(invitation(id, "acme", role, issuer), id)).isTrue();
    }

    private List<String> invitations() throws SQLException {
        return store.invitations("acme", 50).stream().map(Invitation::id).toList();
    }

    /* Makes Ada and Bob owners of acme. */
    private void addOwners() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        store.addMember("acme", "u1", Role.OWNER);
        store.addMember("acme", "u2", Role.OWNER);
    }

    @Test
    void anInvitationEndsForGoodWithTheRightToIssueIt() throws SQLException {
        addOwners();
        Issuer bob = new Issuer("u2", "Bob");
        invite("ada's", Role.ADMIN, new Issuer("u1", "Ada"));
        invite("bob's admin", Role.ADMIN, bob);
        invite("bob's member", Role.MEMBER, bob);
        invite("key's", Role.OWNER, Issuer.KEY);
        invite("old admin", Role.ADMIN, null);
        invite("old viewer", Role.VIEWER, null);
        assertThat(store.invitations("acme", 50)).extracting(Invitation::issuer)
                .containsOnly(new Issuer("u1", "Ada"), bob, Issuer.KEY, null);

        store.changeMember("acme", "u2", Role.OWNER, Role.ADMIN);
        assertThat(invitations()).containsOnly("ada's", "bob's member", "key's", "old viewer");
        store.changeMember("acme", "u2", Role.ADMIN, null);
        assertThat(store.addInvitation(invitation("late", "acme", Role.MEMBER, bob), "late")).isFalse();
        store.addMember("acme", "u2", Role.OWNER);

        assertThat(invitations()).containsOnly("ada's", "key's");
        assertThat(store.accept("bob's member", "u2", 50)).isNull();
    }

    @Test
    void anAdministratorsInvitationsEndWithTheirRightsALockOrTheirAccount() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        for (String loss : List.of("rights", "lock", "account")) {
            store.setAdministrator("u2", true);
            invite("own", Role.OWNER, new Issuer("u2", "Bob"));
            invite("old", Role.OWNER, null);
            store.lock("u1");
            assertThat(invitations()).as("after a user without rights was locked").hasSize(2);
            switch (loss) {
                case "rights" -> store.setAdministrator("u2", false);
                case "lock" -> store.lock("u2");
                default -> store.removeUser("u2");
            }
            store.unlock("u2", true);
            store.setAdministrator("u2", true);
            assertThat(invitations()).as(loss).isEmpty();
        }
    }

    @Test
    void refusesAnInvitationWhoseIssuerAnEarlierReleaseHasRemoved() throws SQLException {
        addOwners();
        invite("kept", Role.MEMBER, new Issuer("u2", "Bob"));
        Database.open(source).run(work -> work.update("DELETE FROM account_member WHERE user_id = 'u2'"));
        assertThat(invitations()).isEmpty();
        assertThat(store.accept("kept", "u2", 50)).isNull();
    }

    @Test
    void theOnlyOwnerOfATenantIsNotRemoved() throws SQLException {
        addOwners();
        assertThat(store.removeUser("u2")).isEmpty();
        assertThat(store.removeUser("u1")).containsExactly("acme");
        assertThat(store.role("acme", "u1")).isEqualTo(Role.OWNER);
    }

    @Test
    void aSessionThatStartsDuringALockNeverCounts() throws SQLException {
        addUsers();
        store.lock("u1");
        store.addSession(new Session("s1", "u1", "Firefox", 10, 100), "h1");
        assertThat(store.session("h1", 50)).isNull();
        store.unlock("u1", true);
        assertThat(store.session("h1", 50)).isNull();
        assertThat(store.login("ada@example.org")).isEqualTo(new Login(ADA, "hash"));
    }

    @Test
    void anInvitationIsUsedOnce() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        Invitation invitation = invitation("i1", "acme", Role.MEMBER, Issuer.KEY);
        assertThat(store.addInvitation(invitation, "h1")).isTrue();
        assertThat(store.addInvitation(invitation("i2", "acme", Role.ADMIN, Issuer.KEY), "h2")).isTrue();
        assertThat(store.addInvitation(invitation("i3", "none", Role.ADMIN, Issuer.KEY), "h3")).isFalse();
        assertThat(store.invitations("acme", 50)).hasSize(2).contains(invitation);
        assertThat(store.accept("h1", "u1", 50)).isEqualTo(invitation);
        assertThat(store.accept("h1", "u2", 50)).isNull();
        User eve = new User("u3", "Eve", "eve@example.org", 1);
        assertThat(store.addUser(eve, "x", null, "h1", 50)).isEqualTo(Added.NOT_INVITED);
        assertThat(store.user("u3")).isNull();
        assertThat(store.addUser(eve, "x", null, "h2", 50)).isEqualTo(Added.OK);
        assertThat(store.role("acme", "u1")).isEqualTo(Role.MEMBER);
        assertThat(store.role("acme", "u3")).isEqualTo(Role.ADMIN);
        assertThat(store.role("acme", "u2")).isNull();
    }

    @Test
    void invitationsExpireCanBeRemovedAndNeverLowerARole() throws SQLException {
        addUsers();
        store.addTenant(ACME);
        store.addMember("acme", "u1", Role.ADMIN);
        for (int i = 1; i <= 3; i++) {
            store.addInvitation(invitation("i" + i, "acme", Role.VIEWER, Issuer.KEY), "h" + i);
        }
        store.accept("h1", "u1", 50);
        assertThat(store.role("acme", "u1")).isEqualTo(Role.ADMIN);
        assertThat(store.removeInvitation("acme", "i2")).isTrue();
        assertThat(store.accept("h2", "u2", 50)).isNull();
        assertThat(store.accept("h3", "u2", 100)).isNull();
        assertThat(store.invitations("acme", 50)).isEmpty();
    }
}
