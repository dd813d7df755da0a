package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What users write to name a bucket and its keys. No test here sends a request.
final class BackupLocationTest {
    private static final String ENDPOINT = "http://127.0.0.1:1";

    @TempDir
    private Path home;

    private static S3Options options(Map<String, String> variables) {
        return new S3Options(variables, Optional.empty(), false);
    }

    @Test
    void parse_takesPathsAndBuckets_andNoOtherUrl() {
        assertThat(Stream.of("s3://abc", "s3://abc/", "S3://a.b-c/x/y z/", "dir", "/s3:/x"))
                .allMatch(text -> BackupLocation.parse(text).isPresent());
        assertThat(Stream.of(
                        "s3://", "s3:///x", "s3://a b/x", "s3://abc//x", "s3://abc/../x", "gs://abc", "s3://k:s@abc"))
                .allMatch(text -> BackupLocation.parse(text).isEmpty());
    }

    /// SB1: a directory works with a class loader that has no SDK.
    @Test
    void directory_needsNoClassOfTheSdk() throws Exception {
        URL[] ours = Stream.of(BackupLocation.class, ObjectStore.class, Disk.class, Key.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
            Class<?> type = loader.loadClass(BackupLocation.class.getName());
            Optional<?> location =
                    (Optional<?>) type.getMethod("parse", String.class).invoke(null, home.toString());

            assertThat(type.getMethod("isRepository").invoke(location.orElseThrow()))
                    .isEqualTo(false);
        }
    }

    @Test
    void directoryWithOtherFiles_isNotWrittenTo() throws IOException {
        Files.writeString(home.resolve("CATALOGUE"), "");

        assertThatThrownBy(() ->
                        BackupLocation.parse(home.toString()).orElseThrow().openToWrite(options(Map.of())))
                .hasMessageContaining("holds \"CATALOGUE\"");
    }

    @Test
    void profile_givesWhatNoVariableOrOptionGives() throws IOException {
        Path aws = Files.createDirectory(home.resolve(".aws"));
        Files.writeString(aws.resolve("credentials"), "[night]\naws_access_key_id=id\naws_secret_access_key=secret\n");
        Files.writeString(aws.resolve("config"), "[profile night]\nregion=eu-west-1\nendpoint_url=" + ENDPOINT + "\n");

        AwsSettings profile = new AwsSettings(options(Map.of("HOME", home.toString(), "AWS_PROFILE", "night")));
        AwsSettings overridden = new AwsSettings(new S3Options(
                Map.of(
                        "HOME",
                        home.toString(),
                        "AWS_PROFILE",
                        "night",
                        "AWS_REGION",
                        "here",
                        "AWS_ENDPOINT_URL",
                        ENDPOINT),
                S3Options.parseEndpoint("http://127.0.0.1:2"),
                false));

        assertThat(profile.property(profile.profileName(), "aws_access_key_id")).contains("id");
        assertThat(profile.region().id()).isEqualTo("eu-west-1");
        assertThat(profile.endpoint()).contains(URI.create(ENDPOINT));
        assertThat(overridden.region().id()).isEqualTo("here");
        assertThat(overridden.endpoint()).contains(URI.create("http://127.0.0.1:2"));
    }

    @Test
    void endpointThatIsNoUrl_isRefused() {
        assertThatThrownBy(() -> new AwsSettings(options(Map.of("AWS_ENDPOINT_URL", "127.0.0.1:1"))).endpoint())
                .hasMessageContaining("is not a URL");
    }
}
