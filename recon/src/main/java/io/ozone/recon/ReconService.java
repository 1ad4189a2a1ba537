package io.ozone.recon;

import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Rpc;
import io.ozone.recon.api.Api;
import io.ozone.recon.problem.Problems;
import io.ozone.wire.recon.ApiReply;
import io.ozone.wire.recon.ApiRequest;
import io.ozone.wire.recon.NamespaceProblems;
import io.ozone.wire.recon.NamespaceProblemsRequest;
import io.ozone.wire.recon.ReconGrpc;

/** The API over gRPC, where the command line has its certificate and needs no password. */
final class ReconService extends ReconGrpc.ReconImplBase {
    private final Api api;
    private final Problems problems;

    ReconService(Api api, Problems problems) {
        this.api = api;
        this.problems = problems;
    }

    @Override
    public void listNamespaceProblems(NamespaceProblemsRequest request, StreamObserver<NamespaceProblems> observer) {
        NamespaceProblems.Builder reply = NamespaceProblems.newBuilder();
        problems.ofNamespace().forEach(problem -> reply.addProblems(problem.toWire()));
        Rpc.reply(observer, reply.build());
    }

    @Override
    public void get(ApiRequest request, StreamObserver<ApiReply> observer) {
        try {
            Rpc.reply(
                    observer,
                    ApiReply.newBuilder()
                            .setJson(api.answer(request.getPath(), request.getParametersMap()))
                            .build());
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }
}
