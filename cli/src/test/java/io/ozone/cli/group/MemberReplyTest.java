package io.ozone.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.SettableFuture;
import io.ozone.common.rpc.Channels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemberReplyTest {
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSilentMemberIsGivenUpOnceAnotherHasReplied() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                Channels channels = new Channels()) {
            String silent = "127.0.0.1:" + frozen.getLocalPort();

            List<MemberReply<String>> replies = MemberReply.askAll(
                    channels,
                    List.of(new Endpoint("a", silent, silent), new Endpoint("b", "b:1", "b:2")),
                    channel -> channel.authority().equals(silent)
                            ? SettableFuture.create()
                            : Futures.immediateFuture("up"));

            assertThatThrownBy(replies.get(0)::await).hasMessageContaining(silent + " can't be reached");
            assertThat(replies.get(1).await()).isEqualTo("up");
        }
    }
}
