package io.ozone.s3.operation.object;

import com.google.common.base.Suppliers;
import io.ozone.access.action.Action;
import io.ozone.client.DeleteOptions;
import io.ozone.client.DeleteResult;
import io.ozone.client.DeletedVersion;
import io.ozone.client.Deletion;
import io.ozone.client.VersionName;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.DeletedObject;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.Sources;
import io.ozone.s3.xml.XmlReader;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.om.Condition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Deletes up to 1,000 objects or versions; each has its own result. A missing one counts as deleted.
 */
public final class DeleteObjects implements Operation {
    private static final int MAX_KEYS = 1000;
    /** 1,000 keys of 1,024 bytes, each byte as a reference, with what is around them. */
    private static final int MAX_BODY_BYTES = 8 << 20;

    private static final Match MATCH = Match.plain("DeleteObjects", "POST", Level.BUCKET)
            .subresource("delete")
            .headers(ObjectLocks.BYPASS);

    private final BucketAuthorizer authorizer;

    public DeleteObjects(BucketAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    /**
     * The objects and versions to delete, without duplicates. A name without a version id means the object.
     *
     * @param conditions by name; an object with a condition is deleted in a call of its own
     * @param refused not deleted, with the reason
     */
    private record Order(Map<VersionName, Condition> conditions, Map<VersionName, S3Exception> refused, boolean quiet) {
        List<VersionName> unconditional(boolean versions) {
            List<VersionName> names = new ArrayList<>();
            conditions.forEach((name, condition) -> {
                if (isNone(condition) && name.versionId().isEmpty() != versions) {
                    names.add(name);
                }
            });
            return names;
        }
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        Payload payload = new Payload(exchange, caller, false);
        if (!payload.isProtected()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "A list of objects to delete needs a Content-MD5, an x-amz-checksum or a signed body");
        }
        String bucket = exchange.target().bucket();
        Supplier<Boolean> hasForeignIds =
                Suppliers.memoize(() -> caller.store().access(bucket).getForeignIds());
        Order order = read(
                payload.readWhole(MAX_BODY_BYTES),
                id -> VersionName.isId(id) || (VersionName.isForeignId(id) && hasForeignIds.get()));
        boolean bypass = ObjectLocks.bypassesGovernance(exchange);
        keepForbidden(exchange, caller, order, bypass);
        exchange.throttle().admit();
        // Before any deletion, because clients repeat a request, but not the keys that fail in its answer.
        caller.store().requireLocal(bucket, decidedAtSource(order));
        Map<VersionName, Deletion> deleted = deleteAll(caller.store(), bucket, order, bypass);
        order.conditions().forEach((name, condition) -> {
            if (!isNone(condition)) {
                DeleteOptions options = DeleteOptions.DEFAULT
                        .withVersionId(name.versionId())
                        .withCondition(condition)
                        .withBypassGovernance(bypass);
                deleteIf(caller.store(), bucket, name.key(), options, order, deleted);
            }
        });
        exchange.context().deletedObjects(forLogs(order, deleted));
        exchange.answer(200, answer(order, deleted));
    }

    private static List<String> decidedAtSource(Order order) {
        return order.conditions().entrySet().stream()
                .filter(entry -> entry.getValue().getUpdateId() == Sources.GENERATION)
                .map(entry -> entry.getKey().key())
                .toList();
    }

    private static List<DeletedObject> forLogs(Order order, Map<VersionName, Deletion> deleted) {
        List<DeletedObject> all =
                new ArrayList<>(deleted.size() + order.refused().size());
        deleted.keySet().forEach(name -> all.add(new DeletedObject(name.key(), name.versionId(), 204, "")));
        order.refused()
                .forEach((name, error) ->
                        all.add(new DeletedObject(name.key(), name.versionId(), error.status(), error.code())));
        return all;
    }

    private void keepForbidden(Exchange exchange, Identity caller, Order order, boolean bypassGovernance) {
        String bucket = exchange.target().bucket();
        for (VersionName name : List.copyOf(order.conditions().keySet())) {
            try {
                for (AccessRequest request :
                        requests(bucket, name, order.conditions().get(name), bypassGovernance)) {
                    authorizer.require(exchange, caller, request);
                }
                long checked = exchange.basis().generation(bucket, name.key(), name.versionId());
                order.conditions()
                        .put(name, WriteConditions.basedOn(order.conditions().get(name), checked));
            } catch (S3Exception e) {

                order.conditions().remove(name);
                order.refused().put(name, e);
            }
        }
    }

    private static List<AccessRequest> requests(
            String bucket, VersionName name, Condition condition, boolean bypassGovernance) {
        String action = name.versionId().isEmpty() ? Action.DELETE_OBJECT : "s3:DeleteObjectVersion";
        AccessRequest deletion = AccessRequest.aside(action, bucket, name.key(), name.versionId());
        if (condition.getExists()) {
            deletion = deletion.withIfMatch("*");
        } else if (!condition.getEtag().isEmpty()) {
            deletion = deletion.withIfMatch(condition.getEtag());
        }
        List<AccessRequest> requests = new ArrayList<>();
        requests.add(deletion);
        if (bypassGovernance) {
            requests.add(deletion.withAction(Action.BYPASS_GOVERNANCE));
        }
        if (WriteConditions.looksInside(condition)) {
            requests.add(Permissions.reading(bucket, name.key(), name.versionId()));
        }
        return requests;
    }

    /** Deletes those without conditions in one call. */
    private static Map<VersionName, Deletion> deleteAll(
            ObjectStore store, String bucket, Order order, boolean bypassGovernance) {
        Map<VersionName, Deletion> deleted = new LinkedHashMap<>();
        List<VersionName> objects = order.unconditional(false);
        List<VersionName> versions = order.unconditional(true);
        if (objects.isEmpty() && versions.isEmpty()) {
            store.bucket(bucket);
            return deleted;
        }
        DeleteResult result =
                store.deleteAll(bucket, objects.stream().map(VersionName::key).toList(), versions, bypassGovernance);
        String marker = result.markerVersionId();
        objects.forEach(name -> deleted.put(name, new Deletion(marker, !marker.isEmpty())));
        for (DeletedVersion version : result.versions()) {
            if (version.locked()) {
                order.refused()
                        .put(
                                version.name(),
                                S3Error.ACCESS_DENIED.failure(
                                        "Access Denied because object protected by object lock."));
            } else {
                deleted.put(version.name(), new Deletion(version.name().versionId(), version.deleteMarker()));
            }
        }
        return deleted;
    }

    private static void deleteIf(
            ObjectStore store,
            String bucket,
            String key,
            DeleteOptions options,
            Order order,
            Map<VersionName, Deletion> deleted) {
        VersionName name = new VersionName(key, options.versionId());
        try {
            deleted.put(name, DeleteObject.delete(store, bucket, key, options));
        } catch (OzoneException e) {
            order.refused().put(name, S3Exception.of(e));
        }
    }

    private static boolean isNone(Condition condition) {
        return condition.equals(Condition.getDefaultInstance());
    }

    private static Order read(ByteBuffer document, Predicate<String> isId) {
        XmlReader xml = new XmlReader(document);
        xml.root("Delete");
        boolean quiet = false;
        int count = 0;
        Order order = new Order(new LinkedHashMap<>(), new LinkedHashMap<>(), false);
        for (String element = xml.child(); element != null; element = xml.child()) {
            if (element.equals("Quiet")) {
                quiet = xml.text().strip().equals("true");
            } else if (element.equals("Object")) {
                if (++count > MAX_KEYS) {
                    throw S3Error.MALFORMED_XML.failure("The list names more than %d objects; split it", MAX_KEYS);
                }
                readObject(xml, order, isId);
            } else {
                throw S3Error.MALFORMED_XML.failure("A list of objects to delete has no element '%s'", element);
            }
        }
        xml.end();
        if (count == 0) {
            throw S3Error.MALFORMED_XML.failure("The list names no object");
        }
        return new Order(order.conditions(), order.refused(), quiet);
    }

    private static void readObject(XmlReader xml, Order order, Predicate<String> isId) {
        String key = null;
        String versionId = "";
        String etag = null;
        String time = null;
        String size = null;
        String unknown = null;
        for (String element = xml.child(); element != null; element = xml.child()) {
            String text = xml.text();
            switch (element) {
                case "Key" -> key = text;
                case "VersionId" -> versionId = text;
                case "ETag" -> etag = text;
                case "LastModifiedTime" -> time = text;
                case "Size" -> size = text;
                default -> unknown = element;
            }
        }
        if (key == null || key.isEmpty()) {
            throw S3Error.MALFORMED_XML.failure("An object of the list has no key");
        }
        VersionName name = new VersionName(key, versionId);
        try {
            check(name, unknown, isId);
            Condition condition = WriteConditions.toDelete(etag, time, size);
            if (isNone(condition) || !order.conditions().containsKey(name)) {
                order.conditions().put(name, condition);
            }
        } catch (S3Exception e) {
            order.refused().put(name, e);
        }
    }

    /** @param unknown an element that the object has; null = none */
    private static void check(VersionName name, String unknown, Predicate<String> isId) {
        if (unknown != null) {
            throw S3Error.NOT_IMPLEMENTED.failure("%s is not implemented; the object was kept", unknown);
        }
        if (!name.versionId().isEmpty() && !isId.test(name.versionId())) {
            throw S3Error.INVALID_ARGUMENT.failure("Invalid version id specified: '%s'", name.versionId());
        }
        ObjectKeys.requireShort(name.key());
    }

    private static byte[] answer(Order order, Map<VersionName, Deletion> deleted) {
        XmlWriter xml = XmlWriter.document("DeleteResult");
        if (!order.quiet()) {
            deleted.forEach((name, deletion) -> {
                name(xml.open("Deleted"), name);
                if (deletion.deleteMarker()) {
                    xml.element("DeleteMarker", true).element("DeleteMarkerVersionId", deletion.versionId());
                }
                xml.close("Deleted");
            });
        }
        order.refused().forEach((name, error) -> {
            name(xml.open("Error"), name);
            xml.element("Code", error.code())
                    .element("Message", error.getMessage())
                    .close("Error");
        });
        return xml.close("DeleteResult").toBytes();
    }

    private static void name(XmlWriter xml, VersionName name) {
        xml.element("Key", name.key());
        if (!name.versionId().isEmpty()) {
            xml.element("VersionId", name.versionId());
        }
    }
}
