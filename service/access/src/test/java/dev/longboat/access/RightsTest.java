package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.testkit.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Shows that a right holds on a range exactly when it holds on every key of it (A3).
final class RightsTest {
    private static final String LETTERS = "abcz";

    @Test
    void rangesThatTouch_countAsOne() {
        Rights rights = GrantedSpans.of(Right.READ, Span.range("b", "bm"), Span.range("bm", "c"))
                .rights();
        assertThat(rights.allow(Right.READ, KeyRange.prefix("b"))).isTrue();
        assertThat(rights.allow(Right.READ, KeyRange.between("b", "ca"))).isFalse();
        assertThat(rights.allow(Right.WRITE, KeyRange.prefix("b"))).isFalse();
    }

    @Test
    void aGap_evenOfOneKey_isSeen() {
        Rights rights = GrantedSpans.of(Right.READ, Span.range("a", "b"), Span.range("b\u0000", "c"))
                .rights();
        assertThat(rights.allow(Right.READ, KeyRange.between("a", "c"))).isFalse();
        assertThat(rights.allow(Right.READ, Key.of("b"))).isFalse();
        assertThat(rights.allow(Right.READ, Key.of("b\u0000"))).isTrue();
    }

    @Test
    void gapsOfALiveCopy_mayBeReadByEveryReader_andNothingBesideThem() {
        Rights rights = GrantedSpans.of(Right.WRITE, Span.prefix("b")).rights();
        KeyRange gaps = KeyRange.prefix(".longboat/import/gap/");

        assertThat(rights.allow(Right.READ, gaps)).isTrue();
        assertThat(rights.allow(Right.WRITE, gaps)).isFalse();
        assertThat(rights.allow(Right.READ, KeyRange.prefix(".longboat/import/gap")))
                .isFalse();
        assertThat(Rights.NONE.allow(Right.READ, gaps)).isFalse();
    }

    @Test
    void aPrefix_isNotTheKeysAfterIt() {
        Rights rights = GrantedSpans.of(Right.WRITE, Span.prefix("user/1")).rights();
        assertThat(rights.allow(Right.WRITE, Key.of("user/1"))).isTrue();
        assertThat(rights.allow(Right.WRITE, Key.of("user/10"))).isTrue();
        assertThat(rights.allow(Right.WRITE, Key.of("user/2"))).isFalse();
        assertThat(rights.allow(Right.WRITE, Key.of("user/"))).isFalse();
    }

    @Test
    void aRange_endsAtItsEnd_andIsNoPrefix() {
        Rights rights = GrantedSpans.of(Right.READ, Span.range("b", "bm")).rights();
        assertThat(rights.allow(Right.READ, KeyRange.prefix("b"))).isFalse();
        assertThat(rights.allow(Right.READ, Key.of("bm"))).isFalse();
        assertThat(rights.allow(Right.READ, Key.of("bl"))).isTrue();
    }

    @Test
    void higherRights_helpToCoverARange() {
        Rights rights = GrantedSpans.of(Right.READ, Span.range("a", "b"))
                .and(Right.ADMIN, Span.range("b", "c"))
                .rights();
        assertThat(rights.allow(Right.READ, KeyRange.between("a", "c"))).isTrue();
        assertThat(rights.allow(Right.WRITE, KeyRange.between("a", "c"))).isFalse();
        assertThat(rights.allow(Right.WRITE, KeyRange.between("b", "c"))).isTrue();
    }

    @Test
    void allKeysOfPrograms_areNotWhatIsKnownAboutUsers() {
        Rights rights = GrantedSpans.of(Right.ADMIN, Span.prefix("")).rights();
        assertThat(rights.allowOnAll(Right.ADMIN)).isTrue();
        assertThat(rights.allow(Right.READ, AccessKeys.USERS)).isFalse();
        assertThat(rights.allow(Right.READ, AccessKeys.user("root"))).isFalse();
        assertThat(Rights.ALL.allow(Right.READ, AccessKeys.USERS)).isTrue();
    }

    @Test
    void withoutGrants_nothingIsAllowed_notEvenARangeWithoutKeys() {
        KeyRange empty = KeyRange.between("b", "a");
        assertThat(Rights.of(List.of()).allow(Right.READ, empty)).isFalse();
        assertThat(Rights.NONE.allow(Right.READ, empty)).isFalse();
        assertThat(Rights.NONE.allowSomewhere(Right.READ)).isFalse();
        assertThat(GrantedSpans.of(Right.READ, Span.key("z")).rights().allow(Right.ADMIN, empty))
                .isTrue();
    }

    @Test
    void randomGrants_allowWhatTheSimpleRuleAllows() {
        Seeds.of(RightsTest.class).run(300, seed -> {
            Random random = new Random(seed);
            GrantedSpans granted = GrantedSpans.NOTHING;
            for (int i = random.nextInt(6); i > 0; i--) {
                granted = granted.and(right(random), span(random));
            }
            Rights rights = granted.rights();
            for (int i = 0; i < 30; i++) {
                Right right = right(random);
                Span asked = span(random);
                assertThat(rights.allow(right, asked.keys()))
                        .as("%s on %s by %s", right, asked, granted)
                        .isEqualTo(granted.allow(right, asked));
                if (asked.kind() == Span.Kind.KEY) {
                    assertThat(rights.allow(right, asked.only())).isEqualTo(granted.allow(right, asked));
                }
            }
        });
    }

    @Test
    void partsOfARange_haveExactlyTheKeysThatAreAllowed() {
        Seeds.of(RightsTest.class).run(30, seed -> {
            Random random = new Random(seed);
            GrantedSpans granted =
                    GrantedSpans.of(Right.READ, span(random), span(random)).and(Right.WRITE, span(random));
            Right right = right(random);
            Span asked = span(random);
            List<KeyRange> parts = granted.rights().allowedParts(right, asked.keys());
            assertThat(Span.WORLD.stream().filter(key -> {
                        Key each = Span.key(key).only();
                        return parts.stream().anyMatch(part -> part.contains(each));
                    }))
                    .as("%s on %s by %s", right, asked, granted)
                    .containsExactlyElementsOf(Span.WORLD.stream()
                            .filter(key -> asked.has(key) && granted.allow(right, Span.key(key)))
                            .toList());
        });
    }

    @Test
    void partsOfEverything_areEverythingForWhoeverMayReadIt() {
        Rights rights = GrantedSpans.of(Right.READ, Span.prefix("")).rights();
        assertThat(rights.allowedParts(Right.READ, KeyRange.all())).containsExactly(KeyRange.all());
        assertThat(rights.allowedParts(Right.READ, AccessKeys.USERS)).isEmpty();
        assertThat(Rights.ALL.allowedParts(Right.READ, AccessKeys.USERS)).containsExactly(AccessKeys.USERS);
    }

    private static Right right(Random random) {
        return List.of(Right.values()).get(random.nextInt(Right.values().length));
    }

    private static Span span(Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> Span.key(text(random, 1));
            case 1 -> Span.prefix(text(random, 0));
            case 2 -> Span.range(text(random, 0), text(random, 1));
            default -> Span.from(text(random, 0));
        };
    }

    private static String text(Random random, int lengthMin) {
        StringBuilder text = new StringBuilder();
        for (int i = lengthMin + random.nextInt(3 - lengthMin); i > 0; i--) {
            text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return text.toString();
    }

    @Test
    void refusal_namesTheKeysInWords() {
        assertThat(refusal(KeyRange.all())).isEqualTo("the user ada may not read all keys");
        assertThat(refusal(KeyRange.prefix("shop/"))).endsWith("read all keys that begin with shop/");
        assertThat(refusal(KeyRange.only(Key.of("a")))).endsWith("read the key a");
        assertThat(refusal(KeyRange.between("a", "c"))).endsWith("read all keys in [a, c)");
    }

    private static String refusal(KeyRange keys) {
        return String.valueOf(DeniedException.on(new Principal("ada", Rights.NONE), Right.READ, keys)
                .getMessage());
    }
}
