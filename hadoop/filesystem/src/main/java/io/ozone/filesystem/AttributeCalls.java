package io.ozone.filesystem;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The calls of a {@link ClusterFileSystem} about attributes and space. */
@NullMarked
public abstract class AttributeCalls extends FileSystem {
    interface Call<T extends @Nullable Object> {
        /** @param path qualified */
        T run(Namespace names, Path path, Location at) throws IOException;
    }

    interface Action {
        void run(Namespace names, Location at) throws IOException;
    }

    AttributeCalls() {}

    abstract <T extends @Nullable Object> T call(Path given, Call<T> call) throws IOException;

    final void run(Path given, Action action) throws IOException {
        call(given, (names, path, at) -> {
            action.run(names, at);
            return at;
        });
    }

    @Override
    public void setPermission(Path path, FsPermission permission) throws IOException {
        run(path, (names, at) -> names.attributes().setMode(at, permission.toShort()));
    }

    @Override
    public void setOwner(Path path, @Nullable String owner, @Nullable String group) throws IOException {
        run(path, (names, at) -> names.attributes().setOwner(at, owner, group));
    }

    @Override
    public void setTimes(Path path, long modifiedMillis, long accessedMillis) throws IOException {
        run(path, (names, at) -> names.attributes().setTimes(at, modifiedMillis, accessedMillis));
    }

    @Override
    public void access(Path path, FsAction action) throws IOException {
        run(path, (names, at) -> names.attributes().checkAccess(at, action));
    }

    @Override
    public void setXAttr(Path path, String name, byte @Nullable [] value, EnumSet<XAttrSetFlag> flags)
            throws IOException {
        run(path, (names, at) -> names.attributes().setExtended(at, name, value, flags));
    }

    @Override
    public void removeXAttr(Path path, String name) throws IOException {
        run(path, (names, at) -> names.attributes().removeExtended(at, name));
    }

    @Override
    public byte[] getXAttr(Path path, String name) throws IOException {
        return getXAttrs(path, List.of(name)).values().iterator().next();
    }

    @Override
    public Map<String, byte[]> getXAttrs(Path path) throws IOException {
        return call(path, (names, qualified, at) -> names.attributes().extended(at));
    }

    @Override
    public Map<String, byte[]> getXAttrs(Path path, List<String> wanted) throws IOException {
        return call(path, (names, qualified, at) -> names.attributes().extended(at, wanted));
    }

    @Override
    public List<String> listXAttrs(Path path) throws IOException {
        return new ArrayList<>(getXAttrs(path).keySet());
    }

    /** Changes nothing, and so is true only if the file has that many copies. */
    @Override
    public boolean setReplication(Path path, short copies) throws IOException {
        try {
            return getFileStatus(path).getReplication() == copies;
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    @Override
    public void setQuota(Path path, long entries, long bytes) throws IOException {
        run(path, (names, at) -> names.space().setQuota(at, entries, bytes));
    }

    @Override
    public FsStatus getStatus(@Nullable Path path) throws IOException {
        return call(
                path == null ? new Path("/") : path,
                (names, qualified, at) -> names.space().status(at));
    }
}
