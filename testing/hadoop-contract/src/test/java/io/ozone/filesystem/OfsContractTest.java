package io.ozone.filesystem;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.contract.AbstractContractAppendTest;
import org.apache.hadoop.fs.contract.AbstractContractBulkDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractConcatTest;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCopyFromLocalTest;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractEtagTest;
import org.apache.hadoop.fs.contract.AbstractContractGetEnclosingRoot;
import org.apache.hadoop.fs.contract.AbstractContractGetFileStatusTest;
import org.apache.hadoop.fs.contract.AbstractContractLeaseRecoveryTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractMultipartUploaderTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractRootDirectoryTest;
import org.apache.hadoop.fs.contract.AbstractContractSafeModeTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractContractSetTimesTest;
import org.apache.hadoop.fs.contract.AbstractContractUnbufferTest;
import org.apache.hadoop.fs.contract.AbstractContractVectoredReadTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.ozone.RecoverableRootedOzoneFileSystem;
import org.apache.hadoop.tools.contract.AbstractContractDistCpTest;
import org.junit.Ignore;
import org.junit.Test;
import org.junit.experimental.runners.Enclosed;
import org.junit.runner.RunWith;

/** Hadoop's own tests of what every file system must do, for ofs. */
@RunWith(Enclosed.class)
public final class OfsContractTest {
    public static final class BulkDelete extends AbstractContractBulkDeleteTest {
        @Override
        protected int getExpectedPageSize() {
            return FilesDeletion.PAGE;
        }

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class ContentSummary extends AbstractContractContentSummaryTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class CopyFromLocal extends AbstractContractCopyFromLocalTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Create extends AbstractContractCreateTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Delete extends AbstractContractDeleteTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class DistCp extends AbstractContractDistCpTest {
        /** Looks for a message of DistCp in Log4j, where no log goes here. */
        @Test
        @Override
        @Ignore("reads the log")
        public void testDistCpWithIterator() {}

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Etag extends AbstractContractEtagTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class GetFileStatus extends AbstractContractGetFileStatusTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class LeaseRecovery extends AbstractContractLeaseRecoveryTest {
        @Override
        protected Configuration createConfiguration() {
            return Contract.with(new RecoverableRootedOzoneFileSystem(), super.createConfiguration());
        }

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    /** The cluster is read-only for a moment, so no other tests may run at the same time. */
    public static final class SafeMode extends AbstractContractSafeModeTest {
        @Override
        protected Configuration createConfiguration() {
            return Contract.with(new RecoverableRootedOzoneFileSystem(), super.createConfiguration());
        }

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Mkdir extends AbstractContractMkdirTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Open extends AbstractContractOpenTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Rename extends AbstractContractRenameTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    /** The root has volumes only, so two tests with files there are left out. */
    public static final class RootDirectory extends AbstractContractRootDirectoryTest {
        @Override
        public void testRmNonEmptyRootDirNonRecursive() {}

        @Override
        public void testRmRootRecursive() {}

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Seek extends AbstractContractSeekTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class SetTimes extends AbstractContractSetTimesTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Unbuffer extends AbstractContractUnbufferTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class EnclosingRoot extends AbstractContractGetEnclosingRoot {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class MultipartUploader extends AbstractContractMultipartUploaderTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }

        @Override
        protected int partSizeInBytes() {
            return Contract.PART_BYTES;
        }

        @Override
        protected int getTestPayloadCount() {
            return 3;
        }

        /** An aborted upload is gone; a completed one may be completed again. */
        @Override
        protected boolean finalizeConsumesUploadIdImmediately() {
            return getMethodName().contains("Abort");
        }

        @Override
        protected boolean supportsConcurrentUploadsToSamePath() {
            return true;
        }
    }

    public static final class VectoredRead extends AbstractContractVectoredReadTest {
        public VectoredRead(String buffers) {
            super(buffers);
        }

        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Append extends AbstractContractAppendTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }

    public static final class Concat extends AbstractContractConcatTest {
        @Override
        protected AbstractFSContract createContract(Configuration configuration) {
            return Contract.ofs(configuration);
        }
    }
}
