package io.ozone.filesystem;

import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.impl.MultipartUploaderBuilderImpl;

/** Builds a {@link FileUploader}. No option has an effect. */
final class FileUploaderBuilder extends MultipartUploaderBuilderImpl<FileUploader, FileUploaderBuilder> {
    private final ClusterFileSystem files;
    private final Path base;

    FileUploaderBuilder(ClusterFileSystem files, Path base) {
        super(files, base);
        this.files = files;
        this.base = base;
    }

    @Override
    public FileUploaderBuilder getThisBuilder() {
        return this;
    }

    @Override
    public FileUploader build() {
        return new FileUploader(files, base, files.modesOfUpload(getPermission()));
    }
}
