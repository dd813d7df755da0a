package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.testkit.SimClock;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// How long requests are repeated, by a simulated clock.
final class S3RetriesTest {
    private final RuntimeException refused = SdkClientException.create("failed", new ConnectException("refused"));

    private final SimClock clock = new SimClock(0);
    private final LoggedLines log = new LoggedLines();
    private final S3Retries retries =
            new S3Retries("s3://b", new KnownBucket(), S3Timeouts.DEFAULTS, clock, clock::advance, log);

    private String sendDuring(Duration outage, RuntimeException failure) throws BucketException {
        return retries.send("read x", () -> {
            if (clock.wallMillis() < outage.toMillis()) {
                throw failure;
            }
            return "done";
        });
    }

    private static RuntimeException status(int status) {
        return S3Exception.builder().statusCode(status).build();
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 409, 429, 500, 502, 503})
    void busyMinute_isWaitedOut_andLogged(int status) throws IOException {
        assertThat(sendDuring(Duration.ofMinutes(1), status(status))).isEqualTo("done");

        assertThat(log.lines.getFirst()).contains("s3://b: cannot read x: HTTP status " + status, "trying again");
        assertThat(log.lines).hasSizeLessThan(6).endsWith("s3://b responds again");
    }

    @Test
    void serviceThatWentAway_isGivenUpAfterNinetySeconds() throws IOException {
        sendDuring(Duration.ZERO, refused);

        assertGivesUp(refused, 90, true);
    }

    @Test
    void serviceThatNeverResponded_isGivenUpAfterFiveSeconds() {
        assertGivesUp(refused, 5, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 404, 501})
    void refusal_isNotRepeated(int status) {
        assertGivesUp(status(status), 0, false);
    }

    private void assertGivesUp(RuntimeException failure, int seconds, boolean isTemporary) {
        assertThatThrownBy(() -> sendDuring(Duration.ofDays(1), failure))
                .isInstanceOfSatisfying(
                        BucketException.class, e -> assertThat(e.isTemporary()).isEqualTo(isTemporary));
        assertThat(clock.wallMillis()).isEqualTo(seconds * 1000L);
    }
}
