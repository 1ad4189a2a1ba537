package io.ozone.programs;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Result;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Scan;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/** A client of HBase. {@code write} puts rows until it is killed; {@code read} checks and counts the rows. */
public final class NumberedRows {
    private static final TableName TABLE = TableName.valueOf("numbers");
    private static final byte[] COLUMN = Bytes.toBytes("c");

    /** The earlier rows are in a store file. The later rows are only in the WAL. */
    private static final int FLUSHED_ROWS = 100;

    private NumberedRows() {}

    public static void main(String[] arguments) throws IOException {
        try (Connection connection = ConnectionFactory.createConnection(HBaseConfiguration.create());
                Admin admin = connection.getAdmin();
                Table table = connection.getTable(TABLE)) {
            if (arguments[0].equals("write")) {
                write(admin, table);
            } else {
                read(table);
            }
        }
    }

    private static void write(Admin admin, Table table) throws IOException {
        admin.createTable(TableDescriptorBuilder.newBuilder(TABLE)
                .setColumnFamily(ColumnFamilyDescriptorBuilder.of(COLUMN))
                .build());
        for (long row = 1; ; row++) {
            table.put(new Put(Bytes.toBytes(row)).addColumn(COLUMN, COLUMN, valueOf(row)));
            System.out.println("acknowledged " + row + " rows");
            if (row == FLUSHED_ROWS) {
                admin.flush(TABLE);
            }
        }
    }

    private static void read(Table table) throws IOException {
        long row = 0;
        try (ResultScanner results = table.getScanner(new Scan())) {
            for (Result result : results) {
                row++;
                if (Bytes.toLong(result.getRow()) != row || !Arrays.equals(result.value(), valueOf(row))) {
                    throw new IOException("Row " + row + " is missing or wrong: " + result);
                }
            }
        }
        System.out.println("read " + row + " rows");
    }

    private static byte[] valueOf(long row) {
        byte[] value = new byte[1000];
        new Random(row).nextBytes(value);
        return value;
    }
}
