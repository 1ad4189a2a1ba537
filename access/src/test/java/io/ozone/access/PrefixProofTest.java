package io.ozone.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.Sender.Values;
import io.ozone.access.action.Action;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import io.ozone.wire.security.IamGrant;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** The proof for a directory must never allow what the check of one of its names refuses. */
@NullUnmarked
class PrefixProofTest {
    private final Random random = new Random(1);

    @Test
    void aProvenPrefixHasNoRefusedName() {
        int proven = 0;
        for (int world = 0; world < 20_000; world++) {
            IdentityPolicy policy = IdentityPolicy.parse(policy());
            String prefix = "pail/" + text("ab/", 3);
            if (policy.allows(question(prefix, true))) {
                proven++;
                for (int i = 0; i < 30; i++) {
                    String name = prefix + text("ab/", 4);
                    assertThat(policy.allows(question(name, false)))
                            .as("%s in world %d", name, world)
                            .isTrue();
                }
            }
        }
        assertThat(proven).isGreaterThan(1_000);
    }

    private String policy() {
        return Stream.of("Allow", "Allow", random.nextBoolean() ? "Deny" : "Allow")
                .map(effect -> {
                    boolean others = random.nextInt(5) == 0;
                    String variable = others && effect.equals("Allow") ? "a" : "${aws:username}";
                    return "{'Effect': '%s', 'Action': 's3:GetObject', '%s': 'arn:aws:s3:::pail/%s'}"
                            .formatted(
                                    effect,
                                    others ? "NotResource" : "Resource",
                                    text("ab/**?$", 4).replace("$", variable));
                })
                .collect(Collectors.joining(",", "{'Version': '2012-10-17', 'Statement': [", "]}"))
                .replace('\'', '"');
    }

    private String text(String letters, int longest) {
        return random.ints(random.nextInt(longest + 1), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    private static Question question(String resource, boolean isPrefix) {
        Sender sender = new Sender("ab", Rights.NONE, IamGrant.getDefaultInstance(), 0, Values.NONE);
        return new Request(sender, Action.GET_OBJECT, resource, Values.NONE) {
            @Override
            public boolean isPrefix() {
                return isPrefix;
            }
        };
    }
}
