package dev.longboat.cli;

import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.shell.Lookahead;
import dev.longboat.cli.verbs.keys.Series;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/// Gathers consecutive plain lines with the same verb and options into a [Series]. Confined to the
/// main thread.
final class PlainLookahead implements Lookahead {
    private final ToIntBiFunction<PlainLine, ProcessEnvironment> running;
    private List<?> kind = List.of();
    private @Nullable Series series;
    private int waiting;

    PlainLookahead(ToIntBiFunction<PlainLine, ProcessEnvironment> running) {
        this.running = running;
    }

    @Override
    public Optional<IntSupplier> offer(List<String> arguments, ProcessEnvironment here) {
        PlainLine line = PlainLine.of(arguments).orElse(null);
        List<?> next = line == null ? List.of() : List.of(line.verb().getClass(), line.given());
        if (!next.equals(kind)) {
            if (waiting > 0) {
                return Optional.empty();
            }
            kind = next;
            series = line == null ? null : Series.of(line.verb()).orElse(null);
        }
        Series joined = series;
        if (line == null || joined == null || !joined.offer(line.verb())) {
            return Optional.empty();
        }
        waiting++;
        return Optional.of(() -> {
            int code = running.applyAsInt(line, here);
            waiting--;
            joined.finished(code == 0);
            return code;
        });
    }

    @Override
    public int writesAhead() {
        return series == null ? 0 : series.writesAhead();
    }
}
