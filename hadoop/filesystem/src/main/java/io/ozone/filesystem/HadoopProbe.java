package io.ozone.filesystem;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.util.VersionInfo;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * The first file system that Hadoop loads from this jar. It makes the real ones {@code LeaseRecoverable}, and then
 * loses its scheme to them.
 *
 * <p>Hadoop before 3.3.6 lacks that interface, and one class that names it would break all file systems there. A copy
 * of the interface in this jar would make HBase call HDFS through it, and fail. So {@link Recoverable} is compiled
 * without a parent, and this class defines it with one before it is loaded.
 */
@NullMarked
public final class HadoopProbe extends FilterFileSystem {
    private static final int JAVA_8 = 52;
    private static final int TEXT_CONSTANT = 1;
    private static final int CLASS_CONSTANT = 7;

    static {
        try {
            Class<?> parent = Class.forName("org.apache.hadoop.fs.LeaseRecoverable");
            MethodHandles.lookup().defineClass(emptyInterface("io.ozone.filesystem.Recoverable", parent.getName()));
        } catch (ReflectiveOperationException | IOException | LinkageError | SecurityException e) {
            LoggerFactory.getLogger(HadoopProbe.class).debug("The default file systems are not LeaseRecoverable", e);
        }
    }

    /** A class file, as in chapter 4 of the JVM's specification. */
    private static byte[] emptyInterface(String name, String parent) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(0xCAFEBABE);
        out.writeInt(JAVA_8);
        String[] types = {name, Object.class.getName(), parent};
        out.writeShort(2 * types.length + 1);
        for (int i = 0; i < types.length; i++) {
            out.writeByte(TEXT_CONSTANT);
            out.writeUTF(types[i].replace('.', '/'));
            out.writeByte(CLASS_CONSTANT);
            out.writeShort(2 * i + 1);
        }
        out.writeShort(Modifier.PUBLIC | Modifier.INTERFACE | Modifier.ABSTRACT);
        // The constants of this class and its superclass; one interface and its constant; no members or attributes.
        for (int value : new int[] {2, 4, 1, 6, 0, 0, 0}) {
            out.writeShort(value);
        }
        return bytes.toByteArray();
    }

    @Override
    public String getScheme() {
        return "ofs";
    }

    /** Reached only if Hadoop could not load the real class. */
    @Override
    public void initialize(URI name, Configuration configuration) throws IOException {
        throw new IOException(name + " needs Hadoop 3.3.4 or later, but this program has " + VersionInfo.getVersion());
    }
}
