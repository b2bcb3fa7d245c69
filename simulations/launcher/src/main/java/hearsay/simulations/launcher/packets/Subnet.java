package hearsay.simulations.launcher.packets;

/// The addresses of a cluster's private network, and the names of its devices and namespaces. Each
/// cluster on a machine has a different subnet number.
///
/// ```
/// network 3    10.201.3.1  this machine, on device hearsay3
///              10.201.3.2  the first node, in namespace hearsay3-7000
/// ```
public record Subnet(int number) {

    static final int COUNT = 256;

    /// Last octet of this machine's address in every subnet.
    static final int LOCAL_HOST = 1;

    static final int NO_HOST = 0;
    static final int FIRST_NODE = 2;
    static final int LAST_NODE = 254;
    static final int PREFIX_LENGTH = 24;
    private static final int MASK = 0xffffff00;

    /// Length of an IPv4 header, and the offsets of its source and destination addresses.
    private static final int HEADER_BYTES = 20;

    private static final int SOURCE_OFFSET = 12;
    private static final int DESTINATION_OFFSET = 16;

    private static final int FIRST_OCTET = 10;
    private static final int SECOND_OCTET = 201;

    public Subnet {
        if (number < 0 || number >= COUNT)
            throw new IllegalArgumentException("there is no network " + number);
    }

    public String address(int hostNumber) {
        return "%s.%s.%s.%s".formatted(FIRST_OCTET, SECOND_OCTET, number, hostNumber);
    }

    /// Returns the last octet of a packet's destination, or [#NO_HOST] if the destination is in
    /// another network or the source is not `from`.
    int destination(byte[] packet, int length, int from) {
        boolean isVersion4 = length >= HEADER_BYTES && packet[0] >> 4 == 4;
        return isVersion4 && hostNumberAt(packet, SOURCE_OFFSET) == from
                ? hostNumberAt(packet, DESTINATION_OFFSET)
                : NO_HOST;
    }

    private int hostNumberAt(byte[] packet, int offset) {
        boolean isInSubnet =
                packet[offset] == (byte) FIRST_OCTET
                        && packet[offset + 1] == (byte) SECOND_OCTET
                        && packet[offset + 2] == (byte) number;
        return isInSubnet ? packet[offset + 3] & 0xff : NO_HOST;
    }

    /// Returns whether this subnet overlaps the network with the given IPv4 address and netmask.
    boolean overlaps(int address, int mask) {
        int network = FIRST_OCTET << 24 | SECOND_OCTET << 16 | number << 8;
        int commonMask = mask & MASK;
        return (address & commonMask) == (network & commonMask);
    }

    /// Returns the name of this machine's device, which is also the prefix of the namespace names.
    public String deviceName() {
        return "hearsay" + number;
    }

    String namespaceName(int port) {
        return deviceName() + "-" + port;
    }

    /// Returns the name of a node's device before it moves into its namespace. Linux allows 15
    /// characters.
    String deviceNameOf(int port) {
        return "hs%s-%s".formatted(number, port);
    }
}
