package dev.longboat.s3;

import dev.longboat.disk.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/// The keys that sign requests. The SDK's own search is not used, because it ends by asking the
/// metadata service of a cloud, on any machine (SB2), and would reach STS without our proxy and CA.
/// Confined to one thread at a time. Lifetime: owns its clients of STS until closed.
final class AwsKeys implements AutoCloseable {
    private static final String SESSION_NAME = "longboat";

    private final AwsSettings settings;
    private final SdkHttpClient transport;
    private final Duration processTimeout;
    private final List<StsClient> clients = new ArrayList<>();

    AwsKeys(AwsSettings settings, SdkHttpClient transport, Duration processTimeout) {
        this.settings = settings;
        this.transport = transport;
        this.processTimeout = processTimeout;
    }

    /// Returns the first source of keys that is configured. It sends no request before it is asked.
    ///
    /// @throws IllegalArgumentException that says what is missing or wrong
    AwsCredentialsProvider find() {
        if (settings.usesInstanceRole()) {
            boolean isContainer = settings.variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")
                    .or(() -> settings.variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"))
                    .isPresent();
            return isContainer ? ContainerCredentialsProvider.create() : InstanceProfileCredentialsProvider.create();
        }
        return fixed(name -> settings.variable(name.toUpperCase(Locale.ROOT)))
                .or(() -> assumedRole(settings.profileName(), new HashSet<>()))
                .or(() -> webIdentity(name -> settings.variable("AWS_" + name.toUpperCase(Locale.ROOT))
                        .or(() -> settings.property(settings.profileName(), name))))
                .or(() -> ownKeys(settings.profileName()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "there are no keys: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_ROLE_ARN and"
                                + " AWS_WEB_IDENTITY_TOKEN_FILE; put them into the profile " + settings.profileName()
                                + "; or give --s3-instance-role (in Java, BackupPlan.s3InstanceRole())"));
    }

    private static Optional<AwsCredentialsProvider> fixed(Function<String, Optional<String>> setting) {
        Optional<String> id = setting.apply("aws_access_key_id");
        Optional<String> secret = setting.apply("aws_secret_access_key");
        Optional<String> token = setting.apply("aws_session_token");
        if (id.isEmpty() || secret.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(StaticCredentialsProvider.create(
                token.isPresent()
                        ? AwsSessionCredentials.create(id.get(), secret.get(), token.get())
                        : AwsBasicCredentials.create(id.get(), secret.get())));
    }

    private Optional<AwsCredentialsProvider> ownKeys(String profile) {
        return settings.property(profile, "credential_process")
                .<AwsCredentialsProvider>map(command -> new CredentialProcess(command, processTimeout))
                .or(() -> fixed(name -> settings.property(profile, name)));
    }

    /// @param visited the profiles whose roles wait for these keys
    private Optional<AwsCredentialsProvider> assumedRole(String profile, Set<String> visited) {
        Optional<String> role = settings.property(profile, "role_arn");
        Optional<String> source = settings.property(profile, "source_profile");
        if (role.isEmpty() || source.isEmpty() || !visited.add(profile)) {
            return Optional.empty();
        }
        AwsCredentialsProvider sourceKeys = ownKeys(source.get())
                .or(() -> assumedRole(source.get(), visited))
                .or(() -> webIdentity(name -> settings.property(source.get(), name)))
                .orElseThrow(() -> new IllegalArgumentException("the source_profile " + source.get() + " has no keys"));
        return Optional.of(StsAssumeRoleCredentialsProvider.builder()
                .stsClient(openSts(sourceKeys))
                .refreshRequest(request -> request.roleArn(role.get())
                        .roleSessionName(
                                settings.property(profile, "role_session_name").orElse(SESSION_NAME))
                        .externalId(settings.property(profile, "external_id").orElse(null)))
                .build());
    }

    /// The token is read for each renewal, because Kubernetes replaces the file.
    private Optional<AwsCredentialsProvider> webIdentity(Function<String, Optional<String>> setting) {
        return setting.apply("web_identity_token_file").map(Path::of).map(file -> {
            String role = setting.apply("role_arn")
                    .orElseThrow(() -> new IllegalArgumentException(
                            "the web identity token " + file + " needs a role: set AWS_ROLE_ARN"));
            return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                    .stsClient(openSts(AnonymousCredentialsProvider.create()))
                    .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                            .roleArn(role)
                            .roleSessionName(setting.apply("role_session_name").orElse(SESSION_NAME))
                            .webIdentityToken(token(file))
                            .build())
                    .build();
        });
    }

    private static String token(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the web identity token: " + FileErrors.describe(e));
        }
    }

    private StsClient openSts(AwsCredentialsProvider keys) {
        StsClientBuilder builder =
                settings.configured(StsClient.builder()).httpClient(transport).credentialsProvider(keys);
        settings.endpointOf("STS").ifPresent(builder::endpointOverride);
        clients.add(builder.build());
        return clients.getLast();
    }

    @Override
    public void close() {
        clients.forEach(StsClient::close);
    }
}
