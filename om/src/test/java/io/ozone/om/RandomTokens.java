package io.ozone.om;

import io.ozone.wire.om.CreateDelegationTokenCommand;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RenewDelegationTokenCommand;
import java.util.Random;

/** Random commands on a few delegation tokens, some of which have expired or don't exist. */
final class RandomTokens {
    private final Random random;

    RandomTokens(Random random) {
        this.random = random;
    }

    OmCommand next() {
        String id = "token" + random.nextInt(2);
        OmCommand.Builder command = OmCommand.newBuilder();
        return switch (random.nextInt(3)) {
            case 0 ->
                command.setCreateDelegationToken(CreateDelegationTokenCommand.newBuilder()
                                .setId(id)
                                .setOwner("alice")
                                .setRenewer("yarn")
                                .setRenewalMillis(random.nextInt(200_000))
                                .setLifetimeMillis(random.nextInt(500_000)))
                        .build();
            case 1 ->
                command.setRenewDelegationToken(RenewDelegationTokenCommand.newBuilder()
                                .setId(id)
                                .setRenewalMillis(random.nextInt(200_000)))
                        .build();
            default ->
                command.setDeleteDelegationTokens(DeleteDelegationTokensCommand.newBuilder()
                                .addIds(id)
                                .setExpired(random.nextBoolean()))
                        .build();
        };
    }
}
