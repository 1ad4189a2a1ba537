package io.ozone.cli.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.MirrorState;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Asks the gateways for a pass over mirrors, and waits for their results. */
abstract class RequestCommand extends MirrorAction {
    @Mixin
    Selection selection = new Selection();

    boolean succeeded = true;

    @Override
    protected int exitCode() {
        return succeeded ? 0 : 1;
    }

    static void requireNotPaused(Mirrors mirrors, List<String> names) {
        for (String name : names) {
            if (require(mirrors, name).getPaused()) {
                throw ErrorCode.INVALID_STATE.failure("The mirror is paused; first run 'ozone mirror resume %s'", name);
            }
        }
    }

    final void ask(Mirrors mirrors, List<String> names, MirrorRequest.Builder request) {
        requireNotPaused(mirrors, names);
        names.forEach(
                name -> mirrors.change(name, ChangeMirrorCommand.newBuilder().setRequest(request)));
    }

    /** Empty = the mirror was promoted. */
    final Optional<MirrorState> awaitAnswer(Mirrors mirrors, String name, MirrorRequest.Builder request)
            throws InterruptedException {
        return await(mirrors, name, mirror -> {
                    if (mirror.getRequest().getKind() != request.getKind()) {
                        throw ErrorCode.INVALID_STATE.failure("A later command for %s has cancelled this one", name);
                    }
                    return mirror.getState().getAnswered().getRequest()
                            == mirror.getRequest().getNumber();
                })
                .map(Mirror::getState);
    }
}
