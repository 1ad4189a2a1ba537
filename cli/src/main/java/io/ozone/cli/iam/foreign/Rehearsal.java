package io.ozone.cli.iam.foreign;

import io.ozone.client.Identities;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IdentityList;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.PrincipalRows;
import io.ozone.wire.om.ReadIdentitiesQuery;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A copy of OM's rows in memory. A dry run imports into it, so that it meets the same rules as the real run. */
final class Rehearsal implements Identities {
    private final NavigableMap<String, IdentityRow> rows = new TreeMap<>();
    private final int clusterVersion;

    Rehearsal(Identities stored) {
        clusterVersion = stored.clusterVersion();
        IdentityList page;
        String after = "";
        do {
            page = stored.read(ReadIdentitiesQuery.newBuilder()
                    .setPrefix("")
                    .setStartAfter(after)
                    .build());
            for (NamedIdentity named : page.getIdentitiesList()) {
                after = named.getName();
                rows.put(after, named.getRow());
            }
        } while (page.getTruncated());
    }

    @Override
    public IdentityList read(ReadIdentitiesQuery query) {
        IdentityList.Builder list = IdentityList.newBuilder();
        if (query.hasName()) {
            Optional.ofNullable(rows.get(query.getName()))
                    .ifPresent(row ->
                            list.addIdentitiesBuilder().setName(query.getName()).setRow(row));
            return list.build();
        }
        rows.tailMap(query.getPrefix(), true).entrySet().stream()
                .takeWhile(row -> row.getKey().startsWith(query.getPrefix()))
                .filter(row -> row.getKey().compareTo(query.getStartAfter()) > 0)
                .forEach(
                        row -> list.addIdentitiesBuilder().setName(row.getKey()).setRow(row.getValue()));
        return list.build();
    }

    @Override
    public void change(ChangeIdentitiesCommand command) {
        command.getRemovedIdentitiesList().forEach(rows::remove);
        command.getIdentitiesList().forEach(named -> rows.put(named.getName(), named.getRow()));
    }

    @Override
    public int clusterVersion() {
        return clusterVersion;
    }

    @Override
    public Signer signer(String accessId) {
        throw new UnsupportedOperationException("an import reads no secrets");
    }

    @Override
    public PrincipalRows principal(String name) {
        throw new UnsupportedOperationException("an import decides no access");
    }

    @Override
    public void recordUse(String accessId) {
        throw new UnsupportedOperationException("an import signs no requests");
    }
}
