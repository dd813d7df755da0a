package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.UdsNameResolverProvider;
import io.netty.handler.ssl.SslContext;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks quickly what the client needs in a shaded jar and on Java 21. `MavenProjectsTest` runs it
/// there.
final class PortabilityTest {
    private static final int CLASS_FILE_OF_JAVA_21 = 65;

    private final NameResolverRegistry resolvers = new NameResolverRegistry();
    private final LoadBalancerRegistry balancers = new LoadBalancerRegistry();

    @Test
    void providers_thatAShadedJarHasLost_areRegistered() {
        resolvers.register(new UdsNameResolverProvider());

        Channels.addProviders(resolvers, balancers);

        assertThat(resolvers.getDefaultScheme()).isEqualTo("dns");
        assertThat(balancers.getProvider("pick_first")).isNotNull();
    }

    @Test
    void providers_thatAreThere_stay() {
        Channels.addProviders(resolvers, balancers);
        NameResolverProvider resolver = resolvers.getProviderForScheme("dns");
        LoadBalancerProvider balancer = balancers.getProvider("pick_first");

        Channels.addProviders(resolvers, balancers);

        assertThat(resolvers.getProviderForScheme("dns")).isSameAs(resolver);
        assertThat(balancers.getProvider("pick_first")).isSameAs(balancer);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Channel.class,
                NettyChannelBuilder.class,
                SslContext.class,
                ByteString.class,
                com.google.rpc.Status.class,
                ImmutableList.class
            })
    void library_isCompiledForJava21OrOlder(Class<?> type) throws IOException {
        try (DataInputStream file = new DataInputStream(
                Objects.requireNonNull(type.getResourceAsStream(type.getSimpleName() + ".class")))) {
            file.skipNBytes(6); // the magic number and the minor version
            assertThat(file.readUnsignedShort()).isLessThanOrEqualTo(CLASS_FILE_OF_JAVA_21);
        }
    }
}
