package io.ozone.om.query;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.ListVolumesQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.UserVolumes;
import io.ozone.wire.om.Volume;
import io.ozone.wire.om.VolumeList;
import java.util.Optional;

/** All volumes or those of one user, sorted by name. */
final class ListVolumes {
    private final Pages pages;

    ListVolumes(Pages pages) {
        this.pages = pages;
    }

    OmAnswer answer(Reader reader, ListVolumesQuery query) {
        int limit = pages.size(query.getLimit());
        VolumeList list = query.getUser().isEmpty() ? all(reader, query, limit) : ownedBy(reader, query, limit);
        return OmAnswer.newBuilder().setVolumes(list).build();
    }

    private static VolumeList all(Reader reader, ListVolumesQuery query, int limit) {
        VolumeList.Builder list = VolumeList.newBuilder();
        String after = query.getStartAfter().isEmpty() ? null : Rows.volume(query.getStartAfter());
        try (Cursor<String, Volume> rows = reader.scan(OmTables.VOLUMES, Rows.volume(query.getPrefix()), after)) {
            for (int bytes = 0; rows.next(); bytes += rows.value().getSerializedSize()) {
                if (list.getVolumesCount() == limit || bytes >= Pages.MAX_BYTES) {
                    return list.setTruncated(true).build();
                }
                list.addVolumes(rows.value());
            }
        }
        return list.build();
    }

    private static VolumeList ownedBy(Reader reader, ListVolumesQuery query, int limit) {
        VolumeList.Builder list = VolumeList.newBuilder();
        UserVolumes owned =
                reader.get(OmTables.USERS, Rows.user(query.getUser())).orElse(UserVolumes.getDefaultInstance());
        int bytes = 0;
        for (String name : owned.getVolumesList()) {
            if (!name.startsWith(query.getPrefix()) || name.compareTo(query.getStartAfter()) <= 0) {
                continue;
            }
            if (list.getVolumesCount() == limit || bytes >= Pages.MAX_BYTES) {
                return list.setTruncated(true).build();
            }
            Optional<Volume> volume = reader.get(OmTables.VOLUMES, Rows.volume(name));
            volume.ifPresent(list::addVolumes);
            bytes += volume.map(Volume::getSerializedSize).orElse(0);
        }
        return list.build();
    }
}
