package io.ozone.om.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Reader;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.owner.OwnerView;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.util.concurrent.CompletableFuture;

/** Answers clients' queries from rows that belong to no group, such as those of a backup. It takes no commands. */
public final class ReadOnlyService extends OzoneManagerGrpc.OzoneManagerImplBase {
    private final Reader rows;
    private final OmQueries queries;
    private final BlockLocator locator;
    private final BlockTokens tokens;

    public ReadOnlyService(Reader rows, OmQueries queries, BlockLocator locator, BlockTokens tokens) {
        this.rows = rows;
        this.queries = queries;
        this.locator = locator;
        this.tokens = tokens;
    }

    @Override
    public void submit(OmCommand command, StreamObserver<OmReply> observer) {
        Rpc.fail(observer, ErrorCode.READ_ONLY.failure("This address serves a backup, which takes no writes"));
    }

    @Override
    public void query(OmQuery query, StreamObserver<OmAnswer> observer) {
        var unused = CompletableFuture.completedFuture(query)
                .thenCompose(this::answer)
                .thenApply(tokens::sign)
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        Rpc.reply(observer, answer);
                    } else {
                        Rpc.fail(
                                observer,
                                Rpc.unwrap(failure) instanceof Refusal refusal ? refusal.toException() : failure);
                    }
                });
    }

    private CompletableFuture<OmAnswer> answer(OmQuery query) {
        if (!queries.serves(query) || query.hasGetS3Secret() || query.hasGetEncryptionKey()) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("An opened backup does not answer %s", query.getQueryCase());
        }
        // A copy of a key must not revive an ACL or tags that were meant for earlier content.
        return locator.complete(query, new OwnerView(false, true).show(rows, query, queries.answer(rows, query)));
    }
}
