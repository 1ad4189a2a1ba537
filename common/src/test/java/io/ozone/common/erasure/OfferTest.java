package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfferTest {
    @ParameterizedTest
    @CsvSource({
        "2, 1",
        "3, 3 1 rs-2-1",
        "4, 3 1 rs-2-1 rs-2-2 rs-3-1",
        "8, 3 1 rs-2-1 rs-2-2 rs-3-1 rs-3-2 rs-4-2",
        "14, 3 1 rs-2-1 rs-2-2 rs-3-1 rs-3-2 rs-4-2 rs-6-3 rs-10-4"
    })
    void onlyWhatTheDatanodesCanWriteIsOffered(int datanodes, String names) {
        assertThat(Offer.forDatanodes(datanodes)).extracting(Offer::name).containsExactly(names.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | 1 TB for each TB, survives no lost datanode",
                "3 | 3 TB for each TB, survives 2 lost datanodes",
                "rs-3-1 | 1.33 TB for each TB, survives 1 lost datanode",
                "rs-10-4 | 1.4 TB for each TB, survives 4 lost datanodes"
            })
    void anOfferSaysWhatItCostsAndSurvives(String name, String summary) {
        assertThat(new Offer(Schemes.parse(name)).summary()).isEqualTo(summary);
    }
}
