import java.io.DataOutputStream;
import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

public class WriteFile {
    public static void main(String[] arguments) throws IOException {
        Path file = new Path(arguments[0]);
        try (FileSystem files = file.getFileSystem(new Configuration());
                DataOutputStream out = files.create(file)) {
            out.writeBytes("hello\n");
        }
    }
}
