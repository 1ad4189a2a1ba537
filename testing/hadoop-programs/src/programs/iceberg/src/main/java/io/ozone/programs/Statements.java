package io.ozone.programs;

import java.io.IOException;
import org.apache.spark.sql.SparkSession;

/** Runs each argument as a statement of Spark SQL, and prints the rows of the results. */
public final class Statements {
    private Statements() {}

    public static void main(String[] statements) throws IOException {
        try (SparkSession spark = SparkSession.builder().appName("statements").getOrCreate()) {
            for (String statement : statements) {
                spark.sql(statement).collectAsList().forEach(System.out::println);
            }
        }
    }
}
