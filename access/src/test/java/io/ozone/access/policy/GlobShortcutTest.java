package io.ozone.access.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GlobShortcutTest {
    private static final List<String> PIECES = List.of("a", "a", "A", "/", "*", "?", "é", "😀");

    @Test
    void theShortcutForPlainBeginningsAgreesWithTheFullMatch() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String pattern = text(random);
            String text = text(random);
            Glob glob = Glob.pattern(pattern, false, random.nextBoolean());
            assertThat(glob.matches(text, null)).as("%s for %s", pattern, text).isEqualTo(glob.matches(text));
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(4); left > 0; left--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }
}
