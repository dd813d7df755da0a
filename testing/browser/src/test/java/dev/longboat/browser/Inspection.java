package dev.longboat.browser;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Finds what would be wrong with any page: it scrolls sideways, cuts text, speaks to other hosts,
/// complains in the browser's console, or is hard to use for some people, as far as
/// [axe-core](https://github.com/dequelabs/axe-core) can tell. Confined to one thread.
final class Inspection {
    private static final String SIDEWAYS = """
            const wider = document.documentElement.scrollWidth - innerWidth;
            return wider > 0 ? [`it is ${wider} pixels wider than the screen`] : [];
            """;

    /// Finds text that does not fit into its own box, or into one around it. Keys, values and the
    /// names of folders are shortened on purpose.
    private static final String CUT = """
            const shortened = '.key, .preview, .virtual, .scope, .flag, .skip, code, pre';
            const hides = (element) => getComputedStyle(element).overflowX !== 'visible';
            const isCut = (element) => {
              if (hides(element) && element.scrollWidth > element.clientWidth + 1) return true;
              const box = element.getBoundingClientRect();
              for (let around = element.parentElement; around; around = around.parentElement) {
                const edge = around.getBoundingClientRect();
                if (hides(around) && (box.left < edge.left - 1 || box.right > edge.right + 1)) return true;
              }
              return false;
            };
            const hasText = (element) => [...element.childNodes]
              .some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
            return [...document.querySelectorAll('body *')]
              .filter((element) => hasText(element) && element.checkVisibility() && !element.closest(shortened))
              .filter(isCut)
              .map((element) => `this text is cut: ${element.innerText}`);
            """;

    /// Finds a list that shows fewer than three of its rows.
    private static final String FLAT = """
            return [...document.querySelectorAll('.virtual')]
              .filter((list) => list.checkVisibility() && list.clientHeight < Math.min(100, list.scrollHeight))
              .map((list) => `this list has no height: ${list.ariaLabel}`);
            """;

    private static final String FOREIGN = """
            return performance.getEntriesByType('resource')
              .map((entry) => entry.name)
              .filter((address) => !address.startsWith(location.origin))
              .map((address) => `it asks another host: ${address}`);
            """;

    private static final String AXE = """
            const tell = arguments[0];
            const describe = ({ id, nodes }) => `axe: ${id}, ${nodes.map((node) => node.html).join(' ')}`;
            axe.run(document)
              .then(({ violations }) => violations.map(describe), (error) => [`axe: ${error}`])
              .then(tell);
            """;

    /// Chromium writes this whenever the server asks who is there, which no page can prevent.
    private static final String NOT_SIGNED_IN = "the server responded with a status of 401";

    private final Browser browser;
    private final String axe;

    Inspection(Browser browser) throws IOException {
        this.browser = browser;
        try (InputStream script = Objects.requireNonNull(Inspection.class.getResourceAsStream("/axe.min.js"))) {
            this.axe = new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Returns a message for everything that is wrong with what is seen now. Of the browser's
    /// console, it looks at what was written since the last inspection.
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        faults.addAll(browser.texts(SIDEWAYS));
        faults.addAll(browser.texts(CUT));
        faults.addAll(browser.texts(FLAT));
        faults.addAll(browser.texts(FOREIGN));
        browser.driver().executeScript(axe);
        if (browser.driver().executeAsyncScript(AXE) instanceof List<?> violations) {
            violations.forEach(violation -> faults.add(String.valueOf(violation)));
        }
        browser.messages().stream()
                .filter(message -> !message.contains(NOT_SIGNED_IN))
                .forEach(faults::add);
        return faults;
    }
}
