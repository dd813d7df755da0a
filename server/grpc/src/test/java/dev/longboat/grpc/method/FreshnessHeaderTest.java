package dev.longboat.grpc.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.grpc.server.OpenService;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A single server is always fresh (G10). The room `server` tests the nodes of a cluster.
final class FreshnessHeaderTest {
    @Test
    void singleServer_ignoresTheHeader(@TempDir Path directory) {
        try (OpenService service = OpenService.at(directory)) {
            service.set("key", "value");
            for (String text : List.of("age-ms=0", "revision=1000", "nonsense")) {
                Metadata headers = new Metadata();
                headers.put(Metadata.Key.of("longboat-freshness", Metadata.ASCII_STRING_MARSHALLER), text);
                GetResponse answer = service.stub()
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .get(GetRequest.newBuilder()
                                .setKey(OpenService.bytes("key"))
                                .build());
                assertThat(answer.getValue().toStringUtf8()).isEqualTo("value");
            }
        }
    }
}
