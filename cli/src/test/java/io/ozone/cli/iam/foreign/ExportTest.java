package io.ozone.cli.iam.foreign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.cli.iam.foreign.Export.Key;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExportTest {
    private static final String ID = "AKIAIOSFODNN7EXAMPLE";
    private static final String SECRET = "hiddenSecret";

    @TempDir
    Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("file"), text);
    }

    private Path zipWithPolicies(byte[] content) throws IOException {
        Path file = directory.resolve("export.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("iam-assets/policies.json"));
            zip.write(content);
        }
        return file;
    }

    private static void assertRefused(String text, ThrowingCallable reading) {
        assertThatThrownBy(reading)
                .isInstanceOf(OzoneException.class)
                .hasMessageContaining(text)
                .hasMessageNotContaining(SECRET)
                .hasNoCause();
    }

    @Test
    void theFilesOfAwsConsoleCanBeJoined() throws IOException {
        Path file = file("\uFEFFAccess key ID,Secret access key,User name\r\n" + ID + ",a/b+c,\"x,y\"\r\n\r\n"
                + "\uFEFFUser,Access key ID,Secret access key,Status\r\nann," + ID + "2,d,Inactive\r\n");
        assertThat(KeyPairFile.read(file))
                .containsExactly(
                        new Key("x,y", ID, "a/b+c", true, 0, null), new Key("ann", ID + "2", "d", false, 0, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Access key ID,Secret access key;ID,SECRET                     | Line 1
            User,Access key ID,Secret access key;ann,SECRET,ID            | order of its values
            User,Access key ID,Secret access key;ID,SECRET                | has 2 values
            User,Access key ID,Secret access key;a,ID,SECRET;b,ID,SECRET  | repeats
            User,Access key ID,Secret access key,Status;a,ID,x,SECRET     | unknown status
            """)
    void aWrongLineIsNamedAndNotQuoted(String lines, String problem) throws IOException {
        Path file = file(lines.replace(";", "\n").replace("SECRET", SECRET).replaceAll("(?<! )ID", ID));
        assertRefused(problem, () -> KeyPairFile.read(file));
    }

    @Test
    void damagedJsonIsNotQuoted() throws IOException {
        Path zip = zipWithPolicies(("{\"a\": " + SECRET + "}").getBytes(UTF_8));
        assertRefused("not valid JSON", () -> Export.read(zip, Optional.empty()));
    }

    @Test
    void anEntryIsReadOnlyUpToTheLimit() throws IOException {
        Path zip = zipWithPolicies(new byte[Node.MAX_BYTES + 1]);
        assertRefused("more than 64 MB", () -> Export.read(zip, Optional.empty()));
    }

    /** The missing part may have a Deny. */
    @Test
    void aPartOfAnExportIsRefused() throws IOException {
        Path zip = zipWithPolicies("{}".getBytes(UTF_8));
        assertRefused("lacks iam-assets/groups.json", () -> Export.read(zip, Optional.empty()));
        Path page = file("{\"UserDetailList\": [], \"IsTruncated\": true}");
        assertRefused("only one page", () -> Export.read(page, Optional.empty()));
    }
}
