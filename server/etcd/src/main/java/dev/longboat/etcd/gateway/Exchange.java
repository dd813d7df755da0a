package dev.longboat.etcd.gateway;

import dev.longboat.calls.Reply;
import dev.longboat.etcd.EtcdError;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// One request and its response. It gathers the whole body, and then starts a call or answers with
/// a page. Confined to the event loop of the connection.
final class Exchange {
    /// The values of `Sec-Fetch-Site` that mark a request from another site's page.
    private static final Set<String> ELSEWHERE = Set.of("cross-site", "same-site");

    /// The metadata that the services read.
    private static final List<String> METADATA = List.of("authorization", "token", "hasleader");

    private final Channel channel;
    private final HttpRequest request;
    private final GatewayCall.Origin origin;
    private final Gateway.Content content;
    private final QueryStringDecoder address;
    private final Optional<Routes.Route> route;
    private final Response response;
    private final Optional<SSLSession> encryption;
    private final RequestBody body;
    private boolean awaitsInvitation;
    private volatile @Nullable GatewayCall<?, ?> call;

    Exchange(
            Channel channel,
            HttpRequest request,
            GatewayCall.Origin origin,
            Gateway.Content content,
            Optional<SSLSession> encryption) {
        this.encryption = encryption;
        this.channel = channel;
        this.request = request;
        this.origin = origin;
        this.content = content;
        this.address = new QueryStringDecoder(request.uri());
        this.route = content.routes().at(address.rawPath());
        this.response = new Response(channel, request);
        long announcedBytes = request.decoderResult().isSuccess() ? HttpUtil.getContentLength(request, 0L) : 0;
        this.body = new RequestBody(origin.budget(), announcedBytes, content.bodyBytesMax());
    }

    Response response() {
        return response;
    }

    /// Whether the request goes to a service, and has not been refused.
    boolean isCall() {
        return route.isPresent() && !response.isBegun();
    }

    /// Refuses the request if its head is reason enough.
    void headCame() {
        if (!content.pages().admits(address.rawPath(), encryption)) {
            refuse(Status.UNAUTHENTICATED.withDescription("this server requires a client certificate"));
        } else if (isFromPage(request.headers())) {
            refuse(Status.PERMISSION_DENIED.withDescription(
                    "web pages may not use this port: the request has the header Origin, or comes from another site"));
        } else if (route.isPresent() && !request.method().equals(HttpMethod.POST)) {
            refuse(Status.UNIMPLEMENTED.withDescription("Method Not Allowed: use POST"));
        } else if (HttpUtil.getContentLength(request, 0L) > content.bodyBytesMax()) {
            refuse(EtcdError.REQUEST_TOO_LARGE.status());
        } else {
            awaitsInvitation = HttpUtil.is100ContinueExpected(request);
        }
    }

    /// Returns whether the body has the memory to go on, and then invites a client that waits.
    boolean tryAdmit() {
        if (isCall() && !body.tryReserve()) {
            return false;
        }
        if (awaitsInvitation && !response.isBegun()) {
            awaitsInvitation = false;
            response.invite();
        }
        return true;
    }

    /// The memory that has been reserved for the request.
    long reservedBytes() {
        return body.reservedBytes();
    }

    /// Browsers send `Origin` with every POST, even under a name that an attacker has rebound to
    /// this server, and this port has no page of its own. So programs need no header of ours, and
    /// may call the server by any name.
    private static boolean isFromPage(HttpHeaders headers) {
        return headers.contains("origin") || ELSEWHERE.contains(headers.get("sec-fetch-site", ""));
    }

    /// Adds a part of the body.
    void add(ByteBuf part) {
        if (!isCall()) {
            return;
        }
        if (body.size() + part.readableBytes() > content.bodyBytesMax()) {
            refuse(EtcdError.REQUEST_TOO_LARGE.status());
        } else if (!body.tryAdd(part)) {
            refuse(EtcdError.TOO_MANY_REQUESTS.status());
        }
    }

    /// Answers with an error, unless there is an answer already, and ends the connection.
    void refuse(Status why) {
        content.pages().context().metrics().refusals().note("a request by HTTP", why);
        release();
        response.makeLast();
        if (!response.isBegun()) {
            response.send(why);
        }
    }

    /// Answers the request, whose body is complete.
    void answer() {
        if (response.isBegun()) {
            return;
        }
        try {
            route.ifPresentOrElse(this::call, this::page);
        } catch (StatusRuntimeException e) {
            content.pages().context().metrics().refusals().note("a request by HTTP", e.getStatus());
            response.send(e.getStatus());
        } catch (IllegalArgumentException e) {
            response.send(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    private void call(Routes.Route to) {
        List<byte[]> messages = JsonRequests.read(
                body.take(), to.schema().getInputType(), to.schema().isClientStreaming());
        GatewayCall<?, ?> begun = new GatewayCall<>(to.method(), to.schema().getOutputType(), origin, response);
        call = begun;
        begun.start(metadata(), messages, body::shrinkTo);
    }

    /// Sends the response of the call as fast as the client reads. Called on a thread that may
    /// wait.
    void sendPaced(Reply reply) throws IOException {
        Objects.requireNonNull(call).sendPaced(reply, channel);
    }

    private Metadata metadata() {
        Metadata metadata = new Metadata();
        for (String name : METADATA) {
            String value = request.headers().get(name, request.headers().get("grpc-metadata-" + name, ""));
            if (!value.isEmpty()) {
                metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
            }
        }
        return metadata;
    }

    private void page() {
        Pages.Asked asked = new Pages.Asked(
                request.method(),
                address.rawPath(),
                address.parameters(),
                request.headers().get("authorization", ""),
                encryption);
        var _ = content.pages()
                .answer(asked, origin.budget())
                .thenAcceptAsync(page -> response.send(page.status(), page.type(), page.bytes()), origin.loop());
    }

    /// Gives back the room of the body.
    void release() {
        body.release();
    }
}
