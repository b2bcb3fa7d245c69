/// The boundary between the test kit's API, which a user's tests see, and the nodes behind it,
/// which run in their own class loader. Only JDK types and types of this package cross it.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.testkit.hosting;
