package dev.longboat.classic;

import dev.longboat.testkit.GoldenScripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Goal: the basic interface does what its client programs rely on (C1, C2, C3, C4). Method: a
/// golden script for each call, including its failures. The client is the generated stub.
@Tag("ci")
final class BasicServiceTest {
    @TestFactory
    Stream<DynamicTest> scripts() throws IOException {
        return GoldenScripts.in("basic", BasicScript::new);
    }
}
