import io.ozone.cluster.EmbeddedCluster;
import java.nio.file.Path;
import java.time.Duration;

public class Cluster {
    public static void main(String[] arguments) throws InterruptedException {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.at(Path.of(arguments[0])).ephemeralPorts().start()) {
            cluster.awaitWritable(Duration.ofMinutes(5));
            System.out.println("Ozone is up at " + cluster.address("om.client"));
            Thread.currentThread().join();
        }
    }
}
