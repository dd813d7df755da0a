package dev.longboat.mesh;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.client.mqtt.MqttClientSslConfig;
import com.hivemq.client.mqtt.MqttClientState;
import com.hivemq.client.mqtt.MqttClientTransportConfig;
import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.lifecycle.Mqtt5ClientConnectedContext;
import com.hivemq.client.mqtt.mqtt5.lifecycle.Mqtt5ClientDisconnectedContext;
import com.hivemq.client.mqtt.mqtt5.message.auth.Mqtt5SimpleAuth;
import com.hivemq.client.mqtt.mqtt5.message.connect.Mqtt5Connect;
import com.hivemq.client.mqtt.mqtt5.message.connect.Mqtt5ConnectRestrictions;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5RetainHandling;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5Subscribe;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5Subscription;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.suback.Mqtt5SubAckReasonCode;
import dev.longboat.disk.Randomness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The connection to an MQTT broker. It reconnects by itself, cuts messages to the broker's limit,
/// and drops them when too many wait. Nothing depends on what the broker keeps (ME1).
///
/// ```
/// TOPIC/from/SITE/all       news
/// TOPIC/from/SITE/to/SITE   requests, pages and direct news; to the site itself, an empty echo
/// ```
///
/// A fragment has one more level in its topic, and the id of its message as correlation data.
///
/// Safe for concurrent use.
final class BrokerConnection implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");
    private static final int PAYLOAD_BYTES_MAX = 256 << 10;
    private static final int PAYLOAD_BYTES_MIN = 256;

    /// What a packet takes at most besides its payload.
    private static final int HEADER_BYTES_MAX = 400;

    /// With so many bytes waiting, the connection is full. With twice as many, messages are
    /// dropped.
    private static final long WAITING_BYTES_ENOUGH = 4 << 20;

    /// The library blocks its caller if many more than this are under way.
    private static final int UNDER_WAY_MAX = 16;

    /// For how long the broker keeps a message for a slow network. Older ones are pulled anyway.
    private static final int EXPIRY_SECONDS = 20;

    private static final int CONNECT_SECONDS = 4;
    private static final int RECONNECT_MILLIS_MIN = 50;
    private static final int RECONNECT_MILLIS_MAX = 1500;

    /// After so long without a message, the site asks for an echo.
    private static final long ECHO_MILLIS = 5000;

    private static final long STEADY_MILLIS = 2L * RECONNECT_MILLIS_MAX;
    private static final int OUSTED_MAX = 5;

    private final String site;
    private final Consumer<byte[]> receiver;
    private final Mqtt5AsyncClient client;

    @GuardedBy("this")
    private final Deque<FragmentAssembler.Publication> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private final AdaptiveKeepAlive keepAlive = new AdaptiveKeepAlive();

    @GuardedBy("this")
    private long waitingBytes;

    /// The id of the last message. It begins at random, so that a restart repeats none.
    @GuardedBy("this")
    private long lastId = Randomness.system().nextLong();

    /// For how long the present connection has been seen to last.
    @GuardedBy("this")
    private long lastedMillis;

    @GuardedBy("this")
    private OptionalLong watchedMillis = OptionalLong.empty();

    /// Whether the present connection is being ended because it has stopped delivering.
    @GuardedBy("this")
    private boolean isDeaf;

    @GuardedBy("this")
    private int underWay;

    @GuardedBy("this")
    private long heardMillis;

    @GuardedBy("this")
    private boolean awaitsEcho;

    /// How many connections in a row have been made, and have ended before they were steady.
    @GuardedBy("this")
    private int ousted;

    @GuardedBy("this")
    private long unsteadyMillis;

    /// The channels that the present connection has asked for.
    @GuardedBy("this")
    private final Set<Listening.Channel> subscribed = new HashSet<>();

    private volatile Listening listening = Listening.USUAL;
    private volatile BrokerOptions options;
    private volatile int payloadBytesMax = PAYLOAD_BYTES_MAX;
    private volatile MqttQos qos = MqttQos.AT_LEAST_ONCE;

    /// The QoS with which messages come: the lowest of what is published and what was granted.
    private volatile MqttQos deliveredQos = MqttQos.AT_LEAST_ONCE;

    private volatile boolean isConnected;
    private volatile boolean isClosed;
    private volatile boolean hasHeard;
    private volatile Optional<String> trouble = Optional.of("it has not answered yet");

    private BrokerConnection(BrokerOptions options, String site, String clientId, Consumer<byte[]> receiver) {
        this.receiver = receiver;
        this.options = options;
        this.site = site;
        this.client = Mqtt5Client.builder()
                .identifier(clientId)
                .transportConfig(transport(options))
                .addConnectedListener(context -> connected((Mqtt5ClientConnectedContext) context))
                .addDisconnectedListener(context -> disconnected((Mqtt5ClientDisconnectedContext) context))
                .buildAsync();
    }

    /// Begins to connect, and returns at once.
    ///
    /// @param clientId empty for `TOPIC/SITE`
    /// @param receiver takes the messages that come, on a thread that must not wait
    static BrokerConnection open(
            BrokerOptions options,
            String site,
            Optional<String> clientId,
            Listening listening,
            Consumer<byte[]> receiver) {
        BrokerConnection broker =
                new BrokerConnection(options, site, clientId.orElse(options.topic() + "/" + site), receiver);
        broker.listen(listening);
        var _ = broker.client.connect(broker.greeting());
        return broker;
    }

    /// Changes what the site hears. A broker that refuses a further channel is still used.
    synchronized void listen(Listening wanted) {
        listening = wanted;
        keepAlive.keepQuietFor(wanted.heartbeatMillis());
        if (!isConnected) {
            return;
        }
        for (Listening.Channel channel : List.copyOf(subscribed)) {
            if (!wanted.channels().contains(channel) && subscribed.remove(channel)) {
                var _ = client.unsubscribeWith()
                        .reverse(subscription(List.of(channel)))
                        .send();
            }
        }
        for (Listening.Channel channel : wanted.channels()) {
            if (subscribed.add(channel)) {
                var _ = client.subscribe(subscription(List.of(channel)));
            }
        }
    }

    private Mqtt5Subscribe subscription(List<Listening.Channel> channels) {
        return Mqtt5Subscribe.builder()
                .addSubscriptions(channels.stream().flatMap(this::subscriptions))
                .build();
    }

    /// Returns the subscription without which a new connection is of no use.
    private synchronized Mqtt5Subscribe firstSubscription() {
        List<Listening.Channel> plain =
                listening.channels().stream().filter(it -> it.dots() == 0).toList();
        subscribed.clear();
        subscribed.addAll(plain);
        return subscription(plain);
    }

    /// Takes the certificates and the login for later connections.
    synchronized void renew(BrokerOptions renewed) {
        options = new BrokerOptions(options.host(), options.port(), options.topic(), renewed.tls(), renewed.login());
    }

    private static MqttClientTransportConfig transport(BrokerOptions options) {
        return MqttClientTransportConfig.builder()
                .serverHost(options.host())
                .serverPort(options.port())
                .socketConnectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                .mqttConnectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                .sslConfig(options.tls()
                        .map(tls -> MqttClientSslConfig.builder()
                                .trustManagerFactory(tls.authorities().orElse(null))
                                .keyManagerFactory(tls.own().orElse(null))
                                .build())
                        .orElse(null))
                .build();
    }

    /// The session expires with the connection. A queue of old messages would only delay the pull
    /// that brings the same.
    private synchronized Mqtt5Connect greeting() {
        return Mqtt5Connect.builder()
                .cleanStart(true)
                .sessionExpiryInterval(0)
                .keepAlive(keepAlive.seconds())
                .restrictions(Mqtt5ConnectRestrictions.builder()
                        .receiveMaximum(UNDER_WAY_MAX)
                        .maximumPacketSize(PAYLOAD_BYTES_MAX + HEADER_BYTES_MAX)
                        .build())
                .simpleAuth(options.login()
                        .map(login -> Mqtt5SimpleAuth.builder()
                                .username(login.user())
                                .password(login.password().getBytes(StandardCharsets.UTF_8))
                                .build())
                        .orElse(null))
                .build();
    }

    private void connected(Mqtt5ClientConnectedContext context) {
        if (isClosed) {
            close();
            return;
        }
        int packetBytesMax = context.getConnAck().getRestrictions().getMaximumPacketSize();
        payloadBytesMax = Math.clamp(packetBytesMax - HEADER_BYTES_MAX, PAYLOAD_BYTES_MIN, payloadBytesMax);
        MqttQos qosMax = context.getConnAck().getRestrictions().getMaximumQos();
        qos = qosMax == MqttQos.AT_MOST_ONCE ? qosMax : MqttQos.AT_LEAST_ONCE;
        Mqtt5Subscribe all = firstSubscription();
        FragmentAssembler fragments = new FragmentAssembler();
        Consumer<Mqtt5Publish> taking = message -> {
            if (message.getQos().compareTo(deliveredQos) >= 0) { // Others pass where letters are stuck.
                hasHeard = true;
            }
            fragments
                    .take(publication(message))
                    .filter(envelope -> envelope.length > 0)
                    .ifPresent(receiver);
        };
        hasHeard = true;
        // A topic whose dots the broker has turned into slashes matches no subscription here. The
        // library ends this flow with the session.
        client.publishes(MqttGlobalPublishFilter.ALL, taking, Runnable::run);
        var _ = client.subscribe(all).whenComplete((granted, failure) -> {
            isConnected = failure == null;
            if (failure == null) {
                boolean isLowered = granted.getReasonCodes().contains(Mqtt5SubAckReasonCode.GRANTED_QOS_0);
                deliveredQos = isLowered ? MqttQos.AT_MOST_ONCE : qos;
                trouble = Optional.empty();
                listen(listening);
                LOGGER.log(System.Logger.Level.INFO, "connected to the broker {0}", options.url());
            } else if (client.getState().isConnected()) {
                troubled("it refuses the subscription: " + BrokerErrors.reason(failure));
            }
        });
    }

    /// Returns one subscription for whole messages and one for fragments. `/#` would not do: some
    /// brokers do not match it with its parent, and others deliver twice where filters overlap.
    private Stream<Mqtt5Subscription> subscriptions(Listening.Channel channel) {
        return Stream.of("", "/+")
                .map(fragment -> Mqtt5Subscription.builder()
                        .topicFilter(channel.filter(options.topic(), site) + fragment)
                        .qos(MqttQos.AT_LEAST_ONCE)
                        .noLocal(channel.isBroadcast())
                        .retainHandling(Mqtt5RetainHandling.DO_NOT_SEND)
                        .build());
    }

    private static FragmentAssembler.Publication publication(Mqtt5Publish message) {
        OptionalLong id = message.getCorrelationData().filter(data -> data.remaining() == Long.BYTES).stream()
                .mapToLong(ByteBuffer::getLong)
                .findAny();
        return new FragmentAssembler.Publication(message.getTopic().toString(), message.getPayloadAsBytes(), id);
    }

    private static @Nullable ByteBuffer correlationData(OptionalLong id) {
        return id.isEmpty() ? null : ByteBuffer.allocate(Long.BYTES).putLong(0, id.getAsLong());
    }

    private void disconnected(Mqtt5ClientDisconnectedContext context) {
        isConnected = false;
        int failures;
        synchronized (this) {
            waiting.clear();
            waitingBytes = 0;
            keepAlive.ended(lastedMillis, isDeaf || BrokerErrors.isKeepAliveTimeout(context.getCause()));
            lastedMillis = 0;
            isDeaf = false;
            ousted = context.getReconnector().getAttempts() == 0 ? ousted + 1 : 0;
            failures = context.getReconnector().getAttempts() + ousted;
        }
        if (!isClosed) {
            boolean isPlainAttempt = options.tls().isEmpty() && client.getState() != MqttClientState.CONNECTED;
            troubled(twin().orElse(
                            isPlainAttempt
                                    ? BrokerErrors.reasonOfPlainAttempt(context.getCause())
                                    : BrokerErrors.reason(context.getCause())));
            if (BrokerErrors.isAboutLength(context.getSource(), context.getCause())) {
                payloadBytesMax = Math.max(PAYLOAD_BYTES_MIN, payloadBytesMax / 4);
            }
            int attempts = Math.min(failures, Byte.SIZE);
            context.getReconnector()
                    .reconnect(true)
                    .resubscribeIfSessionExpired(false)
                    .transportConfig(transport(options))
                    .connect(greeting())
                    .delay(Math.min(RECONNECT_MILLIS_MIN << attempts, RECONNECT_MILLIS_MAX), TimeUnit.MILLISECONDS);
        }
    }

    /// A broker ends the connection of a client when another one comes with its name.
    private synchronized Optional<String> twin() {
        return Optional.of("it ends each connection at once; perhaps another server runs as " + site)
                .filter(_ -> ousted >= OUSTED_MAX);
    }

    private void troubled(String why) {
        if (!trouble.equals(Optional.of(why))) {
            LOGGER.log(System.Logger.Level.WARNING, "the broker {0} cannot be used: {1}", options.url(), why);
        }
        trouble = Optional.of(why);
    }

    /// Connects anew if the broker has stopped delivering. Mosquitto 2.0.11 does that for good when
    /// anybody has published a few messages that are too long for this site. A connection whose
    /// subscription is refused or not answered ends in the same way. Call it now and then.
    synchronized void watch(long nowMillis) {
        boolean hasLine = client.getState().isConnected();
        long echoMillis = Math.max(ECHO_MILLIS, listening.heartbeatMillis() * 3 / 2);
        if (!hasLine) {
            unsteadyMillis = nowMillis;
        } else if (nowMillis - unsteadyMillis >= STEADY_MILLIS) {
            ousted = 0;
        }
        lastedMillis += hasLine ? nowMillis - watchedMillis.orElse(nowMillis) : 0;
        heardMillis = watchedMillis.isEmpty() ? nowMillis : heardMillis;
        watchedMillis = OptionalLong.of(nowMillis);
        if ((hasHeard && isConnected) || !hasLine) {
            hasHeard = false;
            heardMillis = nowMillis;
            awaitsEcho = false;
        } else if (isConnected && !awaitsEcho && nowMillis - heardMillis >= echoMillis) {
            awaitsEcho = true;
            heardMillis = nowMillis - echoMillis; // The caller may have been busy for long.
            waiting.addFirst(new FragmentAssembler.Publication(topic(Optional.of(site)), new byte[0]));
            publishWaiting();
        } else if (nowMillis - heardMillis >= keepAlive.deafMillis()) {
            heardMillis = nowMillis;
            isDeaf = isConnected;
            isConnected = false;
            troubled("it delivers nothing");
            var _ = client.disconnect();
        }
    }

    /// Why messages do not get through; empty when they do.
    Optional<String> trouble() {
        return twin().or(() -> trouble);
    }

    /// Whether a message would go at once.
    synchronized boolean isOpen() {
        return isConnected && waitingBytes < WAITING_BYTES_ENOUGH;
    }

    /// Sends a message, or drops it. Never blocks.
    ///
    /// @param to empty for all sites
    void send(Optional<String> to, byte[] envelope) {
        synchronized (this) {
            if (isConnected && waitingBytes < 2 * WAITING_BYTES_ENOUGH) {
                waiting.addAll(FragmentAssembler.cut(topic(to), envelope, payloadBytesMax, ++lastId));
                waitingBytes += envelope.length;
            }
        }
        publishWaiting();
    }

    private String topic(Optional<String> to) {
        return options.topic() + "/from/" + site + to.map(name -> "/to/" + name).orElse("/all");
    }

    /// The monitor is held while publishing, which keeps messages in order.
    private synchronized void publishWaiting() {
        while (underWay < UNDER_WAY_MAX && !waiting.isEmpty()) {
            FragmentAssembler.Publication next = waiting.removeFirst();
            waitingBytes -= next.payload().length;
            underWay++;
            var _ = client.publish(Mqtt5Publish.builder()
                            .topic(next.topic())
                            .payload(next.payload())
                            .correlationData(correlationData(next.id()))
                            .qos(qos)
                            .messageExpiryInterval(EXPIRY_SECONDS)
                            .build())
                    .whenComplete(
                            (result, failure) -> published(failure == null ? result.getError() : Optional.of(failure)));
        }
    }

    private void published(Optional<Throwable> failure) {
        if (isConnected) {
            failure.ifPresentOrElse(it -> troubled(BrokerErrors.reason(it)), () -> trouble = Optional.empty());
        }
        synchronized (this) {
            underWay--;
        }
        publishWaiting();
    }

    @Override
    public void close() {
        isClosed = true;
        var _ = client.disconnect();
    }
}
