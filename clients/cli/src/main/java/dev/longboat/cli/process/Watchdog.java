package dev.longboat.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;

/// Stops a command if this process is killed, which leaves it no time to do so itself. Confined to
/// the main thread.
public record Watchdog(Closeable release) implements AutoCloseable {
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM
            read -r _ && exit
            children() {
                if [ -d /proc/self ]; then
                    grep -ls "^PPid:[[:space:]]*$1\\$" /proc/[0-9]*/status | cut -d/ -f3
                else
                    pgrep -P "$1"
                fi
            }
            tree() {
                for parent; do
                    echo "$parent"
                    tree $(children "$parent")
                done
            }
            all=$(tree "$1")
            kill $all
            sleep "$2"
            kill -KILL $(tree $all)
            """;

    /// Starts a shell that reads from a pipe. If the pipe ends before a line has come, this process
    /// has died, and the shell does what [ChildProcess#end] does.
    ///
    /// @param graceSeconds how long the command may take to end before it is killed
    static Watchdog shell(ProcessHandle command, int graceSeconds) throws IOException {
        Process shell = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        SCRIPT,
                        "lbclient-watchdog",
                        Long.toString(command.pid()),
                        Integer.toString(graceSeconds))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
        return new Watchdog(() -> {
            try (OutputStream pipe = shell.getOutputStream()) {
                pipe.write('\n');
            }
        });
    }

    /// Lets the watchdog end without doing anything.
    @Override
    public void close() {
        try {
            release.close();
        } catch (IOException _) {
            // Somebody has killed it.
        }
    }
}
