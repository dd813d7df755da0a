package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/// Checks the status, the headers and the document with which a failed request is answered.
final class RefusalTest {
    @Test
    void workThatIsEndedFromOutside_meansAStop_andAWriteMayBeApplied() {
        String stopping = "{\"reason\": \"SERVER_STOPPING\", \"message\": \"the server is stopping\"";
        for (Exception end :
                List.of(new InterruptedException(), new CancellationException(), new RejectedExecutionException())) {
            assertThat(Refusal.of(end, true).status()).isEqualTo(503);
            assertThat(Refusal.of(end, true).body()).asString(UTF_8).isEqualTo(stopping + "}");
            assertThat(Refusal.of(end, false).body())
                    .asString(UTF_8)
                    .isEqualTo(stopping + ", \"applied\": \"unknown\"}");
        }
    }

    @Test
    void overload_tellsInWholeSecondsWhenToTryAgain() {
        Answer.Bytes answer = Refusal.of(new RefusedException(Failure.overloaded("calls", 1)), true);
        assertThat(answer.status()).isEqualTo(429);
        assertThat(answer.headers()).isEqualTo(Map.of("Retry-After", "1"));
    }

    @Test
    void fullDiskAndReachedQuota_areInsufficientStorage() {
        for (ErrorReason reason : List.of(ErrorReason.DISK_FULL, ErrorReason.QUOTA_REACHED)) {
            Answer.Bytes answer = Refusal.of(new RefusedException(Failure.of(reason, "no room")), false);
            assertThat(answer.status()).isEqualTo(507);
            assertThat(answer.headers()).isEmpty();
        }
    }

    @Test
    void message_isEscapedAsJson() {
        assertThat(Refusal.notFound("a\"b\\c\né").body())
                .asString(UTF_8)
                .isEqualTo("{\"reason\": \"NOT_FOUND\", \"message\": \"a\\\"b\\\\c\\u000aé\"}");
    }
}
