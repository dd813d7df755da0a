package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A folder follows a program's file, and gives it back.
final class ConfigurationFilesTest {
    private static final String PROFILES = """
            server: {port: 80}
            allow: [a, b]
            ---
            spring.config.activate.on-profile: prod & !(eu | us)
            server.port: 81
            allow: [c]
            ---
            spring:
              profiles: [test, eu]
            allow: none
            """;

    private final ServedStore served;
    private final Store store;

    ConfigurationFilesTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory, StoreOptions.defaults().withMemoryBytes(64 << 20));
        store = served.store();
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    /// Each character of the text stands for a byte.
    private int importing(String text, String options) {
        return served.piping(text.getBytes(ISO_8859_1))
                .lbclient(("import - " + options).strip().split(" ", -1));
    }

    private List<String> read(String text, String options) {
        assertThat(importing(text, "--dry-run -o csv " + options))
                .describedAs(served.err())
                .isZero();
        return served.out().lines().skip(1).toList();
    }

    private List<String> keys() {
        served.lbclient("keys", "");
        return served.out().lines().toList();
    }

    @Test
    void documents_areChosenByNumber_orMergedByProfile() {
        assertThat(read(PROFILES, "--profile default")).containsExactly("server/port,80", "allow/0,a", "allow/1,b");
        assertThat(read(PROFILES, "--profile prod")).containsExactly("server/port,81", "allow/0,c");
        assertThat(read(PROFILES, "--profile prod,eu")).containsExactly("server/port,80", "allow,none");
        assertThat(importing(PROFILES, "--profile pord")).isEqualTo(2);
        assertThat(served.err()).contains("default, eu, prod, test, us");
        assertThat(read("---\nport: 80\n---\nport: 81", "--document 2")).containsExactly("port,81");
        assertThat(importing(PROFILES, "--document 4")).isEqualTo(2);
        String properties = "a.b[0]=1\na.b[1]=2\n#---\nspring.config.activate.on-profile=prod\na.b=3";
        assertThat(read(properties, "--profile prod")).containsExactly("a.b,3");
        assertThat(importing(properties, "")).isEqualTo(2);
        assertThat(served.err()).contains("--profile");
    }

    @Test
    void options_settleWhatAFileLeavesOpen_andWarningsTellTheRest() {
        assertThat(read("a=café", "--format properties")).containsExactly("a,café");
        assertThat(served.err()).contains("ISO 8859-1");
        assertThat(read("key;value\na;\200", "--encoding windows-1252")).containsExactly("a,€");
        assertThat(importing("a=1", "--encoding none")).isEqualTo(2);
        assertThat(read("A=1\nB\nA=2", "--last-wins --format env")).containsExactly("A,2");
        assertThat(served.err()).contains("skipped: 1, the first in line 2");
        assertThat(read("a: [1, 2]\na: [3]\nb/c: 4", "--last-wins")).containsExactly("a/0,3", "b/c,4");
        assertThat(served.err()).contains("'b/c' has a /");
        assertThat(read("[a]\nLog:Level=Info", "")).containsExactly("a/Log:Level,Info");
        String records = "[{\"Name\":\"A\",\"Value\":\"1\"}]";
        assertThat(read(records, "")).hasSize(2);
        assertThat(served.err()).contains("--columns name,value");
        assertThat(read(records, "--columns name,value")).containsExactly("A,1");
        assertThat(read("{\"kvs\":[{\"key\":\"YQ==\"}],\"count\":3}", "--allow-partial"))
                .containsExactly("a,");
        assertThat(read("shop: {a: 1}", "--prefix shop/")).containsExactly("shop/shop/a,1");
        assertThat(served.err()).contains("get it twice");
    }

    @Test
    void replace_thatWouldDoubleThePrefix_asksFirst(@TempDir Path folder) throws IOException {
        long revision = served.store().put("shop/a", "1").revision();
        assertThat(served.lbclient("export", "shop/")).isZero();
        Path file = Files.writeString(folder.resolve("shop.ndjson"), served.out());
        String[] command = {"import", file.toString(), "--prefix", "shop/", "--replace"};

        assertThat(served.lbclient(command)).isEqualTo(2);
        assertThat(served.err()).contains("--strip-prefix", "--yes");
        assertThat(served.typing("no\n").lbclient(command)).isEqualTo(2);
        assertThat(served.store().revision()).isEqualTo(revision);

        assertThat(served.typing("yes\n").lbclient(command)).isZero();
        assertThat(served.store().get("shop/shop/a")).isPresent();
    }

    @Test
    void replace_withADoubledPrefixThatDeletesNoKeyOfTheFile_onlyWarns() {
        for (String file : List.of("app: {port: 80, old: 1}", "app: {port: 80, old: 1}", "app: {port: 81}")) {
            served.store().put("app/other", "1");
            assertThat(importing(file, "--prefix app/ --replace"))
                    .as(served.err())
                    .isZero();
            assertThat(served.err()).contains("get it twice");
        }
        assertThat(served.store().get("app/app/port").orElseThrow().value().text())
                .isEqualTo("81");
        assertThat(served.store().statistics().keys()).isOne();

        // This file names a stored key, but also keeps it.
        assertThat(importing("app: {port: 81, app: {port: 82}}", "--prefix app/ --replace"))
                .isZero();
        assertThat(served.store().statistics().keys()).isEqualTo(2);
    }

    @Test
    void repeatedNames_becomeAList_byTheOptionThatTheRefusalNames() {
        String file = "[php]\nextension=curl\nlimit=8M\nextension=gd";
        assertThat(importing(file, "")).isEqualTo(2);
        assertThat(served.err()).contains("--lists");
        assertThat(read(file, "--lists")).containsExactly("php/extension/0,curl", "php/extension/1,gd", "php/limit,8M");
        assertThat(importing(file + "\nextension/1=zip", "--lists")).isEqualTo(2);
        assertThat(importing("[Peer]\nKey=a\n[Peer]\nKey=b\nEnd=e", "--lists")).isEqualTo(2);
        assertThat(served.err()).contains("the section of line 1 comes again");
        assertThat(importing(file, "--lists --last-wins")).isEqualTo(2);
    }

    @Test
    void typedExport_givesTheFileBack_andAnUntypedOneNamesTheOption() {
        String file = "---\nagent: \"007\"\ndata: {}\ndebug: false\nhosts: []\nproxy: ~\nreplicas: 3\n";
        importing(file, "");
        assertThat(served.lbclient("export", "-o", "yaml", "--typed")).isZero();
        assertThat(served.out()).isEqualTo(file);
        assertThat(served.err()).contains("1, such as 'agent'").doesNotContain("--typed");
        assertThat(served.lbclient("export", "-o", "yaml")).isZero();
        assertThat(served.err()).contains("as strings: 5; --typed");
        assertThat(served.lbclient("export", "-o", "csv", "--typed")).isEqualTo(2);
    }

    @Test
    void import_namesWhatIsLeftOver_andItsDryRunTheDifference() {
        importing("allow: [a, b]\nport: 1", "");
        importing("allow: [a]\nport: 2\nzone: x", "--dry-run -o table");
        assertThat(served.out())
                .containsPattern("port +2 +changed +1")
                .containsPattern("zone +x +new")
                .containsPattern("allow/0 +a +unchanged");
        assertThat(importing("allow: [a]", "")).isZero();
        assertThat(served.err()).contains("--replace and a prefix: allow/1\n");
    }

    @Test
    void replace_isOneRevision_leavesEqualKeysAlone_andIsUndone() {
        store.put("apple", "stays");
        importing("allow: [a, b]\nport: 1", "--prefix app/");
        long before = store.revision();
        String file = "allow: [a]\nport: 2\nzone: x";

        assertThat(read(file, "--prefix app/ --replace"))
                .containsExactly(
                        "app/allow/1,,deleted,b",
                        "app/port,2,changed,1",
                        "app/zone,x,new,",
                        "app/allow/0,a,unchanged,");
        assertThat(importing(file, "--prefix app/ --replace")).isZero();
        assertThat(served.err()).contains("undo " + (before + 1));
        assertThat(importing(file, "--prefix app/ --replace")).isZero();
        assertThat(served.err()).isEmpty();

        assertThat(store.revision()).isEqualTo(before + 1);
        assertThat(store.get("app/allow/0").orElseThrow().version().revision()).isEqualTo(before);
        assertThat(keys()).containsExactly("app/allow/0", "app/port", "app/zone", "apple");
        served.lbclient("undo", "" + (before + 1));
        assertThat(keys()).containsExactly("app/allow/0", "app/allow/1", "app/port", "apple");
    }

    @Test
    void replace_ofMoreThanAFolder_orByNothing_needsYes() {
        store.put("app/a", "1");
        assertThat(importing("# nothing", "--replace --prefix app/")).isEqualTo(2);
        assertThat(importing("B=1", "--replace --prefix app")).isEqualTo(2);
        assertThat(served.err()).contains("--yes");
        assertThat(keys()).containsExactly("app/a");
        assertThat(importing("", "--replace --prefix app/ --yes")).isZero();
        assertThat(keys()).isEmpty();
    }

    @Test
    void replace_besideALongValue_comparesTheOthers_andAnInterruptCancelsIt() {
        store.put("app/A", "1");
        store.put("app/B", "x".repeat(9 << 20));
        assertThat(read("B=1", "--prefix app/")).containsExactly("app/B,1");
        assertThat(read("A=1\nB=", "--replace --prefix app/"))
                .containsExactly("app/B,,changed,\"(9437184 bytes)\"", "app/A,1,unchanged,");

        Thread.currentThread().interrupt();
        int code = importing("A=1", "--replace --prefix app/");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(code).isEqualTo(6);
        assertThat(served.err()).contains("interrupted; nothing was changed");
        assertThat(keys()).hasSize(2);
    }

    @Test
    @Tag("ci")
    void replace_takesWhatFitsOneRevision_andRefusesMore() {
        String file = IntStream.range(0, 5000).mapToObj(i -> "A" + i + "=1\n").collect(Collectors.joining());
        importing(file, "--prefix app/");
        long before = store.revision();
        assertThat(importing(file.replace('A', 'B') + "C=1", "--replace --prefix app/"))
                .isEqualTo(4);
        assertThat(importing(file.replace('A', 'B'), "--replace --prefix app/"))
                .describedAs(served.err())
                .isZero();
        assertThat(store.revision()).isEqualTo(before + 1);
        assertThat(keys()).hasSize(5000).allMatch(key -> key.startsWith("app/B"));
    }

    @Test
    void export_inEveryFormat_copiesAFolder() {
        store.put("test/url", "it's a:b $x\\");
        for (String format : List.of("ndjson", "json", "csv", "env", "properties", "yaml", "json-tree")) {
            assertThat(served.lbclient("export", "test/", "-o", format, "--strip-prefix"))
                    .isZero();
            assertThat(importing(served.out(), "--prefix " + format + "/")).isZero();
            assertThat(store.get(format + "/url").orElseThrow().value().text()).isEqualTo("it's a:b $x\\");
        }
    }

    @Test
    void exportOfAConfiguration_lacksItsFolder_andIsWholeOrNothing() {
        store.put("app/DB_HOST", "x");
        store.put("app/z/b", "2");
        served.lbclient("export", "app/DB_", "-o", "env");
        assertThat(served.out()).isEqualTo("DB_HOST=x\n");
        served.lbclient("export", "app/", "-o", "properties", "--keep-prefix");
        assertThat(served.out()).contains("app/z/b=2");
        assertThat(served.lbclient("export", "app/", "-o", "env")).isEqualTo(4);
        assertThat(served.out()).isEmpty();
        assertThat(served.err()).contains("'z/b' is no name of a variable");
        assertThat(served.lbclient("export", "ap/", "-o", "env")).isEqualTo(3);
        assertThat(served.lbclient("get", "app/z/b", "-o", "env")).isEqualTo(2);
    }
}
