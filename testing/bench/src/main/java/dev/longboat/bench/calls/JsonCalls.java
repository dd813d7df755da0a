package dev.longboat.bench.calls;

import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.giving;
import static dev.longboat.bench.calls.Calls.once;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Longboat's JSON API, with a connection for each caller. Immutable.
record JsonCalls(int port) implements Calls {
    @Override
    public @Nullable Call call(Job job, Input in) throws IOException {
        HttpConnection http = in.closing(new HttpConnection(port));
        String own = "/api/v1/value/raw?key=" + in.ownKey();
        return switch (job) {
            case GET, GET_PAST -> {
                String at = job == Job.GET ? "" : "&at=r" + revision(http.call("PUT", own, ""));
                yield giving(
                        in.value.length(),
                        () -> http.call("GET", "/api/v1/value/raw?key=" + in.key() + at, "")
                                .length());
            }
            case LIST -> folder(() -> read(http, "entries?prefix=" + in.folder(), "rows"));
            case HISTORY -> once(() -> check(read(http, "history?key=" + in.key(), "events") > 0));
            case LOG -> giving(20, () -> read(http, "log?limit=20&prefix=" + in.folder(), "changes"));
            case DIFF -> folder(() -> read(http, "diff?since=r1&prefix=" + in.folder(), "items"));
            case SET -> once(() -> http.call("PUT", "/api/v1/value/raw?key=" + in.key(), in.value));
            case SET_TTL -> once(() -> http.call("PUT", "/api/v1/value/raw?ttl=30m&key=" + in.key(), in.value));
            case PUT_IF_ABSENT ->
                once(() -> http.call(
                        "PUT", "/api/v1/value/raw?if_revision=0&key=" + in.prefix + in.freshName(), in.value));
            case DELETE ->
                once(() -> {
                    http.call("PUT", own, in.value);
                    http.call("DELETE", own, "");
                });
            case PUT_ALL ->
                folder(() -> {
                    String puts = in.folderKeys().stream()
                            .map(key -> "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + in.value + "\"}")
                            .collect(Collectors.joining(",", "{\"then\":[", "]}"));
                    return json(http.call("POST", "/api/v1/transaction", puts))
                            .getAsJsonArray("results")
                            .size();
                });
            case WATCH -> {
                HttpConnection watch = in.closing(new HttpConnection(port));
                watch.begin("GET", "/api/v1/watch?prefix=" + in.ownKey() + "/", "");
                yield once(() -> {
                    http.call("PUT", own + "/key", in.value);
                    while (!watch.chunk().contains(in.ownKey())) {
                        // This chunk only reports progress.
                    }
                });
            }
            case UNDO ->
                once(() -> http.call(
                        "POST",
                        "/api/v1/undo",
                        "{\"change\":" + revision(http.call("PUT", own + "&message=a+mistake", in.value)) + "}"));
            case REVERT ->
                once(() -> http.call(
                        "POST",
                        "/api/v1/revert",
                        "{\"prefix\":\"" + in.ownKey() + "/\",\"at\":\"r"
                                + (revision(http.call("PUT", own + "/key", in.value)) - 1) + "\"}"));
            case LEASE ->
                once(() -> http.call(
                        "DELETE",
                        "/api/v1/lease",
                        "{\"lease\":"
                                + json(http.call("POST", "/api/v1/lease", "{\"ttl\":\"30m\"}"))
                                        .get("lease") + "}"));
            default -> null;
        };
    }

    /// Returns how many items a list of the reply has.
    private static int read(HttpConnection http, String route, String list) throws IOException {
        return json(http.call("GET", "/api/v1/" + route, ""))
                .getAsJsonArray(list)
                .size();
    }

    private static long revision(String reply) {
        return json(reply).get("revision").getAsLong();
    }

    static JsonObject json(String reply) {
        return JsonParser.parseString(reply).getAsJsonObject();
    }
}
