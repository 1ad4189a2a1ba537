package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spark with Iceberg's Hadoop catalog, which commits by renaming a file. */
@Tag("soak")
class IcebergIT {
    @Test
    void aSecondJobReadsAChangedAndCompactedTableAndItsEarlierVersion() {
        assertThat(sql(
                        "CREATE TABLE lake.shop.sales USING iceberg PARTITIONED BY (day)"
                                + " AS SELECT id, id % 4 AS day, 1 AS cents FROM range(1000)",
                        "ALTER TABLE lake.shop.sales CREATE TAG original",
                        "INSERT INTO lake.shop.sales SELECT id, id % 4, 1 FROM range(1000, 2000)",
                        "DELETE FROM lake.shop.sales WHERE id < 100",
                        "UPDATE lake.shop.sales SET cents = 2 WHERE id >= 1500",
                        "CALL lake.system.rewrite_data_files(table => 'shop.sales',"
                                + " options => map('rewrite-all', 'true'))",
                        "SELECT 'files', count(*) FROM lake.shop.sales.files"))
                .contains("[files,4]");

        assertThat(sql(
                        "SELECT 'current', count(*), sum(cents) FROM lake.shop.sales",
                        "SELECT 'original', count(*), sum(cents) FROM lake.shop.sales VERSION AS OF 'original'"))
                .contains("[current,1900,2400]", "[original,1000,1000]");
    }

    private static String sql(String... statements) {
        List<String> options = new ArrayList<>(SparkIT.OPTIONS);
        options.addAll(List.of(
                "-Dspark.sql.extensions=org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions",
                "-Dspark.sql.catalog.lake=org.apache.iceberg.spark.SparkCatalog",
                "-Dspark.sql.catalog.lake.type=hadoop",
                "-Dspark.sql.catalog.lake.warehouse=ofs://cluster1/volume/bucket/lake",
                "-Dspark.sql.warehouse.dir=ofs://cluster1/volume/bucket/warehouse",
                "-Dspark.sql.shuffle.partitions=2"));
        return Program.start("iceberg", options, "io.ozone.programs.Statements", statements)
                .awaitSuccess();
    }
}
