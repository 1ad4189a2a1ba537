package io.ozone.common.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ozone.wire.Block;
import io.ozone.wire.SchemaOptions;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.scm.ScmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the schema with the names of release 0.2, and with those that 0.3 has added. */
class SchemaTest {
    private static final List<FileDescriptor> FILES = Stream.of(
                    OmCommand.getDescriptor(),
                    IdentityRow.getDescriptor(),
                    ScmCommand.getDescriptor(),
                    Epoch.getDescriptor(),
                    Block.getDescriptor(),
                    io.ozone.wire.datanode.LogEntry.getDescriptor(),
                    io.ozone.wire.security.Token.getDescriptor(),
                    io.ozone.wire.security.ConsolePass.getDescriptor(),
                    io.ozone.wire.om.RewriteBatch.getDescriptor(),
                    io.ozone.wire.om.Mirror.getDescriptor(),
                    io.ozone.wire.om.SiteRequest.getDescriptor(),
                    io.ozone.wire.om.Home.getDescriptor(),
                    Amount.getDescriptor(),
                    Manifest.getDescriptor())
            .map(Descriptor::getFile)
            .toList();

    private final Set<String> released = read("schema.txt");
    /** Each name with its version, or with that of the new message that has it; 0 = none. */
    private final Map<String, Integer> current = new TreeMap<>();

    SchemaTest() throws IOException {
        for (FileDescriptor file : FILES) {
            file.getMessageTypes().forEach(this::add);
            file.getEnumTypes().forEach(this::add);
            file.getServices()
                    .forEach(service -> service.getMethods()
                            .forEach(method -> current.put(
                                    method.getFullName(), method.getOptions().getExtension(SchemaOptions.rpcSince))));
        }
    }

    private static Set<String> read(String list) throws IOException {
        return Set.copyOf(Files.readAllLines(Path.of("src/test/resources/released", list)));
    }

    private void add(Descriptor message) {
        int since = message.getOptions().getExtension(SchemaOptions.messageSince);
        current.put(message.getFullName(), since);
        message.getFields()
                .forEach(field -> current.put(
                        field.getFullName() + " = " + field.getNumber(),
                        field.getOptions().hasExtension(SchemaOptions.since)
                                ? field.getOptions().getExtension(SchemaOptions.since)
                                : since));
        message.getNestedTypes().stream()
                .filter(nested -> !nested.getOptions().getMapEntry())
                .forEach(this::add);
        message.getEnumTypes().forEach(this::add);
    }

    private void add(EnumDescriptor type) {
        type.getValues()
                .forEach(value -> current.put(
                        type.getFullName() + "." + value.getName() + " = " + value.getNumber(),
                        value.getOptions().getExtension(SchemaOptions.valueSince)));
    }

    @Test
    void everyFileOfTheSchemaIsCompared() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/proto/ozone"))) {
            assertThat(files.map(file -> "ozone/" + file.getFileName())
                            .filter(name -> !name.equals("ozone/options.proto")))
                    .containsExactlyInAnyOrderElementsOf(
                            FILES.stream().map(FileDescriptor::getName).toList());
        }
    }

    @Test
    void everyAdditionSaysSinceWhichClusterVersionItMayBeUsed() {
        current.keySet().removeAll(released);
        assertThat(current)
                .isNotEmpty()
                .allSatisfy((name, since) -> assertThat(since)
                        .as("the option 'since' of %s; see options.proto", name)
                        .isBetween(ClusterVersion.FIRST, ClusterVersion.LATEST));
    }

    /** Release 0.3 runs at version 3, so a name with that version would be neither refused nor stripped for it. */
    @Test
    void noLaterAdditionClaimsTheVersionOfARelease() throws IOException {
        current.keySet().removeAll(read("schema-0.3.txt"));
        assertThat(current)
                .allSatisfy((name, since) -> assertThat(since).as(name).isNotEqualTo(3));
    }

    @Test
    void everyReleasedNameKeepsItsNumber() throws IOException {
        assertThat(current.keySet()).containsAll(released).containsAll(read("schema-0.3.txt"));
    }

    @Test
    void aMessageLosesItsNewerFieldsAtAnyDepthAndNothingElse() {
        CreateKeyCommand.Builder create = CreateKeyCommand.newBuilder()
                .setKey("key")
                .setFile(FileCreation.newBuilder().setReplace(true));
        OmCommand old = OmCommand.newBuilder().setCreateKey(create).build();
        create.getFileBuilder().setDirectoryId(7);
        OmCommand refined =
                OmCommand.newBuilder().setCreateKey(create).setBucketId(5).build();

        assertThat(Since.strip(refined, 2)).isEqualTo(old);
        assertThat(Since.strip(old, 2)).isSameAs(old);
        assertThat(Since.strip(refined, 3)).isSameAs(refined);
        Since.require(old, 2);
        assertThatThrownBy(() -> Since.require(refined, 2)).hasMessageContaining("stop all daemons");
        assertThatThrownBy(() -> ClusterVersion.requireActive("A feature", 4, 3))
                .hasMessageContaining("needs cluster version 4")
                .hasMessageContaining("ozone admin upgrade finalize");
    }
}
