package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.BucketPlace;
import io.ozone.wire.om.FindBucketQuery;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmAnswer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The group that serves a bucket. A name without a bucket leads to the root, which says so. */
@NullMarked
final class FindBucket {
    private FindBucket() {}

    static OmAnswer answer(Reader reader, FindBucketQuery query) {
        List<String> names = List.of(query.getName().split("/", 3));
        BucketName source = names.size() == 3 ? BucketLinks.source(reader, names.get(1), names.get(2)) : null;
        String row = source == null ? query.getName() : Rows.bucket(source.getVolume(), source.getBucket());
        Home home = Homes.homeOf(reader, row);
        BucketPlace.Builder place =
                BucketPlace.newBuilder().setRoute(home.getRoute()).setFailure(home.getFailure());
        Homes.findGroup(Homes.stateOf(reader), home.getRoute().getGroup())
                .ifPresent(group -> place.addAllAddresses(group.getAddressesList()));
        reader.get(OmTables.MOVES, row).ifPresent(place::setMove);
        return OmAnswer.newBuilder().setPlace(place).build();
    }
}
