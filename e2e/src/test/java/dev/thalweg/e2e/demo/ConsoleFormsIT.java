package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forms of the console do only what was chosen, and its pages tell the state of tenants, users and links. */
@Tag("slow")
class ConsoleFormsIT extends ConsoleFixture {
    private static Locator button(Locator part, String name) {
        return part.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    private static ThalwegClient clientOfNewTenant(Page page, String id, String name) {
        createTenant(page, id, name);
        click(page, "Show keys");
        return client(id, page.locator("[data-secret='Newer key']").textContent());
    }

    private static void addWithTwoEnters(Page page, String role, String label, String table) {
        Locator submit = button(page.locator("main"), label);
        assertThat(page.getByLabel("Add a user")).hasValue("");
        page.getByLabel("Add a user").selectOption("Hal, hal@example.org");
        page.getByLabel("Role", new Page.GetByLabelOptions().setExact(true)).selectOption(role);
        submit.press("Enter");
        assertThat(row(page, table, "Hal")).containsText(role);
        assertThat(submit).isEnabled();
        page.keyboard().press("Enter");
        assertThat(page.getByLabel("Add a user")).isFocused();
        assertThat(page.getByLabel("Add a user")).hasValue("");
        assertThat(row(page, table, "")).hasCount(1);
    }

    @Test
    void aSecondEnterGrantsNothing() throws Exception {
        Page page = console("users");
        createUser(page, "Hal", "", "member");
        button(row(page, "Users", "Hal"), "Make administrator…").press("Enter");
        assertThat(button(dialog(page), "Cancel")).isFocused();
        page.keyboard().press("Enter");
        assertThat(dialog(page)).hasCount(0);
        assertThat(row(page, "Users", "Hal").locator("[data-label=Account]")).hasText("user");

        try (ThalwegClient client = clientOfNewTenant(page, "sluices", "Sluices")) {
            set(client.open("gate", TYPE).get(30, TimeUnit.SECONDS), "open", 1);
        }
        addWithTwoEnters(page, "owner", "Add member", "Members");
        go(page, "documents/sluices/gate/access");
        addWithTwoEnters(page, "member", "Share", "Members of the document");
    }

    @Test
    void aTenantCountsItsTextsAndLeavesThemToBeErased() throws Exception {
        Page page = console("tenants");
        try (ThalwegClient client = clientOfNewTenant(page, "brooks", "Brooks")) {
            for (String id : List.of("one", "two", "three")) {
                SharedDocument<RichText> text = client.openText(id).get(30, TimeUnit.SECONDS);
                text.edit(now -> now.insert(0, "Water"));
                text.synced().get(30, TimeUnit.SECONDS);
            }
            page.reload();
            assertThat(page.locator(".facts")).containsText("3 clients connected · documents · 3 documents, 0.");
            screenshots(page, "tenant-texts");
        }
        click(page, "Delete tenant…");
        fill(page, Map.of("Type the name to confirm", "Brooks"));
        click(page, "Delete tenant");
        Locator deleted = row(page, "Deleted tenants", "Brooks");
        assertThat(deleted).isVisible();
        screenshots(page, "deleted-tenants");
        deleted.getByRole(AriaRole.LINK).click();
        assertThat(row(page, "Documents", "brooks (deleted)")).hasCount(3);
        screenshots(page, "deleted-documents");
        row(page, "Documents", "three").getByRole(AriaRole.LINK).click();
        assertThat(page.locator(".object dd")).hasText("Water");
        click(page, "Delete…");
        fill(page, Map.of("Type the name to confirm", "three"));
        click(page, "Delete document");
        assertThat(row(page, "Documents", "brooks (deleted)")).hasCount(2);
    }

    @Test
    void anOwnerRenamesTheTenantAndAnInvitationNamesIt() {
        browser.expect("status of 404");
        Page page = console("tenants");
        createTenant(page, "ponds", "Ponds");
        createUser(page, "Ida", "ponds", "owner");
        Page ida = login("Ida");
        assertThat(heading(ida)).hasText("Documents");
        go(ida, "tenants/ponds");
        fill(ida, Map.of("Name of the tenant", MARKUP));
        click(ida, "Rename tenant");
        assertThat(heading(ida)).hasText(MARKUP);
        ida.getByLabel("Invite as").selectOption("owner");
        ida.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Invite").setExact(true)).press("Enter");
        assertThat(ida.locator("[data-secret]")).hasCount(1);
        assertThat(ida.locator("form:has(:text-is('Invite as'))")).isFocused();
        String grant = "the tenant '" + MARKUP + "' (ponds) as owner, who manages everything.";

        ida.navigate(ida.locator("[data-secret]").textContent());
        assertThat(heading(ida)).hasText("Join a tenant");
        assertThat(ida.locator(".lead")).containsText(grant + " You are signed in as Ida, ida@example.org.");
        screenshots(ida, "invitation");
        click(ida, "Sign out");
        assertThat(heading(ida)).hasText("Create your account");
        assertThat(ida.locator(".lead")).containsText(grant);

        go(page, "tenants/ponds");
        click(page, "Withdraw");
        assertThat(page.getByLabel("Open invitations")).hasCount(0);
        assertThat(page.evaluate("document.activeElement.querySelector('h2')?.textContent")).isEqualTo("Invitations");
        ida.reload();
        assertThat(heading(ida)).hasText("This link does not work");
    }

    @Test
    void aResetLinkIsShownOnlyWhileItWorksAndALockKeepsTheFocus() {
        Page page = console("tenants");
        createTenant(page, "moats", "Moats");
        createUser(page, "Jon", "moats", "member");
        Locator jon = row(page, "Users", "Jon");
        Locator link = jon.locator("[data-secret]");
        confirm(jon, "Reset password…", "Create link");
        Page other = page(new NewContextOptions());
        other.navigate(link.textContent());
        fill(other, Map.of("New password", "another " + PASSWORD));
        click(other, "Set password");
        assertThat(link).hasCount(0);

        confirm(jon, "Reset password…", "Create link");
        assertThat(link).isVisible();
        confirm(jon, "Lock…", "Lock account");
        assertThat(button(jon, "Unlock…")).isFocused();
        screenshots(page, "locked");
        Page members = console("tenants/moats");
        assertThat(row(members, "Members", "Jon")).containsText("Jon, locked");
        confirm(jon, "Unlock…", "Unlock account");
        assertThat(button(jon, "Lock…")).isFocused();
        assertThat(link).hasCount(0);
    }

    @Test
    void aPhoneShowsTheWholeMenu() {
        Page page = console("account");
        page.setViewportSize(320, 640);
        assertThat(page.locator("#menu a")).hasCount(6);
        for (Locator view : page.locator("#menu a").all()) {
            assertThat(view).isInViewport(new IsInViewportOptions().setRatio(0.99));
        }
    }
}
