package io.ozone.programs;

import java.io.File;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LeaseRecoverable;
import org.apache.hadoop.fs.Path;

/** Loads every class of the jar, and then writes and reads a file in each of the given directories. */
public final class RoundTrip {
    private RoundTrip() {}

    public static void main(String[] directories) throws Exception {
        FileSystem files = new Path(directories[0]).getFileSystem(new Configuration());
        System.out.println("recoverable: " + (files instanceof LeaseRecoverable));
        try (JarFile jar = new JarFile(new File(files.getClass()
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()))) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                // The jar lacks JNA, which is optional.
                if (entry.getName().matches("io/ozone/(?!shaded|.*Isal).*\\.class")) {
                    Class.forName(entry.getName().replace(".class", "").replace('/', '.'));
                }
            }
        }
        byte[] written = new byte[9_000_001];
        new Random(1).nextBytes(written);
        for (String directory : directories) {
            Path file = new Path(directory, "java " + System.getProperty("java.version"));
            try (FSDataOutputStream out = files.create(file)) {
                out.write(written, 0, 1_000);
                out.hsync();
                out.write(written, 1_000, written.length - 1_000);
            }
            byte[] read = new byte[written.length];
            try (FSDataInputStream in = files.open(file)) {
                in.readFully(read);
            }
            System.out.println(directory + " is whole: " + Arrays.equals(written, read) + ", "
                    + files.getFileChecksum(file, 5_000_000));
        }
    }
}
