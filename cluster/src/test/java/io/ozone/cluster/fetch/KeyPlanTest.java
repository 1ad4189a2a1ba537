package io.ozone.cluster.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import io.ozone.wire.om.Versioning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A version is written as its content and its id, the oldest first. The content "-" is a delete marker, a capital
 * letter has other tags, and the id 0 is the null version.
 */
class KeyPlanTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a missing key gets all          | ENABLED     | a1 -2 b3 |          | a1 -2 b3 | false | 0
            an intact key gets nothing      | ENABLED     | a1 b2    | a1 b2    |          | false | 0
            a later marker is covered       | ENABLED     | a1 b2    | a1 b2 -3 | b2       | false | 0
            and only once                   | ENABLED     | a1 b2    | a1 b2 -3 b4 |       | false | 0
            a removed newest version        | ENABLED     | a1 b2    | a1       | b2       | false | 0
            expired versions stay out       | ENABLED     | a1 b2    | b2       |          | false | 1
            a value that was uploaded again | ENABLED     | a1 b2    | b5       |          | false | 1
            a newer value                   | ENABLED     | a1 b2    | a1 b2 c3 | b2       | true  | 0
            a rollback is newer             | ENABLED     | a1 b2    | a1 b2 a3 | b2       | true  | 0
            other tags are newer            | ENABLED     | a1 b2    | a1 B2    | b2       | true  | 0
            an undeleted key stays          | ENABLED     | a1 -2    | a1       |          | false | 0
            and is not hidden unasked       | ENABLED     | a1 b2 -3 | a1       | b2 -3    | true  | 0
            only the current version fits   | UNVERSIONED | a1 b2    |          | b2       | false | 1
            a marker deletes nothing        | UNVERSIONED | a1 -2    | c0       |          | false | 1
            another value                   | UNVERSIONED | a0       | c0       | a0       | true  | 0
            a hidden null version is data   | SUSPENDED   | a1       | c0 -2    | a1       | true  | 0
            """)
    void thePlanFollowsFromBothHistories(
            String name, Versioning versioning, String backup, String live, String writes, boolean newer, long left) {
        KeyPlan plan = KeyPlan.of(history(backup), history(live), versioning);

        assertThat(plan.writes()).as(name).isEqualTo(history(writes));
        assertThat(plan.replacesNewer()).isEqualTo(newer);
        assertThat(plan.leftOut()).isEqualTo(left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a1 b2 a3", "a1 a2 a3", "-1 a2 -3 -4", "a1 -2 A3", "a1 b2 -3"})
    void aFetchThatIsInterruptedAfterEachWriteStoresEachVersionOnce(String versions) {
        List<Version> backup = history(versions);
        List<Version> live = new ArrayList<>();
        for (int done = 0; done < backup.size(); done++) {
            KeyPlan plan = KeyPlan.of(backup, live, Versioning.ENABLED);
            assertThat(plan.replacesNewer()).isFalse();
            assertThat(plan.writes()).isEqualTo(backup.subList(done, backup.size()));
            live.add(version(versions.charAt(3 * done), 10 + done));
        }
        assertThat(KeyPlan.of(backup, live, Versioning.ENABLED).writes()).isEmpty();
    }

    @Test
    void theFirstWriteRequiresWhatThePlanHasSeen() {
        assertThat(KeyPlan.of(history("a1"), history("c7"), Versioning.UNVERSIONED)
                        .condition())
                .isEqualTo(KeyPlan.atGeneration(7));
        assertThat(KeyPlan.of(history("a1"), history("a1 -2"), Versioning.ENABLED)
                        .condition())
                .isEqualTo(KeyPlan.ABSENT);
    }

    @ParameterizedTest
    @CsvSource({"a1, a5, true", "a1, a1, false", "a1, b5, false", "a1, A5, false", "a1, , false", "a1 -2, -5, false"})
    void onlyACopyOfTheCurrentVersionMayBeUnfinished(String backup, String live, boolean isCopy) {
        assertThat(KeyPlan.endsWithCopy(history(backup), history(live))).isEqualTo(isCopy);
    }

    private static List<Version> history(String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split(" ", -1))
                        .map(word -> version(word.charAt(0), word.charAt(1) - '0'))
                        .toList();
    }

    private static Version version(char content, int id) {
        return new Version(
                id == 0 ? "null" : "v" + id,
                id,
                id,
                content == '-',
                1,
                HashCode.fromInt(Character.toLowerCase(content)),
                HashCode.fromInt(Character.isUpperCase(content) ? 1 : 0));
    }
}
