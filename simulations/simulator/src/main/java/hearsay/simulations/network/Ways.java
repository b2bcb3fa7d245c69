package hearsay.simulations.network;

/// The ways from one machine to all others.
interface Ways {

    /// The machine of that IP; `localhost` and `127.0.0.1` are this one.
    Place place(String host);

    Path to(Place there);

    /// Whether what is sent there, and back, [arrives almost at once][Path#isShort].
    boolean areShort(Place there);
}
