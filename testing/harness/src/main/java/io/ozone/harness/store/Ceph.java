package io.ozone.harness.store;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;

/** Ceph's gateway, with one monitor and one OSD that keeps its data in memory. It runs from unpacked packages. */
public final class Ceph extends ForeignStore {
    private static final Path ROOT = Repository.cache().resolve("ceph");

    public static boolean isInstalled() {
        return Files.isExecutable(program("radosgw"));
    }

    private static Path program(String name) {
        return ROOT.resolve("usr/bin").resolve(name);
    }

    @Override
    void launch(Path home, int port) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        String monitor = "v2:127.0.0.1:" + freePort();
        Path libraries = findLibraries();
        Path settings = Files.writeString(home.resolve("ceph.conf"), """
                [global]
                fsid = %1$s
                mon host = %2$s
                public addr = 127.0.0.1
                cluster addr = 127.0.0.1
                ms bind msgr1 = false
                auth cluster required = none
                auth service required = none
                auth client required = none
                run dir = %3$s
                crash dir = %3$s
                admin socket =
                log file = %3$s/$name.log
                mon cluster log file = %3$s/cluster.log
                mon data = %3$s/mon
                mon data avail crit = 1
                paxos propose interval = 0.05
                plugin dir = %4$s/ceph
                erasure code dir = %4$s/ceph/erasure-code
                osd class dir = %4$s/rados-classes
                osd data = %3$s/osd
                osd objectstore = memstore
                osd pool default size = 1
                osd pool default pg num = 1
                osd pool default pgp num = 1
                osd crush chooseleaf type = 0
                rgw data = %3$s
                rgw frontends = beast endpoint=127.0.0.1:%5$d
                rgw thread pool size = 32
                """.formatted(id, monitor, home, libraries, port));
        environment.put("CEPH_CONF", settings.toString());
        environment.put(
                "LD_LIBRARY_PATH",
                "%1$s:%1$s/ceph:%2$s/usr/lib:%2$s/lib/%3$s".formatted(libraries, ROOT, libraries.getFileName()));
        environment.put(
                "PYTHONPATH", ROOT.resolve("usr/lib/python3/dist-packages").toString());
        Files.createDirectories(home.resolve("mon"));
        Files.createDirectories(home.resolve("osd"));
        String map = home.resolve("monmap").toString();
        run(program("monmaptool"), "--create", "--fsid", id, "--addv", "a", monitor, map);
        run(program("ceph-mon"), "-i", "a", "--mkfs", "--monmap", map);
        startDaemon(program("ceph-mon"), "-i", "a", "--foreground");
        run(program("ceph"), "osd", "create");
        run(program("ceph-osd"), "-i", "0", "--mkfs");
        startDaemon(program("ceph-osd"), "-i", "0", "--foreground");
        run(
                program("radosgw-admin"),
                "user",
                "create",
                "--uid=admin",
                "--display-name=admin",
                "--access-key=" + KEY.accessKeyId(),
                "--secret=" + KEY.secretAccessKey());
        // By default the gateway encrypts its calls to the monitor, which needs authentication.
        startDaemon(program("radosgw"), "--foreground", "--ms-mon-client-mode=crc");
    }

    /** The directory is named after the machine's architecture. */
    private static Path findLibraries() throws IOException {
        try (Stream<Path> all = Files.list(ROOT.resolve("usr/lib"))) {
            return all.filter(one -> Files.isDirectory(one.resolve("rados-classes")))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
