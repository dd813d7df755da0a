package dev.longboat.bench.calls;

import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.once;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The gateway by which etcd speaks JSON, with a connection for each caller. Immutable.
record GatewayCalls(int port) implements Calls {
    @Override
    public @Nullable Call call(Job job, Input in) throws IOException {
        HttpConnection http = in.closing(new HttpConnection(port));
        String value = field("value", in.value);
        return switch (job) {
            case GET ->
                once(() -> check(http.call("POST", "/v3/kv/range", "{" + field("key", in.key()) + "}")
                                .length()
                        > value.length()));
            case LIST ->
                folder(() -> {
                    String folder = in.folder();
                    String range =
                            "{" + field("key", folder) + "," + field("range_end", folder.replaceFirst("/$", "0")) + "}";
                    return JsonCalls.json(http.call("POST", "/v3/kv/range", range))
                            .getAsJsonArray("kvs")
                            .size();
                });
            case SET -> once(() -> http.call("POST", "/v3/kv/put", "{" + field("key", in.key()) + "," + value + "}"));
            case DELETE ->
                once(() -> {
                    http.call("POST", "/v3/kv/put", "{" + field("key", in.ownKey()) + "," + value + "}");
                    http.call("POST", "/v3/kv/deleterange", "{" + field("key", in.ownKey()) + "}");
                });
            default -> null;
        };
    }

    private static String field(String name, String text) {
        return "\"" + name + "\":\"" + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + "\"";
    }
}
