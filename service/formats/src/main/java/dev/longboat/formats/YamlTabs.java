package dev.longboat.formats;

import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/// Turns the tabs between the tokens of YAML into spaces. YAML allows them, but the parser does
/// not. Tabs within values stay, and so do tabs that indent, which are errors. Immutable; holds
/// nothing.
final class YamlTabs {
    /// Matches a tab, or in group 1 what may begin a line of a block scalar.
    private static final Pattern TAB = Pattern.compile("(?m)(^ ++\\t[ \\t]*+(?=[^#\\s]))|\\t");

    private YamlTabs() {}

    /// Finds the tokens in a copy without tabs, where each has the same position.
    static String asSpaces(String yaml, LoadSettings settings) {
        if (yaml.indexOf('\t') < 0 || scan(yaml, settings, _ -> {})) {
            return yaml;
        }
        String spaced = TAB.matcher(yaml).replaceAll(tab -> tab.group(1) == null ? " " : "$1");
        Restoring restoring = new Restoring(yaml, spaced);
        int end = scan(spaced, settings, restoring) ? restoring.text.length : restoring.end;
        return new String(restoring.text, 0, end) + new String(restoring.original, end, restoring.text.length - end);
    }

    /// Returns whether the whole text consists of tokens.
    private static boolean scan(String yaml, LoadSettings settings, Consumer<Token> tokens) {
        try {
            new ScannerImpl(settings, new StreamReader(settings, yaml)).forEachRemaining(tokens);
            return true;
        } catch (YamlEngineException _) {
            return false; // Parsing will name the error.
        }
    }

    /// Puts back the tabs that have a meaning. Confined to one thread.
    private static final class Restoring implements Consumer<Token> {
        private final int[] original;
        private final int[] text;
        private int end;
        private int line = -1;
        private int flowDepth;

        Restoring(String original, String spaced) {
            this.original = original.codePoints().toArray();
            this.text = spaced.codePoints().toArray();
        }

        @Override
        public void accept(Token token) {
            Mark mark = token.getStartMark().orElseThrow();
            int start = mark.getIndex();
            end = token.getEndMark().orElseThrow().getIndex();
            if (end > start && mark.getLine() > line) {
                line = mark.getLine();
                restore(flowDepth == 0 ? start - mark.getColumn() : start, start);
            }
            if (token instanceof ScalarToken scalar) {
                boolean isBlock = scalar.getStyle() == ScalarStyle.LITERAL || scalar.getStyle() == ScalarStyle.FOLDED;
                while (isBlock && start < end && text[start] != '\n' && text[start] != '\r') {
                    start++;
                }
                restore(start, end);
            } else if (end == start + 1) {
                flowDepth += "[{".indexOf(text[start]) >= 0 ? 1 : "]}".indexOf(text[start]) >= 0 ? -1 : 0;
            }
        }

        private void restore(int from, int to) {
            System.arraycopy(original, from, text, from, to - from);
        }
    }
}
