package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/// The jobs of an operator are finished on the page, in each language, and by keyboard.
final class OperatorTest {
    private static final String PASSWORD = SampleStore.PASSWORD;
    private static final int TABS_MAX = 40;

    private final Workplace workplace;
    private final Browser browser;
    private final ConsolePage page;

    OperatorTest(@TempDir Path directory) throws IOException {
        workplace = Workplace.on(directory.resolve("data"), "--quota=8MiB");
        browser = workplace.browser();
        page = workplace.page();
    }

    @AfterEach
    void close() {
        workplace.close();
    }

    private void choose(String field, String value) {
        soon(() -> browser.driver()
                .findElement(By.xpath("//select[@name='%s']/option[.='%s']".formatted(field, value)))
                .click());
    }

    private void typePassword() {
        page.type("[name=secret]", PASSWORD);
        page.type("[name=repeated]", PASSWORD);
    }

    private void makeFirstUser() {
        page.open("access");
        page.click("Create the first user");
        typePassword();
        page.click("Create");
        page.signIn("root", PASSWORD);
        page.sees("td b", "root");
    }

    /// Inspects the page on a desk, and on a phone both ways up.
    private void inspect(String name) throws IOException {
        Inspection inspection = new Inspection(browser);
        for (int[] size : new int[][] {{390, 844}, {844, 390}, {1280, 800}}) {
            browser.look(size[0], size[1], false);
            browser.picture(name + "-" + size[0]);
            assertThat(inspection.faults()).as("%s at %d", name, size[0]).isEmpty();
        }
    }

    @Test
    void roleUserAndToken_areMade_traced_andRemoved() throws IOException {
        try (LongboatClient anybody = workplace.server().client()) {
            anybody.put("shop/rope", "12");
        }
        makeFirstUser();
        page.click("Roles");
        page.click("New role");
        page.type("[name=role]", "reader");
        page.type("[name=prefix]", "shop/");
        inspect("new-role");
        page.click("Create");
        page.sees("tr", "reader shop/");

        page.click("Users");
        page.click("New user");
        page.type("[name=user]", "root");
        typePassword();
        browser.driver().findElement(By.name("role-reader")).click();
        page.click("Create");
        page.sees("dialog .refused", "This name is taken");
        page.type("[name=user]", "ada" + Keys.ENTER);
        page.sees("tr", "ada reader");

        page.click("Tokens");
        page.click("New token");
        choose("user", "ada");
        page.type("[name=note]", "the till");
        page.click("Create");
        page.sees("dialog code", "lbt_");
        String token = page.texts("dialog code").getFirst();
        page.press(Keys.ESCAPE);
        page.sees(".used", "no use known");
        try (LongboatClient till = workplace.server().client(token)) {
            assertThat(till.get("shop/rope")).isPresent();
            soon(() -> assertThat(page.texts(".used")).hasSize(2).doesNotContain("no use known"));
            page.click("Revoke");
            page.sees("dialog", "the till");
            page.click("Revoke");
            page.sees(".receipt", "is revoked");
            assertThatThrownBy(() -> till.get("shop/rope")).hasMessageContaining("revoked");
        }
        browser.picture("tokens");
        page.click("Audit trail");
        page.sees("td.action", "Token was refused");
        page.type("[name=by]", "ada");
        soon(() -> assertThat(page.texts("td.action")).containsExactly("Used a token"));

        page.click("Sign out");
        page.signIn("ada", PASSWORD);
        page.sees("main", "Change my password");
        assertThat(page.texts(".places a")).containsExactly("Overview", "Browse", "Watch", "Cluster", "Access");
        page.open("browse?prefix=shop/");
        page.sees(".folder a.row", "rope");
        assertThat(page.texts("main .button")).contains("Export").doesNotContain("New key", "Import");
        page.open("browse?key=shop/rope");
        page.sees("pre.value", "12");
        assertThat(page.texts("main .button")).contains("History").doesNotContain("Edit", "Delete");
    }

    @Test
    void conditionsAdviceAndTheTrail_areInTheLanguageOfThePage() throws IOException {
        try (LongboatClient anybody = workplace.server().client()) {
            IntStream.range(0, 13).forEach(_ -> anybody.put("poster", "x".repeat(512 << 10)));
        }
        makeFirstUser();
        page.open("storage");
        page.sees(".figure", "Quota 8 MiB");
        page.sees(".retention", "The store keeps every version.");
        page.sees(".retention code", "lbclient retention 30d");
        inspect("retention");
        String[][] languages = {
            {"EN: Change the language", "guarde menos historial", "creó root, con una contraseña nueva, con los roles"},
            {"ES: Cambiar el idioma", "guarde menos histórico", "criou root, com uma nova senha, com os papéis"}
        };
        for (String[] words : languages) {
            page.click(words[0]);
            page.open("overview");
            page.sees(".conditions li", words[1]);
            assertThat(page.texts(".conditions li")).noneMatch(shown -> shown.contains(" the "));
            inspect("condition-" + words[0].substring(0, 2));
            page.open("access?part=audit");
            page.sees("td.detail", words[2]);
            assertThat(page.texts("tbody [lang=en]")).isEmpty();
        }
    }

    @Test
    void longHistory_showsItsComparisonOnTheScreen_withWrappedLines() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            long first = client.put("log", "storm ".repeat(40) + "\nend").revision();
            IntStream.range(0, 30).forEach(day -> client.put("log", "day " + day + "\nend"));
            page.open("history?key=log&at=r" + (first + 1));
        }
        page.sees(".diff", "storm");
        soon(() -> assertThat(browser.texts("""
                        const box = (selector) => document.querySelector(selector).getBoundingClientRect();
                        const [left, right] = [...document.querySelectorAll('.line:last-child')];
                        return [
                          box('.diff').bottom < innerHeight && box('.versions .chosen').bottom <= innerHeight,
                          left.parentElement.scrollWidth <= left.parentElement.clientWidth,
                          left.offsetTop === right.offsetTop,
                        ];
                        """)).containsExactly("true", "true", "true"));
        inspect("long-history");
    }

    private void tabTo(String name) {
        for (int presses = 0; presses < TABS_MAX; presses++) {
            page.press(Keys.TAB);
            if (page.texts(":is(a, button):focus").stream().anyMatch(focused -> focused.startsWith(name))) {
                return;
            }
        }
        throw new AssertionError(TABS_MAX + " presses of Tab do not reach " + name);
    }

    @Test
    void longFolder_fitsAPhone_andIsBroughtBackWithFewKeys() throws IOException {
        try (LongboatClient client = workplace.server().client()) {
            for (int first = 100; first < 400; first += 100) {
                client.commit(Transaction.of(IntStream.range(first, first + 100)
                        .mapToObj(i -> Operation.put("waves/" + i, "high"))
                        .toArray(Operation[]::new)));
            }
            long before = client.stat().revision();
            client.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("waves/"))));
            page.open("browse?prefix=waves/&at=r" + before);
            page.sees(".folder a.row", "100");
            inspect("long-folder");
            tabTo("100 high");
            page.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
            page.sees("a:focus", "102");
            tabTo("Bring this folder back");
            page.press(Keys.ENTER);
            page.sees(".plan-item", "100");
            tabTo("Bring back 300 keys");
            page.press(Keys.ENTER);
            soon(() -> assertThat(client.stat().keys()).isEqualTo(300));
        }
    }
}
