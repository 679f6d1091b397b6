package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.jvm.ThalwegClient;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rights that are withdrawn in the console end, also on pages that are open. */
@Tag("slow")
class ConsoleAccessIT extends ConsoleFixture {
    private static String invite(Page page, String tenant, String role) {
        go(page, "tenants/" + tenant);
        page.getByLabel("Invite as").selectOption(role);
        click(page, "Invite");
        return page.locator("[data-secret]").textContent();
    }

    private void acceptInVain(Page page, String invitation) {
        browser.expect("status of 404");
        page.navigate(invitation);
        assertThat(heading(page)).hasText("This link does not work");
        assertThat(page.locator(".lead")).containsText("The invitation has expired");
        assertThat(page.locator("form")).hasCount(0);
    }

    @Test
    void aRemovedAdminLosesThePageAndTheInvitation() {
        browser.expect("status of 40[34]");
        Page page = console("tenants");
        createTenant(page, "locks", "Locks");
        createUser(page, "Bea", "locks", "admin");
        Page bea = login("Bea");
        assertThat(heading(bea)).hasText("Documents");
        String invitation = invite(bea, "locks", "member");
        fill(bea, Map.of("URL", "http://127.0.0.1:" + URI.create(address).getPort() + "/beas-hook"));
        click(bea, "Add webhook");
        assertThat(row(bea, "Webhooks", "beas-hook")).isVisible();

        go(page, "tenants/locks");
        assertThat(row(page, "Open invitations", "member")).containsText("Bea");
        screenshot(page, "tenant");
        click(row(page, "Members", "bea@example.org"), "Remove…");
        assertThat(dialog(page).locator("li")).containsText(new String[] {"two keys", "/beas-hook"});
        screenshot(page, "removal");
        click(page, "Remove member");

        assertThat(page.getByLabel("Open invitations")).hasCount(0);
        assertThat(bea.locator("#menu")).hasText("Account");
        assertThat(heading(bea)).hasText("Bea");
        acceptInVain(bea, invitation);
    }

    @Test
    void aFormerAdministratorDoesNotBecomeAnOwner() {
        browser.expect("status of 40[34]");
        Page page = console("tenants");
        createTenant(page, "weirs", "Weirs");
        createUser(page, "Cem", "", "member");
        Page cem = login("Cem");
        assertThat(cem.locator("#menu")).hasText("Account");
        confirm(row(page, "Users", "Cem"), "Make administrator…", "Make administrator");
        assertThat(cem.locator("#menu")).containsText("Users");
        String invitation = invite(cem, "weirs", "owner");
        confirm(row(page, "Users", "Cem"), "Remove rights…", "Remove rights");
        acceptInVain(cem, invitation);
    }

    @Test
    void aStolenAccountIsLockedAndReturnsWithAnotherPassword() {
        browser.expect("status of 403");
        Page page = console("users");
        createUser(page, "Dora", "", "member");
        Locator dora = row(page, "Users", "Dora");
        Page first = login("Dora");
        assertThat(heading(first)).hasText("Dora");
        confirm(dora, "End sessions…", "End sessions");
        assertThat(first.getByText("Your session has ended.")).isVisible();

        Page thief = login("Dora");
        assertThat(heading(thief)).hasText("Dora");
        confirm(dora, "Lock…", "Lock account");
        assertThat(dora).containsText("locked");
        assertThat(heading(thief)).hasText("Sign in");
        fill(thief, Map.of("Email", "dora@example.org", "Password", PASSWORD));
        click(thief, "Sign in");
        assertThat(thief.locator("form .error")).containsText("This account is locked");

        confirm(dora, "Reset password…", "Create link");
        screenshot(page, "users");
        click(thief, "Sign in");
        assertThat(thief.locator("form .error")).containsText("Wrong email address or password");
        page.navigate(dora.locator("[data-secret]").textContent());
        assertThat(page.locator(".lead")).containsText("the password of dora@example.org");
        fill(page, Map.of("New password", "another " + PASSWORD));
        click(page, "Set password");
        assertThat(heading(page)).hasText("The password was set");
        page.getByText("Back to the console").click();
        assertThat(heading(page)).hasText("Overview");
        fill(first, Map.of("Email", "dora@example.org", "Password", "another " + PASSWORD));
        click(first, "Sign in");
        assertThat(heading(first)).hasText("Dora");
    }

    @Test
    void theOnlyOwnerKeepsTheRoleAndTheAccount() {
        browser.expect("status of 409");
        Page page = console("tenants");
        createTenant(page, "dams", "Dams and dikes");
        createUser(page, "Emil", "dams", "owner");
        click(row(page, "Users", "Emil"), "Delete…");
        fill(page, Map.of("Type the name to confirm", "Emil"));
        click(page, "Delete user");
        assertThat(dialog(page).getByRole(AriaRole.ALERT)).containsText("only owner of 'dams'");

        go(page, "tenants/dams");
        changeRole(page, "Emil", "viewer");
        assertThat(dialog(page).getByRole(AriaRole.ALERT)).containsText("would have no owner");
        click(page, "Cancel");
        assertThat(row(page, "Members", "Emil").locator("[data-label=Role]")).hasText("owner");

        click(page, "Delete tenant…");
        fill(page, Map.of("Type the name to confirm", "Dams and dikes"));
        click(page, "Delete tenant");
        assertThat(heading(page)).hasText("Tenants");
    }

    @Test
    void aUserSignsInOnThePageOfAnInvitationAndIsListedAsAGuest() throws Exception {
        Page page = console("tenants");
        createTenant(page, "fords", "Fords");
        click(page, "Show keys");
        try (ThalwegClient client = client("fords", page.locator("[data-secret='Newer key']").textContent())) {
            set(client.open("crossing", TYPE).get(30, TimeUnit.SECONDS), "depth", 1);
        }
        createUser(page, "Fay", "", "member");
        go(page, "documents/fords/crossing/access");
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Invite"))
                .dblclick(new Locator.DblclickOptions().setDelay(200));
        awaitRefresh(page);
        assertThat(row(page, "Open invitations", "member")).hasCount(1);

        Page fay = page(new NewContextOptions());
        fay.navigate(page.locator("[data-secret]").textContent());
        assertThat(fay.locator(".lead"))
                .containsText("the document 'crossing' of the tenant 'Fords' (fords) as member, who edits it.");
        click(fay, "Sign in");
        assertThat(heading(fay)).hasText("Sign in");
        fill(fay, Map.of("Email", "fay@example.org", "Password", PASSWORD));
        click(fay.locator("form"), "Sign in");
        click(fay, "Accept the invitation");

        assertThat(row(fay, "Your documents", "crossing")).hasText("crossingFordsmember");
        screenshots(fay, "guest");
        assertThat(row(page, "Members of the document", "Fay")).isVisible();
        assertThat(page.locator("[data-secret]")).hasCount(0);
        go(page, "tenants/fords");
        assertThat(row(page, "Guests", "fay@example.org")).containsText("crossing");
        go(page, "users");
        assertThat(row(page, "Users", "Fay")).containsText("Fords (guest)");
    }
}
