package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Evaluates an expression of Spring's profiles, such as `prod & !(eu | us), test`. Confined to one
/// thread.
final class ProfileExpression {
    private static final Pattern TOKEN = Pattern.compile("[^\\s!&|,()]++|\\S");
    private static final int TOKENS_MAX = 200;

    private final Pair pair;
    private final Predicate<String> isActive;
    private final Deque<String> tokens = new ArrayDeque<>();

    /// Takes the value of a pair as the expression.
    ProfileExpression(Pair pair, Predicate<String> isActive) {
        this.pair = pair;
        this.isActive = isActive;
    }

    /// Evaluates the expression, and asks about every profile in it.
    boolean matches() throws FormatException {
        TOKEN.matcher(new String(pair.value(), UTF_8))
                .results()
                .limit(TOKENS_MAX)
                .forEach(token -> tokens.add(token.group()));
        require(tokens.size() < TOKENS_MAX);
        boolean holds = any();
        require(tokens.isEmpty());
        return holds;
    }

    private boolean any() throws FormatException {
        boolean holds = all();
        while (take("|") || take(",")) {
            holds |= all();
        }
        return holds;
    }

    private boolean all() throws FormatException {
        boolean holds = operand();
        while (take("&")) {
            holds &= operand();
        }
        return holds;
    }

    private boolean operand() throws FormatException {
        if (take("!")) {
            return !operand();
        } else if (take("(")) {
            boolean holds = any();
            require(take(")"));
            return holds;
        }
        require(!tokens.isEmpty() && !"&|,)".contains(tokens.getFirst()));
        return isActive.test(tokens.removeFirst());
    }

    private boolean take(String token) {
        return token.equals(tokens.peekFirst()) && tokens.remove(token);
    }

    private void require(boolean holds) throws FormatException {
        if (!holds) {
            throw new FormatException(pair.line(), Problem.PROFILE_EXPRESSION, FormatException.shown(pair.value()));
        }
    }
}
