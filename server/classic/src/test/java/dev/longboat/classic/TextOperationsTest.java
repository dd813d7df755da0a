package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.testkit.HangTimeout;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: each command of the text protocol is answered, is counted, and gives back its bytes, even
/// if it is refused (N3). Method: commands are carried out without a connection.
final class TextOperationsTest {
    private final ClassicServer server = ClassicServer.withATable();
    private final GuardedStore store = server.resources.access().withoutCredentials();
    private final ConnectionBudget connectionBudget = server.resources.budget().open();
    private final CallStatistics counts = server.resources.statistics();

    @AfterEach
    void nothingStaysHeld() {
        try (server) {
            server.closeAndAssertNothingIsHeld();
        }
    }

    private CompletableFuture<String> start(String command, Supplier<GuardedStore> from) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        new TextOperations(server.resources, connectionBudget, from)
                .start(
                        TextCommand.of(command.getBytes(UTF_8)),
                        true,
                        bytes -> answer.complete(new String(bytes, UTF_8)));
        return answer.orTimeout(HangTimeout.SECONDS, TimeUnit.SECONDS);
    }

    private String ask(String command) {
        return start(command, () -> store).join();
    }

    @Test
    void commands_areCountedByTheirKind() {
        String value = "v".repeat(100_000);
        assertThat(Stream.of("POST a 1", "PUT a " + value, "GET a", "DELETE a").map(this::ask))
                .containsExactly("OK", "OK", value, "OK");
        assertThat(List.of(counts.sets(), counts.gets(), counts.deletes(), counts.errors()))
                .map(LongAdder::intValue)
                .containsExactly(2, 1, 1, 0);
    }

    @Test
    void valueWithEitherLineBreak_isRefused_andCountedAsAnError() {
        for (String value : List.of("a\rb", "a\nb", "\n".repeat(100_000))) {
            server.store.put("a", value);
            assertThat(ask("GET a")).startsWith("ERROR VALUE_NOT_TEXT");
        }
        assertThat(counts.errors().sum()).isEqualTo(3);
    }

    @Test
    void failure_isShownOnOneLine() {
        assertThat(TextOperations.shown(
                        Failure.of(ErrorReason.STORE_FAILED, "a\nb").perhapsApplied()))
                .asString(UTF_8)
                .isEqualTo("ERROR STORE_FAILED a b (it may have been applied)");
    }

    @Test
    void withoutRoom_onlyShortValuesAreRead_andNothingIsWritten() {
        server.store.put("short", "v");
        server.store.put("long", "v".repeat(100_000));
        long room = connectionBudget.room();
        connectionBudget.take(room);
        assertThat(ask("PUT short w")).startsWith("ERROR OVERLOADED");
        assertThat(ask("GET long")).startsWith("ERROR OVERLOADED");
        assertThat(ask("GET short")).isEqualTo("v");
        connectionBudget.give(room);
    }

    @Test
    void writeThatCannotBegin_isRefused() {
        Supplier<GuardedStore> refusing = () -> {
            throw new RefusedException(Failure.of(ErrorReason.UNAUTHENTICATED, "who are you?"));
        };
        assertThat(start("POST a 1", refusing)).isCompletedWithValue("ERROR UNAUTHENTICATED who are you?");
        assertThat(start("POST a 1", () -> new GuardedStore(server.store, Principal.NOBODY))
                        .getNow(""))
                .startsWith("ERROR ");
    }

    @Test
    void readBehindTooManyOthers_isRefusedAtOnce() {
        server.store.put("long", "v".repeat(100_000));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try {
            for (int i = 0; i < 100; i++) {
                server.resources.readers().execute(connectionBudget, released::join);
            }
            assertThat(start("GET long", () -> store).getNow("")).startsWith("ERROR OVERLOADED");
        } finally {
            released.complete(true);
        }
    }
}
