package hearsay.node.report;

import hearsay.node.info.InfoSection;
import hearsay.node.info.InfoText;
import hearsay.node.version.ServerVersion;
import hearsay.node.version.Since;
import java.util.List;

/// INFO fields of newer servers that a Hearsay node reports as 0: it has no I/O threads, and does
/// not account for the buffers and traffic of slot migrations and syncs separately.
final class UnsupportedInfoFields {

    private record FieldGroup(String section, Since since, List<String> names) {}

    // spotless:off
    private static final List<FieldGroup> FIELD_GROUPS = List.of(
            fieldGroup("Memory",      "8.0", "-",   "mem_replica_full_sync_buffer"),
            fieldGroup("Memory",      "8.4", "-",   "mem_cluster_slot_migration_output_buffer mem_cluster_slot_migration_input_buffer mem_cluster_slot_migration_input_buffer_peak"),
            fieldGroup("Memory",      "-",   "9.0", "mem_cluster_slot_import mem_cluster_slot_export"),
            fieldGroup("Persistence", "-",   "9.0", "slot_migration_fork_in_progress"),
            fieldGroup("Stats",       "8.0", "8.0", "io_threaded_total_prefetch_batches io_threaded_total_prefetch_entries"),
            fieldGroup("Stats",       "-",   "8.0", "io_threaded_freed_objects io_threaded_poll_processed"),
            fieldGroup("Stats",       "-",   "8.1", "io_threaded_accept_processed"),
            fieldGroup("Stats",       "-",   "9.1", "acl_access_denied_db"),
            fieldGroup("Memory",      "-",   "9.1", "mem_replicas_repl_buffer"),
            fieldGroup("Stats",       "-",   "9.0", "total_net_cluster_slot_import_bytes total_net_cluster_slot_export_bytes acl_access_denied_tls_cert"));
    // spotless:on

    private UnsupportedInfoFields() {}

    private static FieldGroup fieldGroup(
            String section, String redis, String valkey, String names) {
        return new FieldGroup(section, new Since(redis, valkey), List.of(names.split(" ", -1)));
    }

    /// Returns the section with its unsupported fields appended.
    static InfoSection appendTo(ServerVersion version, String section, InfoSection base) {
        var names =
                FIELD_GROUPS.stream()
                        .filter(group -> group.section.equals(section))
                        .filter(group -> group.since.isSupportedBy(version))
                        .flatMap(group -> group.names.stream())
                        .toList();
        if (names.isEmpty()) return base;
        return text -> {
            base.write(text);
            writeZeros(text, names);
        };
    }

    private static void writeZeros(InfoText text, List<String> names) {
        for (var name : names) text.line(name, 0);
    }
}
