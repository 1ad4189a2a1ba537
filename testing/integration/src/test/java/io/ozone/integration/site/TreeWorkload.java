package io.ozone.integration.site;

import io.ozone.client.BucketFiles;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyOutputStream;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Files and directories with few names, so that they often take each other's places. */
final class TreeWorkload extends Workload {
    /** The file a sorts before a-1, and the directory a behind it. */
    private static final List<String> NAMES = List.of("a", "a-1", "b");

    private KeyOutputStream open;

    TreeWorkload(Random random) {
        super(random);
    }

    @Override
    BucketOptions options() {
        return BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED);
    }

    @Override
    boolean isUsersFault(ErrorCode code) {
        // An open file forbids a restore.
        return code == ErrorCode.INVALID_BUCKET_STATE
                ? open != null
                : code != ErrorCode.INTERNAL_ERROR && code != ErrorCode.IO_ERROR;
    }

    @Override
    String changeKeys(Site site, BucketView present) throws IOException {
        BucketFiles files = site.bucket().files();
        String fresh = freshPath();
        int choice = random.nextInt(20);
        if (open != null && random.nextInt(3) == 0) {
            return continueFile();
        } else if (choice < 5 || present.names().isEmpty()) {
            site.bucket().put(fresh, content(), putOptions());
            return "put " + fresh;
        } else if (choice < 7) {
            files.withModes(0700 + random.nextInt(64), 0755).createDirectory(fresh);
            return "mkdir " + fresh;
        } else if (choice < 8 && open == null) {
            open = files.create(fresh, putOptions(), true, true);
            return "create " + fresh;
        }
        String path = pick(present.names().keySet()).replaceFirst("/$", "");
        if (choice < 12) {
            files.rename(path, fresh, random.nextBoolean());
            return "rename " + path + " to " + fresh;
        } else if (choice < 14) {
            files.delete(path, true);
            return "delete " + path;
        } else if (choice < 16 && open == null) {
            open = files.append(path);
            return "append to " + path;
        }
        return changeAttributes(files, path);
    }

    private String continueFile() throws IOException {
        KeyOutputStream file = open;
        open = null;
        file.write(content().toByteArray());
        if (random.nextInt(3) > 0) {
            file.sync();
            open = file;
            return "sync the file";
        }
        file.close();
        return "close the file";
    }

    private String changeAttributes(BucketFiles files, String path) {
        AttributeChange.Builder change = AttributeChange.newBuilder();
        switch (random.nextInt(5)) {
            case 0 -> {
                files.setModified(path, 1000L * next());
                return "set the time of " + path;
            }
            case 1 -> {
                files.truncate(path, files.get(path).length() / 2);
                return "truncate " + path;
            }
            case 2 -> change.setMode(0700 + random.nextInt(64));
            case 3 -> change.setOwner("user" + next()).setGroup("group" + next());
            default -> change.getSetExtendedBuilder().setName("user.x").setValue(content());
        }
        files.attributes(path).change(change.build());
        return "change the attributes of " + path;
    }

    private String freshPath() {
        return Stream.generate(() -> pick(NAMES)).limit(1 + random.nextInt(3)).collect(Collectors.joining("/"));
    }

    @Override
    void leave() {
        if (open != null) {
            open.abort();
            open = null;
        }
    }
}
