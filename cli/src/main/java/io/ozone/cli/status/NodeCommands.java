package io.ozone.cli.status;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;

/** The commands of {@code ozone admin node}. */
public final class NodeCommands {
    private NodeCommands() {}

    public static Group group() {
        return new Group("Stop and remove whole nodes safely.")
                .add(word("may-stop", "Wait until a node can stop without harm to clients", MayStop::new))
                .add(word("remove", "Remove a running or dead node for good", RemoveNode::new))
                .example("ozone admin node may-stop && systemctl restart ozone-node");
    }
}
