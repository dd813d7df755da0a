package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which keys sign a request.
final class AwsKeysTest {
    private final Path directory;
    private final Path token;

    @AutoClose
    private final MockS3 service;

    AwsKeysTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        token = Files.writeString(directory.resolve("token"), "first\n");
        service = new MockS3(directory);
        service.variables.remove("AWS_ACCESS_KEY_ID");
    }

    private void useWebIdentity() {
        service.variables.putAll(Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(), "AWS_ROLE_ARN", "backups"));
    }

    private void useConfig(String... lines) throws IOException {
        service.variables.put(
                "AWS_CONFIG_FILE",
                Files.write(directory.resolve("config"), List.of(lines)).toString());
    }

    private void assertSignedBy(String id, @Nullable String session) {
        assertThat(service.headers.getLast().getFirst("Authorization")).contains("Credential=" + id + "/");
        assertThat(service.headers.getLast().getFirst("X-Amz-Security-Token")).isEqualTo(session);
    }

    /// SB2.
    @Test
    void withoutKeys_noBucketIsOpened() {
        assertThatThrownBy(service::open).hasMessageContaining("there are no keys: set AWS_ACCESS_KEY_ID");
    }

    @Test
    void keysInVariables_comeFirst() throws IOException {
        useWebIdentity();
        service.variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SESSION_TOKEN", "given"));

        service.request();

        assertSignedBy("id", "given");
    }

    @Test
    void webIdentity_isExchangedOnce_alsoThroughAnOutageOfSts() throws IOException {
        useWebIdentity();
        service.faults.add(MockS3.error(503, "Unavailable"));
        try (S3Bucket bucket = service.open()) {
            bucket.delete("f/x");
            bucket.delete("f/y");
        }

        assertThat(service.stsRequests)
                .singleElement()
                .asString()
                .contains("RoleArn=backups")
                .endsWith("Token=first");
        assertSignedBy("issued", "session");
    }

    @Test
    void temporaryKeys_outliveTheOpenBucket_untilTheyAreRefusedOrTheProfileChanges() throws IOException {
        useWebIdentity();
        useConfig("[default]", "role_session_name=one");
        service.request();
        service.request();
        assertThat(service.stsRequests).hasSize(1);

        service.faults.add(MockS3.error(403, "AccessDenied"));
        assertThatThrownBy(service::request).hasMessageContaining("AccessDenied");
        service.request();
        assertThat(service.stsRequests).hasSize(2);

        useConfig("[default]", "role_session_name=two");
        service.request();
        assertThat(service.stsRequests).hasSize(3);
    }

    @Test
    @Tag("ci")
    void keysThatEnd_areRenewedWithTheNewestToken() throws IOException {
        useWebIdentity();
        service.keysLifetime = Duration.ofSeconds(30);
        try (S3Bucket bucket = service.open()) {
            bucket.delete("f/x");
            Files.writeString(token, "second");
            bucket.delete("f/y");
        }

        assertThat(service.stsRequests.getLast()).endsWith("Token=second");
    }

    @Test
    void faultsOfWebIdentity_areNamed() throws IOException {
        useWebIdentity();
        service.faults.add(exchange -> MockS3.respond(
                exchange, 400, "<ErrorResponse><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>"));
        assertThatThrownBy(service::request).hasMessageContaining("STS gives no keys: InvalidIdentityToken");

        Files.delete(token);
        assertThatThrownBy(service::request).hasMessageContainingAll("web identity token", token.toString());

        service.variables.remove("AWS_ROLE_ARN");
        assertThatThrownBy(service::request).hasMessageContaining("set AWS_ROLE_ARN");
    }

    @Test
    void profiles_chainRoles_andNameTheCa() throws IOException {
        useConfig(
                "[default]",
                "role_arn=outer",
                "source_profile=pod",
                "ca_bundle=" + service.variables.remove("AWS_CA_BUNDLE"),
                "[profile pod]",
                "role_arn=inner",
                "web_identity_token_file=" + token);

        service.request();

        assertThat(service.stsRequests.getFirst()).contains("Action=AssumeRoleWithWebIdentity&", "RoleArn=inner");
        assertThat(service.stsRequests.getLast()).contains("Action=AssumeRole&", "RoleArn=outer");
        assertSignedBy("issued", "session");
    }

    @Test
    void profilesInACircle_areRefused() throws IOException {
        useConfig("[default]", "role_arn=a", "source_profile=default");

        assertThatThrownBy(service::open).hasMessageContaining("source_profile default has no keys");
    }

    @Test
    void profile_givesItsKeys_orThoseOfItsProcess() throws IOException {
        useConfig(
                "[default]",
                "aws_access_key_id=stored",
                "aws_secret_access_key=s",
                "[profile run]",
                "credential_process=echo '{\"Version\":1,\"AccessKeyId\":\"printed\",\"SecretAccessKey\":\"s\"}'");
        service.request();
        assertSignedBy("stored", null);

        service.variables.put("AWS_PROFILE", "run");
        service.request();
        assertSignedBy("printed", null);
    }

    /// The process ends when the test's directory is removed.
    @Test
    void processThatHangs_isAStall() {
        CredentialProcess keys =
                new CredentialProcess("while [ -e '" + token + "' ]; do sleep 1; done", Duration.ofMillis(50));

        assertThatThrownBy(keys::resolveCredentials)
                .isInstanceOfSatisfying(
                        RuntimeException.class,
                        e -> assertThat(S3Failure.of(e).kind()).isEqualTo(S3Failure.Kind.STALLED));
    }
}
