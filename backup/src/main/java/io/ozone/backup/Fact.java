package io.ozone.backup;

import io.ozone.wire.backup.ContainerFacts;

/** The fields of {@link ContainerFacts}. The first four are about the container itself, and ignore the id. */
enum Fact {
    LISTED,
    OPEN,
    CLOSED,
    KNOWN_LATER,
    STORED,
    INCOMPLETE,
    CONTESTED,
    NEEDED,
    REFERENCED,
    FORWARDED;

    ContainerFacts.Builder addTo(ContainerFacts.Builder facts, long localId) {
        return switch (this) {
            case LISTED -> facts.setListed(true);
            case OPEN -> facts.setOpen(true);
            case CLOSED -> facts.setClosed(true);
            case KNOWN_LATER -> facts.setKnownLater(true);
            case STORED -> facts.addStored(localId);
            case INCOMPLETE -> facts.addIncomplete(localId);
            case CONTESTED -> facts.addContested(localId);
            case NEEDED -> facts.addNeeded(localId);
            case REFERENCED -> facts.addReferenced(localId);
            case FORWARDED -> facts.addForwarded(localId);
        };
    }
}
