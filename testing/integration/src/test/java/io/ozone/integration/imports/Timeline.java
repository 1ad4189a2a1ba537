package io.ozone.integration.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Each state that the keys must have had: the source's at the switch, and then one for each change of a client. */
final class Timeline {
    private final List<Map<String, Versions>> states = new ArrayList<>();

    Timeline(Map<String, Versions> atSwitch) {
        states.add(new TreeMap<>(atSwitch));
    }

    int now() {
        return states.size() - 1;
    }

    Map<String, Versions> latest() {
        return states.getLast();
    }

    Versions of(String key) {
        return latest().getOrDefault(key, Versions.NONE);
    }

    void set(String key, Versions versions) {
        Map<String, Versions> next = new TreeMap<>(latest());
        next.put(key, versions);
        next.remove(key, Versions.NONE);
        states.add(next);
    }

    /** What a request may see that began at this moment. */
    List<Versions> since(int moment, String key) {
        return states.stream()
                .skip(moment)
                .map(state -> state.getOrDefault(key, Versions.NONE))
                .distinct()
                .toList();
    }
}
