package hearsay.client.demonstration;

import java.util.List;
import java.util.Map;

/// A property that usually holds but is not guaranteed. A run only reports its violations.
public record Usually(Promise promise) implements Promise {

    @Override
    public String says() {
        return promise.says();
    }

    @Override
    public List<Breach> breaches(List<Entry> entries) {
        return promise.breaches(entries);
    }

    @Override
    public Map<String, Long> metrics(List<Entry> entries) {
        return promise.metrics(entries);
    }

    @Override
    public boolean isInvariant() {
        return false;
    }
}
