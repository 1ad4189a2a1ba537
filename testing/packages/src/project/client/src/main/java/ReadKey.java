import io.ozone.client.OzoneClient;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

public class ReadKey {
    public static void main(String[] arguments) throws IOException {
        try (OzoneClient client = OzoneClient.connect(Settings.of(Map.of("ozone.om.address", arguments[0])));
                InputStream in = client.bucket("volume", "bucket").get("file")) {
            in.transferTo(System.out);
        }
    }
}
