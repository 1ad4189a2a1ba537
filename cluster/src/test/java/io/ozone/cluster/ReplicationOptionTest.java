package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.om.OmSettings;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ReplicationOptionTest {
    private static ReplicationOption option(String... arguments) {
        return CommandLine.populateCommand(new ReplicationOption(), arguments);
    }

    @Test
    void theOptionSetsTheDefaultOfOm() {
        Settings settings = option("--replication=EC/rs-2-1-512k").addTo(Settings.defaults());

        assertThat(OmSettings.defaultReplication(settings)).isEqualTo(Schemes.parse("rs-2-1-512k"));
        assertThat(option().addTo(Settings.defaults()).isSet(OmSettings.DEFAULT_REPLICATION))
                .isFalse();
    }

    @Test
    void aSettingMayRepeatTheOptionButNotContradictIt() {
        Settings three = Settings.defaults().with(OmSettings.DEFAULT_REPLICATION, "THREE");

        assertThat(OmSettings.defaultReplication(option("--replication=3").addTo(three)))
                .isEqualTo(Schemes.THREE_COPIES);
        assertThatThrownBy(() -> option("--replication=rs-2-1").addTo(three))
                .hasMessageContaining("Remove the setting");
    }

    @Test
    void theBannerListsWhatFitsAndADefaultThatDoesNot() {
        assertThat(ReplicationOption.describe(Optional.of(Schemes.parse("rs-4-2")), 3, false))
                .map(String::strip)
                .containsExactly(
                        "Replication for --replication or for a bucket, with 3 datanodes:",
                        "3        3 TB for each TB, survives 2 lost datanodes",
                        "1        1 TB for each TB, survives no lost datanode",
                        "rs-2-1   1.5 TB for each TB, survives 1 lost datanode",
                        "rs-4-2   1.5 TB for each TB, survives 2 lost datanodes (the default); writes fail until there"
                                + " are 6 datanodes");
    }

    @Test
    void theBannerOfAZoneMarksWhatDependsOnOneZone() {
        assertThat(ReplicationOption.describe(Optional.empty(), 14, true))
                .filteredOn(line -> line.contains("no lost zone"))
                .map(line -> line.strip().replaceFirst(" .*", ""))
                .containsExactly("1", "rs-3-1", "rs-10-4");
    }
}
